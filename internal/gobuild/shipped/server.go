package shipped

import (
	"context"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// A server is a module in a directory whose packages a harness runs.
type server struct {
	path, root          string
	programs, libraries []string // the packages that the harness names

	env     goenv.Env
	gomod   *modfile.File
	work    *modfiles.Workspace // or nil
	members []*modfile.File     // the go.mod of each main module
}

func (s *server) hasPrograms() bool { return len(s.programs) > 0 }

func (s *server) packages() []string { return slices.Concat(s.programs, s.libraries) }

func (s *server) requires(other *server) bool { return modfiles.Required(s.gomod, other.path) != "" }

// open reads the module and its workspace.
func (s *server) open(env goenv.Env) (err error) {
	if s.gomod, err = modfiles.Parse(filepath.Join(s.root, "go.mod")); err != nil {
		return err
	}
	if s.work, err = modfiles.FindWorkspace(env, s.root); err != nil {
		return err
	}
	s.env = modfiles.Env(env, s.root, s.work)
	if s.work == nil {
		s.members = []*modfile.File{s.gomod}
		return nil
	}
	for _, use := range s.work.File.Use {
		f, err := modfiles.Parse(filepath.Join(s.work.Path(use.Path), "go.mod"))
		if err != nil {
			return err
		}
		s.members = append(s.members, f)
	}
	return nil
}

// top returns the directory of the workspace, or else that of the module.
func (s *server) top() string {
	if s.work != nil {
		return s.work.Dir
	}
	return s.root
}

// list asks the go command for the server's own build.
func (s *server) list(ctx context.Context) (parts, error) {
	list, missing, err := listParts(ctx, s.env, s.top(), s.packages())
	if err == nil && missing != nil {
		// The error's advice, such as go get, has to be followed in the module, and not at the top of the workspace.
		err = missing.at(s.top(), s.root)
	}
	return list, err
}

// replacements returns the replace lines that another module needs in order to build the server: a line for each
// main module, and then the lines of go.work and of each go.mod. Directories are absolute. If two lines replace the
// same module, the first line applies.
func (s *server) replacements() (list []modfile.Replace) {
	add := func(dir string, lines []*modfile.Replace) {
		for _, r := range lines {
			list = append(list, modfile.Replace{Old: r.Old, New: modfiles.Target(dir, r.New)})
		}
	}
	for _, f := range s.members {
		if f.Module != nil {
			list = append(list, modfile.Replace{Old: f.Module.Mod, New: module.Version{Path: dirOf(f)}})
		}
	}
	if s.work != nil {
		add(s.work.Dir, s.work.File.Replace)
	}
	for _, f := range s.members {
		add(dirOf(f), f.Replace)
	}
	return list
}

// sumFiles returns the files that may have checksums of the server's dependencies.
func (s *server) sumFiles() (names []string) {
	for _, f := range s.members {
		names = append(names, filepath.Join(dirOf(f), "go.sum"))
	}
	if s.work != nil {
		names = append(names, s.work.Name+".sum")
	}
	return names
}

// inputs returns the files that decide which modules the server is built of.
func (s *server) inputs() []string {
	names := append(s.sumFiles(), filepath.Join(s.top(), "vendor", "modules.txt"))
	for _, r := range s.replacements() {
		if r.New.Version == "" {
			names = append(names, filepath.Join(r.New.Path, "go.mod"))
		}
	}
	if s.work != nil {
		names = append(names, s.work.Name)
	}
	return names
}

func dirOf(f *modfile.File) string { return filepath.Dir(f.Syntax.Name) }
