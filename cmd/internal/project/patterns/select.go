package patterns

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Selection is what the arguments of a command name.
type Selection struct {
	Own     []string  // patterns for the go command in the current directory
	Modules []*Module // with harnesses, which that go command does not reach
	Notes   []string  // say what is left out, and why
	Saved   []Package // of all those modules: the packages that may have saved failures
}

// A Package is a selected directory, which need not have a file that the go command builds.
type Package struct {
	Dir   string // absolute
	Named bool   // an argument names it without "..."

	module *Module // nil for that of the current directory
}

// A Module is the selected part of another module than that of the current directory.
type Module struct {
	Dir      string // absolute
	Below    bool   // the packages below Dir are selected too
	Named    bool   // an argument names Dir itself
	HasTests bool   // there are tests or examples
	HasFuzz  bool   // there are fuzz functions

	Harnesses []string // the directories that have scenarios, or tests that import the runtime

	path    string // of the module
	runtime bool   // it requires ijongo's runtime
	cluster bool   // a test file imports package cluster
	skipped bool   // the go command does not look into Dir
}

// isHarness reports whether the module is meant for ijongo, even if its go.mod no longer says so.
func (m *Module) isHarness() bool { return m.runtime || len(m.Harnesses) > 0 }

// Pattern returns the absolute pattern of the selected packages.
func (m *Module) Pattern() string {
	if m.Below {
		return m.Dir + below
	}
	return m.Dir
}

// String returns the directory as it is printed.
func (m *Module) String() string { return quote.Line(quote.ShortPath(m.Dir)) }

// LeftOut returns the note of a command that does not work on the module.
func (m *Module) LeftOut(why string) string {
	return fmt.Sprintf("the module in %s is left out, as %s (run the command there too)", m, why)
}

// Select resolves arguments, and finds the other modules that they reach.
func Select(ctx context.Context, args []string) (*Selection, error) {
	list, err := Resolve(ctx, args...)
	if err != nil {
		return nil, err
	}
	s := new(Selection)
	for _, pattern := range list {
		if err := s.add(ctx, pattern); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// All returns the patterns of all modules. A go command takes them one at a time, each in its
// directory.
func (s *Selection) All() []string {
	all := slices.Clone(s.Own)
	for _, m := range s.Modules {
		all = append(all, m.Pattern())
	}
	return all
}

func (s *Selection) add(ctx context.Context, pattern string) error {
	reached, err := reach(pattern)
	if err != nil {
		return err
	}
	if err := s.addModules(ctx, pattern, reached.found); err != nil {
		return err
	}
	for _, p := range reached.saved {
		if p.module == nil || p.module.isHarness() {
			s.Saved = append(s.Saved, p)
		}
	}
	return nil
}

// addModules adds a pattern, given the other modules that it reaches.
func (s *Selection) addModules(ctx context.Context, pattern string, found []*Module) error {
	if len(found) == 0 {
		s.Own = append(s.Own, pattern)
		return nil
	}
	matched, err := mainModules(ctx, pattern)
	if err != nil {
		return err
	}
	harnesses := false
	for _, m := range found {
		switch {
		case m.Named && m.cluster && !m.HasTests: // also in a workspace, as go test would run nothing
			s.include(m)
			matched, harnesses = nil, true
		case slices.Contains(matched, m.path): // it is part of the workspace
		case m.skipped:
			s.note(m.LeftOut(quote.Line(pattern) + " does not look into that directory"))
		case m.isHarness() && !m.Named, m.HasFuzz && m.Named:
			s.include(m)
			harnesses = true
		case m.HasFuzz || m.HasTests && len(matched) == 0 && !m.Named:
			s.note(m.LeftOut("it does not require " + module.Runtime))
		case m.Named: // the go command reports that it is in another module
			matched = append(matched, m.path)
		}
	}
	if len(matched) > 0 || !harnesses {
		s.Own = append(s.Own, pattern)
	}
	return nil
}

func (s *Selection) note(text string) {
	s.Notes = ordered.Add(s.Notes, text)
}

func (s *Selection) include(m *Module) {
	if !slices.ContainsFunc(s.Modules, func(other *Module) bool { return other.Pattern() == m.Pattern() }) {
		s.Modules = append(s.Modules, m)
	}
}

// mainModules returns the path of the main module of each package that the go command matches.
func mainModules(ctx context.Context, pattern string) ([]string, error) {
	mainFiles, err := module.Go(ctx, ".", "env", "GOMOD", "GOWORK")
	if err != nil || strings.TrimSpace(string(mainFiles)) == os.DevNull { // go list fails outside a module
		return nil, err
	}
	out, err := module.Go(ctx, ".", "list", "-e", "-find", "-f", "{{with .Module}}{{if .Main}}{{.Path}}{{end}}{{end}}", "--", pattern)
	return strings.Fields(string(out)), err
}

// ModuleDirs returns the directories of the modules with harnesses that a pattern reaches, as far
// as they can be read. It does not run the go command.
func ModuleDirs(pattern string) (dirs []string) {
	reached, _ := reach(pattern)
	for _, m := range reached.found {
		if m.isHarness() && !m.skipped {
			dirs = append(dirs, m.Dir)
		}
	}
	return dirs
}

// HasHarness reports whether the module around an absolute directory has a harness there or below, as far as it can
// be read.
func HasHarness(dir string) bool {
	reached, _ := survey(dir, "", true)
	return slices.ContainsFunc(reached.found, func(m *Module) bool { return m.Named && m.isHarness() })
}

// reach surveys the directories that a pattern reaches.
func reach(pattern string) (findings, error) {
	wd, err := filepath.Abs(".")
	if err != nil {
		return findings{}, err
	}
	own, inModule := module.Root(wd)
	if !inModule {
		own = wd
	}
	prefix, tree := strings.CutSuffix(pattern, below)
	switch {
	case isPath(pattern):
		dir, err := filepath.Abs(prefix)
		if err != nil {
			return findings{}, err
		}
		return survey(dir, own, tree)
	case pattern == "all" || pattern == "work":
		return survey(own, own, true)
	case tree:
		all, err := survey(own, own, true)
		all.found = slices.DeleteFunc(all.found, func(m *Module) bool { return !strings.HasPrefix(m.path+"/", prefix+"/") })
		all.saved = slices.DeleteFunc(all.saved, func(p Package) bool { return !slices.Contains(all.found, p.module) })
		return all, err
	}
	return findings{}, nil
}
