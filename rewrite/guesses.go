package rewrite

import (
	"context"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mostGuesses is how many states are guessed for a harness of nodes, as many as ijongo suggest proposes.
const mostGuesses = 10

// WithGuesses returns the plan with suggested annotations added, as [Plan.WithClusterGuesses] does for a cluster.
// If none of the user's annotations guides the search, the library under test gets the best suggestions.
// It always gets the suggestions that Config.Awaited names, so that a scenario that waits for a guessed state still
// runs after the user has written an annotation. Callers pass suggest.Guesses as guess.
func (p *Plan) WithGuesses(ctx context.Context, guess func(library []*packages.Package, best int, awaited []string) []string) (*Plan, error) {
	written := p.States()
	best := mostGuesses // how many of the best suggestions to add
	if slices.ContainsFunc(written, func(s manifest.State) bool { return s.Guides }) {
		best = 0
	}
	lacksAwaited := len(p.Sought) > 0
	needsGuesses := best > 0 || lacksAwaited
	if p.Err() != nil || !needsGuesses {
		return p, nil
	}
	p, err := p.withSyntax(ctx, (*load.Code).Library)
	if err != nil {
		return nil, err
	}
	suggestions := guess(load.LoadedOf(p.passes.Library()), best, p.Sought)
	if len(suggestions) == 0 {
		return p, nil
	}
	extended, err := planSuggested(ctx, p.passes.Config, suggestions)
	if err != nil || extended.Err() != nil {
		return extended, err
	}
	prog := extended.passes
	prog.Faults = p.Faults // the user cannot act on warnings about suggestions
	prog.markGuesses()
	m := prog.emitter.Manifest()
	m.Guesses = m.GuessedStates(written)
	m.Guesses.Written = p.Annotated()
	return &Plan{m, prog.Faults, prog}, prog.Beyond.Err
}

// markGuesses marks the annotations and covergroups that come from suggestions, and not from the user.
func (ps *passes) markGuesses() {
	for _, a := range ps.registry.Annotations.List {
		if slices.ContainsFunc(a.Pos, wire.IsGuessed) {
			a.From = probe.FromSuggest
		}
	}
	for _, g := range ps.registry.Groups.Sampled {
		isWritten := slices.ContainsFunc(g.Spec.Points, func(p probe.PointSpec) bool { return !wire.IsGuessed(p.Pos) })
		if !isWritten && wire.IsGuessed(g.Spec.Pos) {
			g.Spec.Rare = true // a coverage gate must not fail for a group that the user has not written
		}
	}
}
