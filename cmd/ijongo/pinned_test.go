package main

import (
	"runtime/debug"
	"strings"
	"testing"
)

func TestInstallation(t *testing.T) {
	pin := strings.TrimSpace(pinned)
	for _, c := range []struct {
		main   debug.Module
		script string
		warns  bool
	}{
		{debug.Module{Version: "v0.3.0", Sum: "h1:"}, "cmd/ijongo@v0.3.0\n", false},
		{debug.Module{Version: "v0.3.0+dirty"}, "cmd/ijongo@v0.3.0\n", true},
		{debug.Module{Version: devel}, "cmd/ijongo@" + pin + " github.com/ijongo/ijongo/runtime@" + pin + " ", true},
	} {
		got := installationOf(&debug.BuildInfo{Main: c.main})
		if !strings.Contains(got.script+"\n", c.script) || (got.what != "") != c.warns {
			t.Errorf("%s: got %+v, want %q, and a warning: %v", c.main.Version, got, c.script, c.warns)
		}
	}
}
