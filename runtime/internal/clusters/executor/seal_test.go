//go:build go1.27

package executor

import (
	"runtime"
	"testing"
)

// A replay blames the code for another run, unless the versions differ. Saved scenarios of amd64 name no architecture.
func TestGoVersionNamesOtherArchitectures(t *testing.T) {
	for arch, want := range map[string]string{"amd64": runtime.Version(), "arm64": runtime.Version() + "/arm64"} {
		if got := goVersion(arch); got != want {
			t.Errorf("on %s: %q, want %q", arch, got, want)
		}
	}
}
