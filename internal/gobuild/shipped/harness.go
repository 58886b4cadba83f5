package shipped

import (
	"errors"
	"go/build"
	"go/scanner"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// HarnessName is the last element of the module path that ijongo init gives the harness of a local server.
const HarnessName = "ijongo-harness"

// OnPurpose is the comment of a line in a harness's go.mod that is meant to differ from the server's.
const OnPurpose = "differs on purpose"

// isTool reports whether a module or package is ijongo's, and so never a part of a server.
func isTool(path string) bool { return strings.HasPrefix(path+"/", "github.com/ijongo/") }

// A harness is a module that only tests other modules: ijongo init has written it, or it has only test files.
type harness struct {
	root  string
	env   goenv.Env
	gomod *modfile.File
	local map[string]string // the directories that replace modules, by module path

	literals      map[string]bool // the string literals in its source, which include the paths of the packages that it runs
	runsInProcess bool            // it has nodes or calls Machine, so a server may be in the test binary
}

// openHarness returns the module in root, or nil unless it is a harness module that may have a server to follow.
func openHarness(env goenv.Env, root string) (*harness, error) {
	f, err := modfiles.Parse(filepath.Join(root, "go.mod"))
	if err != nil || f.Module == nil {
		return nil, nil // the go command reports it
	}
	h := &harness{root: root, env: env, gomod: f, local: map[string]string{}, literals: map[string]bool{}}
	for _, r := range f.Replace {
		if r.New.Version == "" && !isTool(r.Old.Path) {
			h.local[r.Old.Path] = modfiles.Resolve(root, r.New.Path)
		}
	}
	isInstrumentedCopy := modfiles.Required(f, modfiles.Runtime+"/injected") != ""
	if isInstrumentedCopy || len(h.local) == 0 {
		return nil, nil
	}
	if modfiles.Required(f, modfiles.Runtime) == "" || h.isOverridden() {
		return nil, nil
	}
	isHarness, err := h.readSources()
	if !isHarness {
		return nil, err
	}
	return h, nil
}

// readSources sets h.literals and h.runsInProcess, and reports whether the module is a harness module.
func (h *harness) readSources() (isHarness bool, err error) {
	files, hasOwnCode := h.sources()
	if hasOwnCode {
		return false, nil
	}
	for _, name := range files {
		if err := h.scan(name); err != nil {
			return false, err
		}
	}
	for _, tool := range h.gomod.Tool { // a program whose path is computed is still listed as a tool
		h.literals[tool.Path] = true
	}
	hasNodes := h.literals[modfiles.Runtime+"/nodes"]
	h.runsInProcess = h.runsInProcess || hasNodes
	return hasNodes || h.literals[modfiles.Runtime+"/cluster"], nil
}

// isOverridden reports whether the user has chosen the build with -modfile or with a workspace. The go.work that
// ijongo init writes has the harness alone, and chooses nothing.
func (h *harness) isOverridden() bool {
	w, err := modfiles.FindWorkspace(h.env, h.root) // the go command reports an error
	hasOwnWorkspace := w != nil && (len(w.File.Use) > 1 || len(w.File.Replace) > 0)
	return err != nil || h.env.Flag("modfile") != "" || hasOwnWorkspace
}

func (h *harness) isFromInit() bool { return path.Base(h.gomod.Module.Mod.Path) == HarnessName }

// sources returns the Go files of the module. Unless ijongo init has written the module, it stops and sets
// hasOwnCode at the first file that is neither a test nor doc.go.
func (h *harness) sources() (files []string, hasOwnCode bool) {
	// The go command reports a directory that cannot be read.
	_ = fs.WalkDir(os.DirFS(h.root), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return nil
		}
		base := path.Base(name)
		file := filepath.Join(h.root, name)
		isHidden := modfiles.IsHidden(base)
		if d.IsDir() {
			isIgnored := isHidden || base == "testdata" || base == "vendor"
			if isIgnored || exists(filepath.Join(file, "go.mod")) {
				return fs.SkipDir
			}
			return nil
		}
		if isHidden || path.Ext(base) != ".go" {
			return nil
		}
		isHarnessFile := h.isFromInit() || base == "doc.go" || strings.HasSuffix(base, "_test.go")
		if !isHarnessFile {
			hasOwnCode = true
			return fs.SkipAll
		}
		files = append(files, file)
		return nil
	})
	return files, hasOwnCode
}

func exists(name string) bool {
	return fspath.Exists(name)
}

