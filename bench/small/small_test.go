package small

import (
	"bytes"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/bench/figure"
	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/bench/small/kit"
	"github.com/ijongo/ijongo/cmd/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/rewrite/internal/site"
	ijon "github.com/ijongo/ijongo/runtime"
)

// servers returns the variants with the bugs. The tests print nothing of a server but its name,
// so that a failure does not tell of the bugs that are set apart.
func servers(t *testing.T) []runner.Subject {
	subjects, err := figure.Small(".")
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(subjects, func(s runner.Subject) bool { return s.Set == figure.Fixed })
}

func read(t *testing.T, path ...string) []byte {
	text, err := os.ReadFile(filepath.Join(path...))
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func TestAThirdIsSetApart(t *testing.T) {
	all := servers(t)
	apart := slices.DeleteFunc(slices.Clone(all), func(s runner.Subject) bool { return s.Set != figure.Apart })
	if len(all) < 15 || 3*len(apart) < len(all) {
		t.Errorf("%d of %d servers are set apart, want a third of at least 15", len(apart), len(all))
	}
}

func TestServersAreSmall(t *testing.T) {
	guiding := []annot.Verb{annot.Set, annot.State, annot.Cover, annot.Max, annot.Group, annot.Point, annot.Cross, annot.Trans, annot.Seq}
	for _, s := range servers(t) {
		if lines := bytes.Count(read(t, s.Build.Dir, "server.go"), []byte("\n")); lines >= 300 {
			t.Errorf("%s has %d lines, want fewer than 300", s.Name, lines)
		}
		if stages, err := runner.ReadStages(s.Bugs[0].Stages); err != nil || len(stages) < 3 {
			t.Errorf("%s has %d stages (%v), want at least 3", s.Name, len(stages), err)
		}
		sidecar, errs := annot.ParseSidecar(s.Name, read(t, s.Build.Dir, "states.ijon"))
		if len(errs) > 0 {
			t.Fatal(errs)
		}
		var directives []*annot.Directive
		for _, p := range sidecar.Packages {
			directives = append(directives, p.Directives()...)
		}
		if len(directives) < 1 || len(directives) > 5 {
			t.Errorf("%s has %d annotations, want 1 to 5", s.Name, len(directives))
		}
		// An invariant would be a further check, which the arms without sidecars lack.
		if slices.ContainsFunc(directives, func(d *annot.Directive) bool { return !slices.Contains(guiding, d.Verb) }) {
			t.Errorf("%s has an annotation that does more than guide", s.Name)
		}
	}
}

// The gaps are counted as the rewriter finds them.
func TestHaystack(t *testing.T) {
	if methods := len(kit.Features) * len(kit.Verbs); methods < 50 {
		t.Errorf("the features have %d methods, want at least 50", methods)
	}
	fset, source := token.NewFileSet(), read(t, "kit", "methods.go")
	var files []*ast.File
	for _, name := range []string{"methods.go", "features.go"} {
		file, err := parser.ParseFile(fset, name, read(t, "kit", name), 0)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	// These two files declare the lock. The errors are about the rest of the package.
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Selections: map[*ast.SelectorExpr]*types.Selection{}}
	(&types.Config{Importer: importer.Default(), Error: func(error) {}}).Check("kit", fset, files, info)
	methods, gaps := site.File{Src: source, Tok: fset.File(files[0].Pos()), AST: files[0], Info: info}, 0
	for _, decl := range methods.AST.Decls {
		for _, place := range methods.Places(decl) {
			if place.Kind == ijon.SiteGap {
				gaps++
			}
		}
	}
	if gaps < 300 {
		t.Errorf("the features have %d gaps, want at least 300", gaps)
	}
}

func TestScenarios_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for _, s := range servers(t) {
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			dir, bug := t.TempDir(), s.Bugs[0]
			reach, err := runner.Reaches(t.Context(), dir, &s, &bug)
			if err != nil {
				t.Fatal(err)
			}
			if !reach.Failed || len(reach.Missed) > 0 {
				t.Errorf("the scenario fails: %v, and misses %d stages", reach.Failed, len(reach.Missed))
			}
			bug.Scenario = withTheFix(t, bug.Scenario)
			if reach, err = runner.Reaches(t.Context(), dir, &s, &bug); err != nil {
				t.Fatal(err)
			}
			if reach.Failed {
				t.Errorf("the fixed variant fails the scenario with seed %d", reach.Seed)
			}
		})
	}
}

// withTheFix writes a copy of a scenario that selects the fixed variant, and expects any failure.
func withTheFix(t *testing.T, file string) string {
	s, err := judge.ReadScenario(file)
	if err != nil {
		t.Fatal(err)
	}
	s.Expect = ""
	header, steps, _ := bytes.Cut(s.Format(), []byte("\n"))
	file = filepath.Join(t.TempDir(), "fixed.scenario")
	if err := os.WriteFile(file, slices.Concat(header, []byte("\nset variant = fixed\n"), steps), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}
