package patterns

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A surveyor walks directories as the go command does for a pattern, but goes on into other modules.
type surveyor struct {
	tree bool // also visit subdirectories
	findings
}

// findings are the result of a survey.
type findings struct {
	found []*Module // without that of the current directory
	saved []Package
}

// survey returns the module around dir unless its root is own, and for a tree the modules below.
func survey(dir, own string, tree bool) (_ findings, err error) {
	s := surveyor{tree: tree}
	var in scope
	if root, ok := module.Root(dir); ok {
		in = open(root)
		if root == own {
			in.module = nil
		} else {
			in.module.Dir, in.module.Below, in.module.Named = dir, tree, true
			s.found = append(s.found, in.module)
		}
	}
	err = s.visit(dir, in)
	return s.findings, err
}

// A scope is the module that a directory is in. The zero value is for a directory in none.
type scope struct {
	module  *Module // nil if the go command reaches it
	root    string
	ignored []*modfile.Ignore
}

// open reads the go.mod in root. If the module is selected, the go command reports what is wrong with that file.
func open(root string) scope {
	in := scope{module: &Module{Dir: root, Below: true}, root: root}
	name := filepath.Join(root, "go.mod")
	text, err := os.ReadFile(name)
	if err != nil {
		return in
	}
	in.module.path = modfile.ModulePath(text)
	f, err := modfile.ParseLax(name, text, nil)
	if err != nil { // a harness with a broken go.mod must not drop out
		in.module.runtime = strings.Contains(string(text), module.Runtime)
		return in
	}
	in.module.runtime = modfiles.Required(f, module.Runtime) != ""
	in.ignored = f.Ignore
	return in
}

// ignores reports whether an ignore directive of go.mod names a directory. One that does not begin
// with "./" matches at any depth.
func (in scope) ignores(dir string) bool {
	rel := filepath.ToSlash(strings.TrimPrefix(dir, in.root))
	return slices.ContainsFunc(in.ignored, func(i *modfile.Ignore) bool {
		name := path.Join("/", i.Path)
		return rel == name || !strings.HasPrefix(i.Path, "./") && strings.HasSuffix(rel, name)
	})
}

// isSkipped reports whether "..." passes over directories with a name. One with "@" is in a
// module cache.
func isSkipped(name string) bool {
	return modfiles.IsHidden(name) || name == "testdata" || name == "vendor" || strings.Contains(name, "@")
}

func (s *surveyor) visit(dir string, in scope) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil // the go command reports it, if the directory is one of its own
	}
	for _, e := range entries {
		switch name := filepath.Join(dir, e.Name()); {
		case e.Name() == "testdata" && in.root != "" && !module.IsRoot(name):
			s.noteSaved(dir, in.module)
		case e.IsDir() && s.tree:
			err = s.enter(name, in)
		case !e.IsDir() && in.module != nil && strings.HasSuffix(name, "_test.go"):
			err = in.module.scan(name)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// noteSaved looks into the testdata of the package in dir.
func (s *surveyor) noteSaved(dir string, m *Module) {
	scenarios := len(scenario.Saved(dir)) > 0
	if scenarios || fspath.Exists(filepath.Join(dir, "testdata", "fuzz")) {
		s.saved = append(s.saved, Package{Dir: dir, Named: !s.tree, module: m})
	}
	if scenarios && m != nil {
		m.addHarness(dir)
	}
}

func (m *Module) addHarness(dir string) {
	if m.path != module.Runtime {
		m.Harnesses = ordered.Add(m.Harnesses, dir)
	}
}

// enter visits a subdirectory. Of one that is skipped it only notes whether it is a harness.
func (s *surveyor) enter(dir string, in scope) error {
	skipped := isSkipped(filepath.Base(dir)) || in.ignores(dir)
	if module.IsRoot(dir) {
		if _, err := manifest.ReadManifest(dir); err == nil || strings.Contains(filepath.Base(dir), "@") {
			return nil // an instrumented or a downloaded copy
		}
		in = open(dir)
		in.module.skipped = skipped
		if !skipped || in.module.runtime {
			s.found = append(s.found, in.module)
		}
	}
	if skipped {
		return nil
	}
	return s.visit(dir, in)
}

var (
	testFunc = regexp.MustCompile(`(?m)^func (Test\w*\(\w* ?\*(\w+\.)?T\)|Example\w*\(\))`)
	fuzzFunc = regexp.MustCompile(`(?m)^func Fuzz`)

	runtimeImport = regexp.MustCompile(`(?m)^(import)?\s+([\w.]+ )?"` + regexp.QuoteMeta(module.Runtime) + `[/\w]*"(\s|$)`)
)

// scan notes which kinds of tests a file has.
func (m *Module) scan(file string) error {
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) { // a dangling link, such as an editor's lock
		return nil
	}
	m.HasTests = m.HasTests || testFunc.Match(text)
	m.HasFuzz = m.HasFuzz || fuzzFunc.Match(text)
	m.cluster = m.cluster || bytes.Contains(text, []byte(strconv.Quote(module.Runtime+"/cluster")))
	if runtimeImport.Match(text) {
		m.addHarness(filepath.Dir(file))
	}
	return err
}