// scan records the string literals of a file, and whether it calls Machine. It reads the tokens itself, because the
// go command cannot list imports while go.mod is out of date.
func (h *harness) scan(name string) error {
	src, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile(name, -1, len(src)), src, nil, 0)
	previous := ""
	for {
		_, kind, text := s.Scan()
		switch kind {
		case token.EOF:
			return nil
		case token.LPAREN:
			h.runsInProcess = h.runsInProcess || previous == "Machine"
		case token.STRING:
			value, _ := strconv.Unquote(text) // the compiler reports a bad one
			h.literals[value] = true
		}
		previous = text
	}
}

// provider returns the path of the local module that a package would be in, or "".
func (h *harness) provider(pkg string) (module string) {
	for path := range h.local {
		if strings.HasPrefix(pkg+"/", path+"/") && len(path) > len(module) {
			module = path
		}
	}
	return module
}

// candidates returns the local modules that have a package whose import path is a string in the harness's source.
func (h *harness) candidates() (list []*server) {
	byPath := map[string]*server{}
	for _, pkg := range slices.Sorted(maps.Keys(h.literals)) {
		module := h.provider(pkg)
		if module == "" {
			continue
		}
		root := h.local[module]
		dir := filepath.Join(root, strings.TrimPrefix(pkg, module))
		isInModule := exists(dir) && modfiles.Above(dir, "go.mod") == filepath.Join(root, "go.mod")
		if !isInModule {
			continue
		}
		p, err := build.ImportDir(dir, 0) // the build reports what is wrong with its files
		_, buildsNoFile := errors.AsType[*build.NoGoError](err)
		if buildsNoFile && len(p.IgnoredGoFiles) == 0 { // no build tag would make it a package
			continue
		}
		s := byPath[module]
		if s == nil {
			s = &server{path: module, root: root}
			byPath[module] = s
			list = append(list, s)
		}
		if p.IsCommand() {
			s.programs = append(s.programs, pkg)
		} else {
			s.libraries = append(s.libraries, pkg)
		}
	}
	return list
}

// servers returns the candidates that are servers. A module with a main package always is. A module with only
// libraries is a server if the harness may run it as one, and it is not just a dependency of another candidate.
func (h *harness) servers() (list []*server, err error) {
	candidates := h.candidates()
	// If no candidate has a main package, a harness from ijongo init runs a library in a main package of its own.
	wrapsLibrary := h.isFromInit() && !slices.ContainsFunc(candidates, (*server).hasPrograms)
	librariesAreClients := !h.runsInProcess && !wrapsLibrary
	if librariesAreClients {
		candidates = slices.DeleteFunc(candidates, func(s *server) bool { return !s.hasPrograms() })
	}
	for _, s := range candidates {
		if err := s.open(h.env); err != nil {
			return nil, err
		}
	}
	for _, s := range candidates {
		isDependency := slices.ContainsFunc(candidates, func(other *server) bool { return other.requires(s) && !s.requires(other) })
		if s.hasPrograms() || !isDependency {
			list = append(list, s)
		}
	}
	return list, nil
}

// lines returns the require and replace lines of go.mod for a module.
func (h *harness) lines(module string) (lines []*modfile.Line) {
	for _, r := range h.gomod.Require {
		if r.Mod.Path == module {
			lines = append(lines, r.Syntax)
		}
	}
	for _, r := range h.gomod.Replace {
		if r.Old.Path == module {
			lines = append(lines, r.Syntax)
		}
	}
	return lines
}

// differsOnPurpose reports whether a line of go.mod for the module has the comment [OnPurpose].
func (h *harness) differsOnPurpose(module string) bool {
	return slices.ContainsFunc(h.lines(module), IsOnPurpose)
}

// IsOnPurpose reports whether a line has the comment [OnPurpose].
func IsOnPurpose(line *modfile.Line) bool {
	return slices.ContainsFunc(line.Suffix, func(c modfile.Comment) bool { return strings.Contains(c.Token, OnPurpose) })
}

// position returns the position for an error about a module: its first line in go.mod, or else the module line.
func (h *harness) position(module string) token.Position {
	line := h.gomod.Module.Syntax
	if lines := h.lines(module); len(lines) > 0 {
		line = lines[0]
	}
	return modfiles.Position(h.gomod, line)
}

// suppliesMissingModule reports whether a server has failed to load for lack of a module that only the harness
// replaces by a directory. Such a server has no build of its own.
func (h *harness) suppliesMissingModule(s *server, failure error) bool {
	return slices.ContainsFunc(h.gomod.Replace, func(r *modfile.Replace) bool {
		isDirectory := r.New.Version == ""
		serverHasIt := strings.HasPrefix(s.path, r.Old.Path) || modfiles.Replaces(s.gomod, r.Old.Path)
		isInError := strings.Contains(failure.Error(), r.Old.Path)
		return isDirectory && !serverHasIt && isInError
	})
}
