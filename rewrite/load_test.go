package rewrite

import (
	"fmt"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/typecheck"
)

// TestLoadWithOtherToolchain: the go command in PATH cannot use the GOROOT of a downloaded Go.
func TestLoadWithOtherToolchain(t *testing.T) {
	ctx := goenv.Env{"GOROOT=" + t.TempDir(), "GOTOOLCHAIN=local"}.Context(t.Context())
	loaded, err := typecheck.LoadPackages(&packages.Config{Mode: packages.NeedFiles, Context: ctx}, []string{"errors"})
	if err != nil || len(loaded) != 1 || len(loaded[0].GoFiles) == 0 {
		t.Errorf("loaded %v (error: %v)", loaded, err)
	}
}

func TestExportsDependOnTheirWriter(t *testing.T) {
	defer func() { typecheck.ReadBuildInfo = debug.ReadBuildInfo }()
	fileWith := func(version string) string {
		typecheck.ReadBuildInfo = func() (*debug.BuildInfo, bool) {
			return &debug.BuildInfo{Deps: []*debug.Module{{Path: "golang.org/x/tools", Version: version}}}, true
		}
		return typecheck.NewExportCache(golist.Settings{}, nil).File(&packages.Package{ID: "p"})
	}
	if name := fileWith("v0.1.0"); name == fileWith("v0.2.0") {
		t.Errorf("two versions of x/tools share %s", name)
	}
}

func TestExportDataOfANewerGo(t *testing.T) {
	const data = "go object linux amd64 go1.99\n$$B\nu\xff\x00\x00\x00\n$$\n" // the unified format, version 255
	name := filepath.Join(t.TempDir(), "p.a")
	if err := os.WriteFile(name, fmt.Appendf(nil, "!<arch>\n%-48s%-10d`\n%s", "__.PKGDEF", len(data), data), 0o600); err != nil {
		t.Fatal(err)
	}
	_, err := (&typecheck.ExportCache{Version: "go1.99.1"}).Read(name, token.NewFileSet(), map[string]*types.Package{}, "p")
	if err == nil || !strings.Contains(err.Error(), "cannot read the package p of go1.99.1 (run GOTOOLCHAIN=go1.99.1 go install ") {
		t.Errorf("got %v", err)
	}
}
