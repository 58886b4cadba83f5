package fuzzing

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/known"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// A knownFile is a scenario that -known names.
type knownFile struct {
	*judge.Scenario
	listed bool // it was found in a directory
}

// plainDir matches a relative directory with a final slash.
var plainDir = regexp.MustCompile(`^[\w.-]+(/[\w.-]+)*/$`)

// NamesScenarios reports whether a value of -known is a path, and no regular expression: whether it ends
// in .scenario or a slash, begins with ./ or ../, or is a directory with scenarios.
func NamesScenarios(value string) bool {
	if plainDir.MatchString(value) || strings.HasSuffix(value, judge.ScenarioExt) || strings.HasPrefix(value, "./") || strings.HasPrefix(value, "../") {
		return true
	}
	return strings.Trim(value, "./") != "" && len(scenariosIn(value)) > 0
}

// scenariosIn returns the scenarios in a directory and in those directly below it, as in testdata/scenarios.
func scenariosIn(dir string) (paths []string) {
	for _, pattern := range []string{"*", "*/*"} {
		names, _ := fs.Glob(os.DirFS(dir), pattern+judge.ScenarioExt) // the pattern is valid
		for _, name := range names {
			paths = append(paths, filepath.Join(dir, name))
		}
	}
	return paths
}

// readKnown reads the scenarios of Known.
func (s *Search) readKnown() error {
	for _, path := range s.Known {
		info, err := os.Stat(path)
		if errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("-known %s: no such file or directory (name a scenario, a directory of them, or write a regular expression)", path)
		} else if err != nil {
			return fmt.Errorf("-known: %w", err)
		}
		files := []string{path}
		if info.IsDir() {
			files = scenariosIn(path)
			if len(files) == 0 {
				return fmt.Errorf("-known %s: no file in it ends in %s (name a scenario, or a directory of them)", path, judge.ScenarioExt)
			}
		}
		for _, file := range files {
			parsed, err := judge.ReadScenario(file)
			if err != nil {
				return err
			}
			s.known = append(s.known, knownFile{parsed, info.IsDir()})
		}
	}
	return nil
}

// readsKnownFrom reports whether -known names a directory whose scenarios would include those of dir.
func (s *Search) readsKnownFrom(dir string) bool {
	return slices.ContainsFunc(s.Known, func(path string) bool { return modfiles.Same(path, dir) || modfiles.Same(path, filepath.Dir(dir)) })
}

// checkOutside returns an error if -known names a place in the campaign directory of t where a search adds or
// replaces scenarios. New failures would then count as known although nobody has accepted them.
func (s *Search) checkOutside(t *target.Target) error {
	kept := filepath.Join(t.Dir, "kept")
	for _, path := range s.Known {
		parent := filepath.Dir(filepath.Clean(path))
		if modfiles.Same(path, filepath.Join(t.Dir, "failures")) || slices.ContainsFunc([]string{path, parent, filepath.Dir(parent)}, func(dir string) bool { return modfiles.Same(dir, kept) }) {
			return fmt.Errorf("-known %s: the search writes what it finds there (copy the scenarios that you accept to a directory of their own)", path)
		}
	}
	return nil
}

// knownFor returns the known scenarios of a target. A scenario of another fuzz function is an error, unless
// it was found in a directory or the search has several functions.
func (s *Search) knownFor(t *target.Target) (all []*known.Bug, err error) {
	if err := s.checkOutside(t); err != nil {
		return nil, err
	}
	for _, k := range s.known {
		test := k.Test
		if _, name, ok := judge.Owner(filepath.Dir(k.Path)); ok && test == "" {
			test = name
		}
		switch other := test != "" && test != t.Name; {
		case other && !k.listed && !s.several:
			return nil, k.Errorf(k.PosOf("test", test), "the scenario is of %s (name one of %s)", test, t.Name)
		case other || s.several && !t.Package.Simulated:
			t.Logf("known %s is not of %s", k.Path, t.Name)
		default:
			all = append(all, &known.Bug{Scenario: k.Scenario})
		}
	}
	return all, nil
}
