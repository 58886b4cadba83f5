package modfiles

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

func TestEnvKeepsOnlyAModeThatWorks(t *testing.T) {
	plain := t.TempDir()
	vendored := t.TempDir()
	if err := os.Mkdir(filepath.Join(vendored, "vendor"), 0o777); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		mode, root string
		work       *Workspace
		want       string
	}{
		{"vendor", vendored, nil, "vendor"},
		{"vendor", plain, nil, "readonly"},
		{"vendor", plain, &Workspace{Dir: vendored}, "vendor"},
		{"mod", plain, nil, "mod"},
		{"mod", plain, &Workspace{Dir: plain}, "readonly"},
	} {
		if got := Env(goenv.Env{"GOFLAGS=-mod=" + c.mode}, c.root, c.work).Flag("mod"); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
