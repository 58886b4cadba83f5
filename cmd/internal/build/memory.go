package build

import (
	"fmt"
	"os"
	"strings"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/runtime/tool/limits"
)

// ampleMemory is what a host must have free for compilers to collect less often.
const ampleMemory = 8 << 30

// collectLess trades free memory for the CPU time of compilers, unless the user has tuned them.
// The variables are not in the key of the build cache.
func collectLess(env goenv.Env, free int64) goenv.Env {
	if free < ampleMemory || env.Get("GOGC")+env.Get("GOMEMLIMIT") != "" {
		return env
	}
	return env.With("GOGC=400", fmt.Sprint("GOMEMLIMIT=", free/2))
}

// freeMemory returns the bytes that the host and its control groups have to spare, or 0 if that is unknown.
func freeMemory() int64 {
	info, _ := os.ReadFile("/proc/meminfo") // then there is no number either
	_, rest, _ := strings.Cut(string(info), "MemAvailable:")
	var kB int64
	if _, err := fmt.Sscan(rest, &kB); err != nil {
		return 0
	}
	return min(kB<<10, limits.Host().Free().Memory)
}
