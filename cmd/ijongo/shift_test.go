package main

import (
	"os"
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/internal/base/testseed"
)

// shiftedMain is the command as the scripts run it: SEED_SHIFT shifts the seed of ijongo fuzz -seed N.
// A script that needs the very seed that it names begins with the line env SEED_SHIFT=, and a comment that says why.
func shiftedMain() {
	args := os.Args[1:]
	if i := slices.Index(args, "-seed"); i > 0 && i+1 < len(args) && args[0] == "fuzz" {
		if seed, err := strconv.ParseUint(args[i+1], 10, 64); err == nil { // the command refuses any other
			args[i+1] = strconv.FormatUint(testseed.Of(seed), 10)
		}
	}
	main()
}
