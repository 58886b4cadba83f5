package deep

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/mutant"
)

// Dir is the directory of this package, from the root of ijongo.
const Dir = "bench/deep"

// SimulatorDir is the directory of the specialized simulator within a copy.
const SimulatorDir = "simulator"

// Variable is the environment variable that names the bugs to turn on, with spaces between them.
const Variable = "PLANTED_BUG"

// A Library is a module with a harness of nodes.
type Library struct {
	Name       string // of its files in Dir, without their extensions
	Module     string
	Version    string
	Example    string // the directory of the harness's module, within examples
	Package    string // of the harness, within the example
	Test       string // the fuzz function
	Simulator  string // the directory of a specialized simulator, or ""
	Goroutines bool   // the harness has goroutines, so plain go test cannot run it
}

// Libraries returns the rows of libraries.tsv. Root is the root of ijongo's repository.
func Libraries(root string) ([]Library, error) {
	return readTable(root, "libraries", func(l *Library) []any {
		return []any{&l.Name, &l.Module, &l.Version, &l.Example, &l.Test, &l.Goroutines, &l.Package, &l.Simulator}
	})
}

// Plant copies the library with all its bugs, and its example, into dir. It returns the directory of the harness.
// Root is the root of ijongo's repository.
func (l Library) Plant(ctx context.Context, root, dir string) (string, error) {
	library := filepath.Join(dir, "library")
	if err := mutant.CopyModule(ctx, l.Module+"@"+l.Version, library); err != nil {
		return "", err
	}
	example := filepath.Join(dir, "harness")
	if err := mutant.CopyHarness(ctx, root, "examples/"+l.Example, example, l.Module, "../library"); err != nil {
		return "", err
	}
	if l.Simulator != "" {
		if err := mutant.CopyHarness(ctx, root, l.Simulator, filepath.Join(dir, SimulatorDir), l.Module, "../library"); err != nil {
			return "", err
		}
	}
	rules, err := l.rules(root)
	if err != nil {
		return "", err
	}
	if err := l.apply(rules, dir); err != nil {
		return "", err
	}
	harness := filepath.Join(example, l.Package)
	sidecar, err := os.ReadFile(filepath.Join(root, Dir, l.Name+".ijon"))
	if errors.Is(err, fs.ErrNotExist) { // the harness keeps its own annotations
		return harness, nil
	}
	if err != nil {
		return "", err
	}
	if err := removeAnnotations(example); err != nil {
		return "", err
	}
	return harness, os.WriteFile(filepath.Join(harness, l.Example+".ijon"), sidecar, 0o666)
}

// rules returns none for a library that is searched as it was released.
func (l Library) rules(root string) ([]mutant.Mutant, error) {
	rules, err := mutant.ReadFile(filepath.Join(root, Dir, l.Name+".rules"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return rules, err
}

var (
	bugWord       = regexp.MustCompile(`\bBUG\b`)
	packageClause = regexp.MustCompile(`(?m)^package \w+`)
	annotation    = regexp.MustCompile(`//ijon:.*`)
)

// apply applies the rules, and adds a package named planted to the library. That package has a boolean variable for
// each rule, which turns its bug on, and which replaces the word BUG in the rule's edits.
func (l Library) apply(rules []mutant.Mutant, dir string) error {
	switches := bytes.NewBufferString("package planted\n\nimport (\n\t\"os\"\n\t\"strings\"\n)\n\n")
	importers := map[string]bool{}
	for _, rule := range rules {
		name := "Bug_" + strings.ReplaceAll(rule.Name, "-", "_")
		fmt.Fprintf(switches, "var %s = strings.Contains(\" \"+os.Getenv(%q)+\" \", %q)\n", name, Variable, " "+rule.Name+" ")
		for i, e := range rule.Edits {
			if bugWord.MatchString(e.Replace) {
				rule.Edits[i].Replace = bugWord.ReplaceAllString(e.Replace, "planted."+name)
				importers[e.File] = true
			}
		}
		if err := rule.Apply(dir); err != nil {
			return err
		}
	}
	for file := range importers {
		// The import shares the line of the package clause, so that no line moves.
		if err := replaceAll(filepath.Join(dir, file), packageClause, `$0; import "`+l.Module+`/planted"`); err != nil {
			return err
		}
	}
	planted := filepath.Join(dir, "library", "planted")
	if err := os.Mkdir(planted, 0o777); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(planted, "planted.go"), switches.Bytes(), 0o666)
}

// removeAnnotations removes the sidecars and the //ijon: comments below dir.
func removeAnnotations(dir string) error {
	return filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case filepath.Ext(path) == ".ijon":
			return os.Remove(path)
		case filepath.Ext(path) == ".go":
			return replaceAll(path, annotation, "")
		}
		return nil
	})
}

func replaceAll(file string, pattern *regexp.Regexp, replacement string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return os.WriteFile(file, pattern.ReplaceAll(text, []byte(replacement)), 0o666)
}
