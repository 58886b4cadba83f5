package goenv

import (
	"runtime"
	"slices"
	"strings"
	"testing"
)

func TestIsNewer(t *testing.T) {
	own := Release(runtime.Version())
	for goVersion, want := range map[string]bool{
		own + ".999": false, "go1.9": false, "devel +1a2b3c": false,
		"go1.999rc1": true, "go1.999.2 (Red Hat)": true, "devel go1.999-1a2b3c Mon Jan 4": true,
	} {
		if IsNewer(goVersion) != want {
			t.Errorf("IsNewer(%q) = %t", goVersion, !want)
		}
	}
}

// TestReinstall checks that the advice names a toolchain that the go command can download.
func TestReinstall(t *testing.T) {
	for goVersion, toolchain := range map[string]string{
		"go1.28": "go1.28.0", "go1.28rc2": "go1.28rc2", "go1.27.3-X:nodwarf5": "go1.27.3", "go1.27.3 (Red Hat)": "go1.27.3",
	} {
		if got := Reinstall(goVersion); !strings.HasPrefix(got, "run GOTOOLCHAIN="+toolchain+" go install ") {
			t.Errorf("Reinstall(%q) = %q", goVersion, got)
		}
	}
}

func TestWarnsOnce(t *testing.T) {
	var got []string
	ctx := WithWarnings(t.Context(), func(text string) { got = append(got, text) })
	for _, text := range []string{"a", "b", "a"} {
		Warn(ctx, text)
	}
	if !slices.Equal(got, []string{"a", "b"}) {
		t.Errorf("warnings: %q", got)
	}
}
