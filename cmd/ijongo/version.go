package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"

	"github.com/ijongo/ijongo/rewrite/module"
)

func runVersion(_ context.Context, args []string, stdout, _ io.Writer) error {
	fs := newFlags("version")
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	if fs.NArg() > 0 {
		return errors.New("ijongo version: takes no arguments")
	}
	command, ofRuntime := versions(buildInfo())
	_, err := fmt.Fprintf(stdout, "ijongo %s\nruntime %s\n%s %s/%s\n", command, ofRuntime, runtime.Version(), runtime.GOOS, runtime.GOARCH)
	return err
}

// buildInfo returns that of the command, which may be empty.
func buildInfo() *debug.BuildInfo {
	if info, ok := debug.ReadBuildInfo(); ok {
		return info
	}
	return new(debug.BuildInfo)
}

const devel = "(devel)"

// versions returns the version of the command, and that of the runtime whose sources it
// has. A runtime that was not downloaded is that of the command's checkout.
func versions(info *debug.BuildInfo) (command, ofRuntime string) {
	command = info.Main.Version
	if command == "" || command == devel {
		command = checkout(info.Settings)
	}
	for _, dep := range info.Deps {
		if dep.Path != module.Runtime {
			continue
		}
		if dep.Replace != nil {
			dep = dep.Replace
		}
		if dep.Version != "" && dep.Version != devel {
			return command, dep.Version
		}
	}
	return command, devel
}

// checkout describes the working tree in which the command was built.
func checkout(settings []debug.BuildSetting) string {
	values := map[string]string{}
	for _, s := range settings {
		values[s.Key] = s.Value
	}
	switch commit := values["vcs.revision"]; {
	case commit == "":
		return devel + ", commit not recorded (build with -buildvcs=true)"
	case values["vcs.modified"] == "true":
		return commit + "+dirty"
	default:
		return commit
	}
}
