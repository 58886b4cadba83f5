package rewrite

import (
	"context"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mostGuesses is how many states are guessed for a harness of nodes, as many as ijongo suggest proposes.
const mostGuesses = 10

// WithGuesses returns the plan with suggested annotations added, as [Plan.WithStandIns] does for a cluster.
// If none of the user's annotations guides the search, the library under test gets the best suggestions.
// It always gets the suggestions that Config.Awaited names, so that a scenario that waits for a guessed state still
// runs after the user has written an annotation. Callers pass suggest.Guesses as guess.
func (p *Plan) WithGuesses(ctx context.Context, guess func(library []*packages.Package, best int, awaited []string) []string) (*Plan, error) {
	written := p.states()
	best := mostGuesses // how many of the best suggestions to add
	if slices.ContainsFunc(written, func(s state) bool { return s.guides }) {
		best = 0
	}
	lacksAwaited := len(p.Sought) > 0
	needsGuesses := best > 0 || lacksAwaited
	if p.Err() != nil || !needsGuesses {
		return p, nil
	}
	p, err := p.withSyntax(ctx, (*program).library)
	if err != nil {
		return nil, err
	}
	suggestions := guess(loadedOf(p.prog.library()), best, p.Sought)
	if len(suggestions) == 0 {
		return p, nil
	}
	extended, err := planSuggested(ctx, p.prog.cfg, suggestions)
	if err != nil || extended.Err() != nil {
		return extended, err
	}
	prog := extended.prog
	prog.faults = p.Faults // the user cannot act on warnings about suggestions
	prog.markGuesses()
	m := prog.manifest()
	m.StandIns = m.guessedStates(written)
	m.StandIns.Written = p.Annotated()
	return &Plan{m, prog.faults, prog}, prog.beyond.err
}

// guessedStates lists, for the report to the user, the states that guide the search and that the user has not written.
func (m *Manifest) guessedStates(written []state) *StandIns {
	added := new(StandIns)
	for _, s := range m.states() {
		if s.guides && !slices.Contains(written, s) {
			added.Suggested = append(added.Suggested, s.name)
			added.Packages = append(added.Packages, s.pkg)
		}
	}
	// Names can repeat, because a point shares its name with its transitions.
	added.Suggested = ordered.Distinct(added.Suggested)
	added.Packages = ordered.Distinct(added.Packages)
	return added
}

// library returns the packages that a harness of nodes may be testing, including dependencies that are not instrumented yet.
func (prog *program) library() []*pkg {
	return slices.Concat(prog.servers(), prog.testedDependencies())
}

// markGuesses marks the annotations and covergroups that come from suggestions, and not from the user.
func (prog *program) markGuesses() {
	for _, a := range prog.annotations.list {
		if slices.ContainsFunc(a.Pos, wire.IsGuessed) {
			a.From = probe.FromSuggest
		}
	}
	for _, g := range prog.groups.Sampled {
		isWritten := slices.ContainsFunc(g.Spec.Points, func(p probe.PointSpec) bool { return !wire.IsGuessed(p.Pos) })
		if !isWritten && wire.IsGuessed(g.Spec.Pos) {
			g.Spec.Rare = true // a coverage gate must not fail for a group that the user has not written
		}
	}
}

// A state is an annotation, or an item of a covergroup, that a scenario can wait for.
type state struct {
	pkg, name string
	guides    bool // false for unguidingVerbs, for a state that only observes, and for a state of -changed or -aim
}

// unguidingVerbs check or disturb a program, and say nothing of the states that matter.
var unguidingVerbs = []probe.Verb{
	probe.VerbAlways, probe.VerbAgree, probe.VerbUnreachable, probe.VerbEventually, probe.VerbFulfill, probe.VerbWaive, probe.VerbBuggify,
}

func (m *Manifest) states() (all []state) {
	for _, g := range m.Groups {
		items, _ := g.GroupSpec.Items() // the plan has reported a group that is in error
		for _, item := range items {
			all = append(all, state{pkg: item.Package, name: item.Title(), guides: !item.Observe})
		}
	}
	for _, s := range m.Suspicions {
		all = append(all, state{pkg: s.Package, name: s.Name}) // its places guide
	}
	for _, a := range m.Annotations {
		guides := !a.Observe && a.Goal != probe.ChangeGoal && !slices.Contains(unguidingVerbs, a.Verb)
		all = append(all, state{a.Package, a.StateName(), guides})
	}
	return all
}

// Lacks returns the names that are not states of the program. It leaves out the names in m.Sought, for which this
// build has already looked in vain.
func (m *Manifest) Lacks(names []string) []string {
	if len(names) == 0 {
		return nil
	}
	known := slices.Clone(m.Sought)
	for _, s := range m.states() {
		known = append(known, s.name)
	}
	for _, a := range m.Annotations {
		known = append(known, a.NearName(), a.AntecedentName())
	}
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(known, name) })
}
