package rewrite

import (
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/goenv"
)

// TestLoadWithOtherToolchain: the go command in PATH cannot use the GOROOT of a downloaded Go.
func TestLoadWithOtherToolchain(t *testing.T) {
	ctx := goenv.Env{"GOROOT=" + t.TempDir(), "GOTOOLCHAIN=local"}.Context(t.Context())
	loaded, err := loadPackages(&packages.Config{Mode: packages.NeedFiles, Context: ctx}, []string{"errors"})
	if err != nil || len(loaded) != 1 || len(loaded[0].GoFiles) == 0 {
		t.Errorf("loaded %v (error: %v)", loaded, err)
	}
}
