package shipped

import (
	"context"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"

	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/internal/base/modfiles"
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
		// Its advice holds for the module, and not for the workspace.
		err = missing.at(s.top(), s.root)
	}
	return list, err
}

// replacements returns the lines that give another module the server's workspace and its replace lines, with
// absolute directories. Of two lines for one module the first counts.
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
