package modfiles

import (
	"cmp"
	"go/token"
	"os"
	"path/filepath"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// Above looks for a file named base in the absolute directory dir, and then in its parents. It returns the path of
// the nearest such file, or "" if there is none.
func Above(dir, base string) string {
	for ; ; dir = filepath.Dir(dir) {
		name := filepath.Join(dir, base)
		if info, err := os.Stat(name); err == nil && !info.IsDir() {
			return name
		}
		if dir == filepath.Dir(dir) {
			return ""
		}
	}
}

// Same reports whether two paths name one file or directory.
func Same(a, b string) bool {
	x, err := os.Stat(a)
	if err != nil {
		return false
	}
	y, err := os.Stat(b)
	return err == nil && os.SameFile(x, y)
}

// Resolve interprets a path from the go.mod or go.work in dir: it joins a relative path to dir.
func Resolve(dir, path string) string {
	path = filepath.FromSlash(path)
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(dir, path)
}

// Target returns the right side of a replace line in dir for use elsewhere: a directory becomes absolute.
func Target(dir string, target module.Version) module.Version {
	if target.Version == "" {
		target.Path = Resolve(dir, target.Path)
	}
	return target
}

// Parse reads a go.mod.
func Parse(name string) (*modfile.File, error) {
	src, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	return modfile.Parse(name, src, nil)
}

// HasVendor reports whether the module or workspace in dir has a vendor directory.
func HasVendor(dir string) bool {
	return fspath.IsDir(filepath.Join(dir, "vendor"))
}

// A Workspace is a go.work.
type Workspace struct {
	Dir  string
	Name string
	File *modfile.WorkFile
}

// Path returns where a path of the go.work leads.
func (w *Workspace) Path(path string) string { return Resolve(w.Dir, path) }

// FindWorkspace returns the workspace that uses the module in root, or nil.
func FindWorkspace(env goenv.Env, root string) (*Workspace, error) {
	name := env.Get("GOWORK")
	if name == "" || name == "auto" {
		name = Above(root, "go.work")
	}
	if name == "" || name == "off" {
		return nil, nil
	}
	src, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	f, err := modfile.ParseWork(name, src, nil)
	if err != nil {
		return nil, err
	}
	w := &Workspace{Dir: filepath.Dir(name), Name: name, File: f}
	for _, use := range f.Use {
		if Same(w.Path(use.Path), root) {
			return w, nil
		}
	}
	return nil, nil
}

// Env returns env for go commands in the module in root, whose workspace is w or nil. It leaves out what is
// meant for another module, and would keep the go command from loading this one: a go.work that is only
// further up, -mod=vendor without a vendor directory, and -mod=mod in a workspace.
func Env(env goenv.Env, root string, w *Workspace) goenv.Env {
	workspace := cmp.Or(w, &Workspace{Dir: root, Name: "off"})
	mode := env.Flag("mod")
	lacksVendor := mode == "vendor" && !HasVendor(workspace.Dir)
	editsWorkspace := mode == "mod" && w != nil
	if lacksVendor || editsWorkspace {
		env = env.WithFlags("-mod=readonly")
	}
	return env.With("GOWORK=" + workspace.Name)
}

// Godebug returns the GODEBUG defaults of a module as godebug lines, for use in another go.mod. The module has the
// go.mod f, and the workspace w or nil. If two lines have the same key, the later line applies.
func Godebug(f *modfile.File, w *Workspace) []*modfile.Godebug {
	if w != nil { // the go command then ignores go.mod
		return withDefault(w.File.Godebug, w.File.Go, "1.18")
	}
	return withDefault(f.Godebug, f.Go, "1.16")
}

// withDefault prepends the godebug line that a go line implies: default=go1.21 for go 1.21. Assumed is the version
// that the go command assumes if there is no go line.
func withDefault(lines []*modfile.Godebug, goLine *modfile.Go, assumed string) []*modfile.Godebug {
	goLine = cmp.Or(goLine, &modfile.Go{Version: assumed})
	return append([]*modfile.Godebug{{Key: "default", Value: "go" + goLine.Version}}, lines...)
}

// IsHidden reports whether the go command ignores a file or directory for the first letter of its name.
func IsHidden(base string) bool { return base[0] == '.' || base[0] == '_' }

// Position returns where a line of a go.mod begins.
func Position(f *modfile.File, line *modfile.Line) token.Position {
	return token.Position{Filename: f.Syntax.Name, Line: line.Start.Line, Column: line.Start.LineRune}
}
