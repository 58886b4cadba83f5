package simulator

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testhost"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// TestPrepareDownloaded takes the directory around the Go for the module cache, where the go
// command refuses overlays. It only lists packages, and so writes nothing there.
func TestPrepareDownloaded(t *testing.T) {
	tc, err := toolchainOf(t.Context(), ".")
	if err != nil {
		testhost.Lacks(t, err)
	}
	dir := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", dir)
	before := os.Environ()
	downloaded := goenv.Env{"GOMODCACHE=" + filepath.Dir(tc.GOROOT), "GOROOT=" + tc.GOROOT, "GOTOOLCHAIN=local", "GOPROXY=off", "GOWORK=off"}
	overlay, env, err := Prepare(downloaded.Context(t.Context()), dir)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(os.Environ(), before) {
		t.Error("the environment of the process has changed")
	}
	out, err := downloaded.With(env...).Go(t.Context(), dir, "list", "-find", "-overlay", overlay, "-f", "{{.Dir}} {{.GoFiles}}", "runtime")
	if err != nil || !strings.HasPrefix(string(out), dir) || !strings.Contains(string(out), " sim.go") {
		t.Errorf("with %q, package runtime is not the simulated one in the cache: %s%v", env, out, err)
	}
}
