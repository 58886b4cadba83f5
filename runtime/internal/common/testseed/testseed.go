// Package testseed shifts the seeds of the tests that search or draw, to show whether one passes by luck:
//
//	SEED_SHIFT=7 go test ./runtime/internal/clusters/search
//
// Without the variable every seed stays as it is written, so the check is reproducible.
//
// Neither module can import the internal packages of the other, so internal/base/testseed is a
// copy of this file. After a change, run go generate ./internal/structure.
package testseed

import (
	"fmt"
	"os"
	"strconv"
	"sync"
)

// Env is the environment variable that holds the shift.
const Env = "SEED_SHIFT"

// stride keeps two shifts from sharing seeds in a test that tries the seeds 1, 2, 3 and so on.
const stride = 1000

var (
	once  sync.Once
	shift uint64
)

// Of returns the seed that a test uses in place of the one that it names.
func Of(seed uint64) uint64 {
	once.Do(readShift) // not at the start, where the cache of go test would miss the variable
	return seed + stride*shift
}

// readShift also prints the shift, so that the output of a failure says how to repeat it.
func readShift() {
	text := os.Getenv(Env)
	if text == "" {
		return
	}
	var err error
	if shift, err = strconv.ParseUint(text, 10, 32); err != nil {
		fmt.Fprintf(os.Stderr, "%s=%q is no shift (write a whole number, such as 7)\n", Env, text)
		os.Exit(2)
	}
	fmt.Fprintf(os.Stderr, "the seeds are shifted by %s=%d\n", Env, shift)
}
