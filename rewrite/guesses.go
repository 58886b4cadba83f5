package rewrite

import (
	"context"
	"slices"

	"golang.org/x/tools/go/packages"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// mostGuesses is how many states are guessed for a harness of nodes, as many as ijongo suggest proposes.
const mostGuesses = 10

// WithGuesses is like [Plan.WithStandIns] for a harness of nodes. If the program has no annotations but checks, its
// library gets the best suggestions. In any case it gets the suggestions that Config.Awaited names, so that
// a scenario outlasts the user's first annotation. Guess has the meaning of suggest.Guesses.
func (p *Plan) WithGuesses(ctx context.Context, guess func(library []*packages.Package, best int, awaited []string) []string) (*Plan, error) {
	written := p.states()
	best := mostGuesses
	if slices.ContainsFunc(written, func(s state) bool { return s.guides }) {
		best = 0
	}
	if p.Err() != nil || best+len(p.Sought) == 0 {
		return p, nil
	}
	suggestions := guess(p.prog.library(), best, p.Sought)
	if len(suggestions) == 0 {
		return p, nil
	}
	with, err := planSuggested(ctx, p.prog.cfg, suggestions)
	if err != nil || with.Err() != nil {
		return with, err
	}
	prog := with.prog
	prog.faults = p.Faults // the user cannot act on warnings about suggestions
	prog.markGuesses()
	m := prog.manifest()
	in := &StandIns{Written: p.Annotated()}
	for _, s := range m.states() {
		if s.guides && !slices.Contains(written, s) {
			in.Suggested = append(in.Suggested, s.name)
			in.Packages = append(in.Packages, s.pkg)
		}
	}
	in.Suggested = slices.Compact(slices.Sorted(slices.Values(in.Suggested))) // a point shares its name with its transitions
	in.Packages = slices.Compact(slices.Sorted(slices.Values(in.Packages)))
	m.StandIns = in
	return &Plan{m, prog.faults, prog}, prog.beyond.err
}

// library returns the packages that a harness of nodes may be testing, including dependencies that are not instrumented yet.
func (prog *program) library() (list []*packages.Package) {
	for _, p := range slices.Concat(prog.servers(), prog.seeded) {
		list = append(list, p.Package.Package)
	}
	return list
}

// markGuesses tells the suggestions from what the user has written.
func (prog *program) markGuesses() {
	for _, a := range prog.annotations.list {
		if slices.ContainsFunc(a.Pos, wire.IsGuessed) {
			a.From = ijon.FromSuggest
		}
	}
	for _, g := range prog.groups.Sampled {
		isWritten := slices.ContainsFunc(g.Spec.Points, func(p ijon.PointSpec) bool { return !wire.IsGuessed(p.Pos) })
		if !isWritten && wire.IsGuessed(g.Spec.Pos) {
			g.Spec.Rare = true // no coverage gate fails for what nobody has asked for
		}
	}
}

// A state is an annotation or an item that a scenario can wait for.
type state struct {
	pkg, name string
	guides    bool // it is no check, does not only observe, and is not there for -changed or -aim
}

// unguidingVerbs check or disturb a program, and say nothing of the states that matter.
var unguidingVerbs = []ijon.Verb{
	ijon.VerbAlways, ijon.VerbAgree, ijon.VerbUnreachable, ijon.VerbEventually, ijon.VerbFulfill, ijon.VerbWaive, ijon.VerbBuggify,
}

func (m *Manifest) states() (all []state) {
	for _, g := range m.Groups {
		items, _ := g.GroupSpec.Items() // the plan has reported a group that is in error
		for _, item := range items {
			all = append(all, state{item.Package, item.Title(), !item.Observe})
		}
	}
	for _, a := range m.Annotations {
		guides := !a.Observe && a.Goal != ijon.ChangeGoal && !slices.Contains(unguidingVerbs, a.Verb)
		all = append(all, state{a.Package, a.StateName(), guides})
	}
	return all
}

// Lacks returns the names that no state of the program has, and for which its plan has not looked.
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
