package module

import (
	"cmp"
	"fmt"
	"go/token"
	"go/version"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// The copy requires two modules beside those of the original: Runtime is the same in
// all copies, and Injected tells it what is in this program.
const (
	Runtime  = modfiles.Runtime
	Injected = Runtime + "/injected"
)

// Probe is the package of the runtime that generated code calls.
const Probe = Runtime + "/tool/probe"

// A Module is one that has a directory in the copy.
type Module struct {
	Path, Version string // no version for the main module
	Built         string // version that is built, which may replace the one that is required
	Dir           string // where the original is
	Runtime       string // of the main module: the version of the runtime that its go.mod requires, or ""

	// Overlaid says that the copy has only the edited files of this module, and builds only with [OverlayFlags].
	// Set it before Require, for a module of the module cache. It has no effect unless the runtime is shared.
	Overlaid bool

	at        string // the directory in the copy, slash-separated; empty for the main module
	sharedDir string // where it is built instead, or ""
	goVersion string
}

// A Build is a main module with what the go command builds it from.
type Build struct {
	Main     *Module
	deps     []*Module           // that are copied beside it, by path
	vendored bool                // built from the vendor directory
	work     *modfiles.Workspace // nil without one
	env      goenv.Env           // in which it was found
	derived  string              // the directory with the go.mod and go.sum by which a harness follows its server, or ""
}

// file returns the path of the go.mod or go.sum with which the main module is built.
func (b *Build) file(base string) string { return filepath.Join(cmp.Or(b.derived, b.Main.Dir), base) }

// Holding is the module that holds the packages of a dependency in the copy. With
// a vendor directory it is the main one. Built is the version that replaces the one that is
// required, or "".
func (b *Build) Holding(path, version, built, dir string) *Module {
	if path == b.Main.Path || b.vendored {
		return b.Main
	}
	for _, have := range b.deps {
		if have.Path == path {
			return have
		}
	}
	dep := &Module{Path: path, Version: version, Built: cmp.Or(built, version), Dir: dir}
	dep.at = b.place(dep)
	b.deps = append(b.deps, dep)
	slices.SortFunc(b.deps, ordered.By(func(a *Module) string { return a.Path }))
	return dep
}

// Show is a name for a source file that does not depend on where the modules
// are: relative to the root of the main one, or after MODULE@VERSION.
func (b *Build) Show(name string) string {
	for _, m := range append([]*Module{b.Main}, b.deps...) {
		if !fspath.Within(m.Dir, name) {
			continue
		}
		if m.Built == "" { // also in other modules of a workspace, whose file names may be the same
			return fromFolder(b.Main.Dir, name)
		}
		return m.Path + "@" + m.Built + "/" + fromFolder(m.Dir, name)
	}
	return filepath.ToSlash(name)
}

// At is a position in a file as the manifest has it: file:line:col.
func (b *Build) At(p token.Position) string {
	return fmt.Sprintf("%s:%d:%d", b.Show(p.Filename), p.Line, p.Column)
}

// Sources are the files of a directory whose names end in a suffix, without those
// that the go command ignores too, such as the locks of an editor.
func Sources(dir, suffix string) ([]string, error) {
	list, err := os.ReadDir(dir)
	var names []string
	for _, d := range list {
		if base := d.Name(); strings.HasSuffix(base, suffix) && !modfiles.IsHidden(base) {
			names = append(names, filepath.Join(dir, base))
		}
	}
	return names, err
}

// fromFolder is the path of a file or directory as seen from another directory.
func fromFolder(from, to string) string {
	rel, err := filepath.Rel(from, to)
	if err != nil {
		return filepath.ToSlash(to)
	}
	return filepath.ToSlash(rel)
}

// nested reports whether a module is in the directory of the main one, and so has
// its place in the copy.
func (b *Build) nested(m *Module) bool { return fspath.Within(b.Main.Dir, m.Dir) }

// place says where a module beside the main one is in the copy.
func (b *Build) place(m *Module) string {
	at := b.TopFolder() + "/" + m.Path
	switch {
	case b.nested(m):
		return fromFolder(b.Main.Dir, m.Dir)
	case m.Version != "":
		return at + "@" + m.Version
	}
	return at
}

// TopFolder is the directory of the copy that holds the modules beside the main
// one. Patterns do not enter a directory with an underscore.
func (b *Build) TopFolder() string {
	name := "_ijongo"
	for n := 1; ; n++ {
		if _, err := os.Lstat(filepath.Join(b.Main.Dir, name)); err != nil {
			return name
		}
		name = fmt.Sprintf("_ijongo%d", n)
	}
}

// oldestRuntimeGo is the version of Go that the runtime is written in.
const oldestRuntimeGo = "1.17"

// runtimeGo is the go directive of the runtime: what the main module asks for, as
// long as the runtime is written in that and it means the same everywhere.
func (b *Build) runtimeGo() string {
	const oldest, newest = oldestRuntimeGo, "1.21"
	switch v := "go" + b.Main.goVersion; {
	case version.Compare(v, "go"+oldest) < 0:
		return oldest
	case version.Compare(v, "go"+newest) > 0:
		return newest
	}
	return b.Main.goVersion
}

// seenFrom is the directory of m as the go.mod in a directory of the copy names it.
func (m *Module) seenFrom(at string) string {
	switch {
	case m.sharedDir != "":
		return filepath.ToSlash(m.sharedDir)
	case at == "":
		return "./" + m.at
	}
	return fromFolder(filepath.FromSlash(at), filepath.FromSlash(m.at))
}
