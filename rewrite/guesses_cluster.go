package rewrite

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/annotate"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// WithClusterGuesses returns p if its program has annotations, and else a plan with guesses, after
// which p is of no use. Suggest returns the text of a sidecar for each suggestion; those that
// cannot be used are dropped. Beside annotations that only observe, functions stand in.
func (p *Plan) WithClusterGuesses(ctx context.Context, suggest func([]*packages.Package) []string) (*Plan, error) {
	written := func(a manifest.Annotation) bool { return a.Verb != probe.VerbCover || !a.Observe }
	if p.Err() != nil {
		return p, nil
	}
	if len(p.Groups)+len(p.Suspicions) > 0 || slices.ContainsFunc(p.Annotations, written) {
		if p.OnlyObserves() && p.passes.siter.Entries > 0 {
			p.passes.siter.Guesses, p.Guesses = true, &manifest.Guesses{Functions: p.passes.siter.Entries, Written: len(p.Suspicions)}
		}
		return p, nil
	}
	p, err := p.withSyntax(ctx, (*load.Code).Suggestible)
	if err != nil {
		return nil, err
	}
	linked := p.passes.Suggestible()
	for _, q := range linked {
		if slices.Contains(p.passes.Sited, q) {
			p.passes.Config.GuessedIn = append(p.passes.Config.GuessedIn, q.PkgPath)
		}
	}
	with := p
	if suggestions := suggest(load.LoadedOf(linked)); len(suggestions) > 0 || !p.passes.Config.Sites {
		p.passes.Config.Sites = true
		if with, err = planSuggested(ctx, p.passes.Config, suggestions); err != nil {
			return nil, err
		}
	}
	with.passes.Faults = slices.Concat(p.Faults, load.ErrorsOf(with.passes.unsuggested)) // the user cannot act on other warnings about suggestions
	return with.passes.guessed(), nil
}

// planSuggested plans a program again, with as many of the suggestions as have no errors.
func planSuggested(ctx context.Context, c *Config, suggestions []string) (*Plan, error) {
	c.HasSuggestions = true
	prog, err := load.NewProgramWithSidecars(ctx, c)
	if err != nil {
		return nil, err
	}
	name := func(i int) string { return filepath.Join(prog.Main.Dir, fmt.Sprint(wire.GuessedFile, 1+i)) }
	// The suggestions come first, so that their IDs do not depend on the covers that observe beside them.
	var suggested []*load.Sidecar
	taken := namesIn(prog.Sidecars...)
	for i, text := range suggestions {
		parsed, errs := annot.ParseSidecar(name(i), []byte(text))
		s := &load.Sidecar{Sidecar: parsed}
		if len(errs) == 0 && !slices.ContainsFunc(namesIn(s), func(key string) bool { return slices.Contains(taken, key) }) {
			if c.Mutants { // each further package would get mutants too
				s.Modules = nil
			}
			suggested = append(suggested, s)
		}
	}
	prog.Sidecars = append(suggested, prog.Sidecars...)
	if err := load.LoadInto(ctx, prog); err != nil {
		return nil, err
	}
	p, err := planFor(ctx, prog)
	if err == nil && prog.HasRestoredTooMuch() {
		return planSuggested(ctx, c, suggestions)
	}
	if err != nil || !p.Faults.Fatal(false) || len(suggestions) == 0 {
		return p, err
	}
	var rest []string
	for i, text := range suggestions {
		if !slices.ContainsFunc(p.Faults, func(e *annot.Error) bool { return !e.Warning && e.Pos.Filename == name(i) }) {
			rest = append(rest, text)
		}
	}
	if len(rest) == len(suggestions) { // it is not known which is to blame
		if c.Nodes { // without its guesses the library would not be instrumented at all
			return p, nil
		}
		return planUnsuggested(ctx, c, p.Faults)
	}
	return planSuggested(ctx, c, rest)
}

// planUnsuggested plans a program without any suggestion, and warns of the first error that they have caused.
func planUnsuggested(ctx context.Context, c *Config, faults annot.Errors) (*Plan, error) {
	p, err := planSuggested(ctx, c, nil)
	if err != nil {
		return nil, err
	}
	cause := faults[slices.IndexFunc(faults, func(e *annot.Error) bool { return !e.Warning })]
	p.passes.unsuggested = &annot.Error{Pos: cause.Pos, Warning: true,
		Msg:  fmt.Sprintf("no suggested state guides the search, because one of them causes an error: %s", cause.Msg),
		Hint: "write annotations; ijongo suggest proposes some"}
	return p, nil
}

// namesIn returns the keys of the annotations that have a name in some sidecars.
func namesIn(sidecars ...*load.Sidecar) (keys []string) {
	for _, s := range sidecars {
		for _, p := range s.Packages {
			for _, d := range p.Directives() {
				if d.Name != "" {
					keys = append(keys, annotate.StateKey(p.Path, d.Name))
				}
			}
		}
	}
	return keys
}

// guessed completes the plan of a program that has only suggestions.
func (ps *passes) guessed() *Plan {
	in := &manifest.Guesses{Functions: ps.siter.Entries}
	ps.siter.Guesses, ps.registry.Guessed = true, true
	for _, a := range ps.registry.Annotations.List {
		if !a.Observe {
			a.From, in.Suggested = probe.FromSuggest, append(in.Suggested, a.Name)
		}
	}
	for _, g := range ps.registry.Groups.Sampled {
		g.Spec.Rare = true // no coverage gate fails for what nobody has asked for
		for _, point := range g.Spec.Points {
			in.Suggested = append(in.Suggested, g.Spec.Name+"."+point.Name)
		}
	}
	m := ps.emitter.Manifest()
	if in.Functions+len(in.Suggested) > 0 {
		m.Guesses = in
	}
	return &Plan{m, ps.Faults, ps}
}

// withSyntax returns p, or the same plan made again, in which the packages that pick selects have their syntax.
func (p *Plan) withSyntax(ctx context.Context, pick func(*load.Code) []*load.Package) (*Plan, error) {
	if p.passes.Couple(pick(p.passes.Code)...); p.passes.HasRestoredTooMuch() {
		return planUntilComplete(ctx, p.passes.Config)
	}
	return p, nil
}
