package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"regexp"
	"runtime"
)

// An origin says where numbers come from.
type origin struct{ Machine, Commit string }

var cpuModel = regexp.MustCompile(`(?m)^model name\s*: (.+)$`)

// here is the origin of what is measured now, on this machine.
func here(ctx context.Context) origin {
	model := runtime.GOARCH
	if info, err := os.ReadFile("/proc/cpuinfo"); err == nil { // not everywhere
		if m := cpuModel.FindSubmatch(info); m != nil {
			model = string(m[1])
		}
	}
	o := origin{Machine: fmt.Sprintf("%s, %d cores, %s", model, runtime.NumCPU(), runtime.Version()), Commit: "unknown"}
	if out, err := command(ctx, ".", "git", "describe", "--always", "--dirty", "--abbrev=10"); err == nil { // a copy without git
		o.Commit = string(bytes.TrimSpace(out))
	}
	return o
}
