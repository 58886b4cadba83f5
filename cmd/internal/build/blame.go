package build

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/project/suggest"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/shipped"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
)

// instrument is rewrite.Instrument, with guesses for a cluster, and with likely causes for
// packages that do not compile. An error in an annotation has none.
func (p *Package) instrument(ctx context.Context, c rewrite.Config) (*manifest.Manifest, error) {
	defer collectLessHere()()
	plan, err := rewrite.NewPlan(ctx, c)
	if errors.As(err, new(annot.Errors)) {
		return nil, p.blame(ctx, err)
	}
	if err == nil && p.Simulated && !c.NoCounters {
		plan, err = plan.WithClusterGuesses(ctx, suggest.ClusterGuesses)
	}
	if err == nil && p.Simulated && !c.NoCounters {
		plan, err = withAwaitedGuesses(ctx, plan)
	}
	if err == nil && p.Nodes && !c.NoCounters {
		plan, err = plan.WithGuesses(ctx, suggest.Guesses)
	}
	if err == nil {
		err = plan.Err()
	}
	if err != nil {
		return nil, err
	}
	return plan.Manifest, plan.Write(ctx)
}

// blame adds likely causes to an error of the compiler.
func (p *Package) blame(ctx context.Context, err error) error {
	causes := []error{p.blameC(ctx, err)}
	plan, _ := shipped.For(ctx, p.Dir) // or else err says the same
	for _, note := range plan.Notes {  // a client may not compile with the server's versions
		causes = append(causes, errors.New(note))
	}
	if !plan.Followed {
		causes = append(causes, p.missingReplacements(ctx, err)...)
	}
	return errors.Join(causes...)
}

// blameC adds to an error of the compiler the packages in it that have C, and how to build them.
func (p *Package) blameC(ctx context.Context, err error) error {
	if err == nil || !p.Simulated {
		return err
	}
	env, _ := shipped.Env(ctx, p.Dir) // or else err says the same
	var blamed []string
	for _, c := range env.With("CGO_ENABLED=1").PackagesInC(ctx, p.Dir, append([]string{"-test"}, p.Patterns()...)...) {
		if !strings.Contains(c.ImportPath, " ") && mentions(err, c.ImportPath, c.Name+".", c.Dir) {
			blamed = append(blamed, c.ImportPath)
		}
	}
	switch {
	case len(blamed) == 0:
		return err
	case env.Get("CGO_ENABLED") == "0":
		return fmt.Errorf("%w\n%s: written in C, and cgo is off (install a C compiler, and unset CGO_ENABLED)", err, strings.Join(blamed, ", "))
	}
	return fmt.Errorf("%w\n%s: %w (install the headers and libraries that it needs)", err, strings.Join(blamed, ", "), goenv.ErrC)
}

// mentions reports whether a word of the error begins with one of the texts.
func mentions(err error, texts ...string) bool {
	for i, text := range texts {
		texts[i] = regexp.QuoteMeta(text)
	}
	return regexp.MustCompile(`(^|\W)(` + strings.Join(texts, "|") + `)`).MatchString(err.Error())
}

// missingReplacements lists the replace lines that the modules of Programs have and the
// harness lacks, unless the error is in the harness.
func (p *Package) missingReplacements(ctx context.Context, cause error) (list []error) {
	var errs annot.Errors
	if errors.As(cause, &errs) && strings.HasSuffix(errs[0].Pos.Filename, "_test.go") {
		return nil
	}
	seen := map[string]bool{}
	for _, program := range p.RequiredPrograms() {
		m, err := module.Providing(ctx, p.Dir, program)
		if err != nil || m.Main || seen[m.Path] {
			continue // the cause says what is wrong
		}
		seen[m.Path] = true
		missing, err := m.MissingReplacements(ctx, p.Dir)
		if err != nil {
			continue
		}
		for _, r := range missing {
			list = append(list, fmt.Errorf("the go.mod of %s replaces %s, and the go.mod of the harness has to do so too (write %s)",
				m.Path, r.Old.Path, r.Line(p.Module.Dir)))
		}
	}
	return list
}
