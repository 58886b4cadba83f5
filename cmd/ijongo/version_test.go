package main

import (
	"runtime/debug"
	"testing"
)

func TestVersions(t *testing.T) {
	const prefix = "mod\t" + commandModule + "\t"
	const dep = "\ndep\t" + runtimeModule + "\t"
	for _, c := range []struct{ info, command, ofRuntime string }{
		{prefix + "v0.2.0\th1:x" + dep + "v0.1.0\th1:y\n", "v0.2.0", "v0.1.0"},
		{prefix + "v0.2.0\t" + dep + "v0.1.0\n=>\t../runtime\t(devel)\t\n", "v0.2.0", "(devel)"},
		{prefix + "(devel)\t" + dep + "(devel)\t\nbuild\tvcs.revision=abc\nbuild\tvcs.modified=true\n", "abc+dirty", "(devel)"},
		{prefix + "(devel)\t\nbuild\tvcs.revision=abc\n", "abc", "(devel)"},
		{"", "(devel), commit not recorded (build with -buildvcs=true)", "(devel)"},
	} {
		info, err := debug.ParseBuildInfo(c.info)
		if err != nil {
			t.Fatal(err)
		}
		if command, ofRuntime := versions(info); command != c.command || ofRuntime != c.ofRuntime {
			t.Errorf("%q: versions %q and %q, want %q and %q", c.info, command, ofRuntime, c.command, c.ofRuntime)
		}
	}
}
