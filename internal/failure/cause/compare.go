package cause

import (
	"slices"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/internal/failure/engine"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Likeness is the evidence that two failures have one cause.
type Likeness int

// The likenesses are in order from the weakest evidence to the strongest.
const (
	Different Likeness = iota
	Undecided          // too little is known of one failure to tell the two apart
	Alike
	Identical // they need the same moves at the same states
)

// Compare applies the rules in the package's documentation to a failure a and a later failure b.
// [Cause.Detail] must have been called for both.
func Compare(a, b *Cause) Likeness {
	if !engine.OfScenario(a.Scenario).Servers {
		return compareNodes(a, b)
	}
	ab, ba := b.makes(a), a.makes(b)
	identical := ab && ba && a.specific()
	if a.Key != b.Key {
		switch {
		case !a.Known() || !b.Known():
		case identical:
			return Identical
		case ab && len(a.Moves) > 0 && a.Others[b.Key] > 0, ba && len(b.Moves) > 0 && b.Others[a.Key] > 0:
			return Alike
		}
		return Different
	}
	if !(ab && ba) && most(b.failing, a.unlike) && most(a.failing, b.unlike) {
		ab, ba = false, false // the messages differ, so it is evidence if one cause needs more than the other
	}
	shared, disjoint := compareTraits(a, b)
	switch {
	case disjoint, len(b.Foreign(a)) > 0:
		return Different
	case identical:
		return Identical
	case ab, ba, atOneState(a, b), sameSequence(a, b), shared && !(a.crashesAtState() && b.crashesAtState()):
		return Alike
	case !b.Known() && b.mayMake(a), !b.general() && !a.general() && (a.mayMake(b) || b.mayMake(a)), len(a.failing) == 0 && a.mayMake(b):
		return Undecided
	}
	return Different
}

// unlike reports whether a run fails the check of c with a message that the scenario of c has never had.
func (c *Cause) unlike(r *run) bool {
	return r.outcome.FailsWith(c.Key) && !c.same(r.outcome) && c.Others[r.outcome.Key] == 0
}

// specific reports whether the moves are too particular for unrelated bugs to share them.
func (c *Cause) specific() bool {
	return len(c.Moves) > 1 || len(c.Moves) == 1 && c.Moves[0].When != nil
}

func (c *Cause) crashesAtState() bool {
	return slices.ContainsFunc(c.Moves, func(m Move) bool { return m.isCrash() && (m.When != nil || m.timed) })
}

// makes reports whether the failing runs of c make the moves of another cause, with its settings. If
// c is known, only the steps that it needs count.
func (c *Cause) makes(other *Cause) bool {
	if !other.general() || !hasSettings(c.Scenario, other.Settings) {
		return false
	}
	if !c.Known() {
		return most(c.failing, other.madeIn)
	}
	return inOrder(other.Moves, len(c.Moves), func(m Move, i int) bool { return m.madeBy(c.Moves[i]) && c.comesAt(c.Moves[i], m) })
}

// comesAt reports whether the move own of c comes at the state of the move other, in most failing runs. The
// time allowed after the state is doubled, because it was measured only with the other move. A power cut, for
// example, also undoes writes that are not yet synced.
func (c *Cause) comesAt(own, other Move) bool {
	other.Within *= 2
	return other.When == nil || other.awaitedBy(c.Scenario.Steps[own.need.Step]) || most(c.failing, func(r *run) bool {
		return slices.ContainsFunc(r.actions, func(a action) bool {
			is, _ := r.at(other, a)
			return is && slices.Contains(own.need.Steps(), a.step)
		})
	})
}

// atOneState reports whether each cause needs one move, of whatever kind, and at the same state.
func atOneState(a, b *Cause) bool {
	if len(a.Moves) != 1 || len(b.Moves) != 1 || a.Moves[0].When == nil || b.Moves[0].When == nil {
		return false
	}
	return a.comesAt(a.Moves[0], b.Moves[0]) || b.comesAt(b.Moves[0], a.Moves[0])
}

// sameSequence reports whether two causes need the same kinds of several moves, and one of them needs
// instants for which it has no state. Those may be the states of the other.
func sameSequence(a, b *Cause) bool {
	return len(a.Moves) > 1 && !(a.general() && b.general()) &&
		slices.EqualFunc(a.Moves, b.Moves, func(m, n Move) bool { return m.madeBy(n) && n.madeBy(m) })
}

// mayMake reports whether the scenario of c has the kinds of move that another cause needs.
func (c *Cause) mayMake(other *Cause) bool {
	steps := c.Scenario.Steps
	return inOrder(other.Moves, len(steps), func(m Move, i int) bool {
		return edit.Acts(steps[i]) && (m.madeBy(moveOf(steps[i])) || m.isCrash() && moveOf(steps[i]).isCrash())
	})
}

func hasSettings(s *scenario.Scenario, settings scenario.Choices) bool {
	return !slices.ContainsFunc(settings, func(c scenario.Choice) bool {
		value, ok := s.Set.Lookup(c.Name)
		return !ok || value != c.Value
	})
}

// compareTraits compares the rare traits of two causes. It takes the cause that has fewer of them, and sets
// shared if more than half are in the failing runs of the other cause. It sets disjoint if both causes have
// rare traits and neither has any of the other's. Rarity is judged by the passing runs of both causes, so a
// trait that merely follows from the faults of either is not rare.
func compareTraits(a, b *Cause) (shared, disjoint bool) {
	passing := slices.Concat(a.passing, b.passing)
	fewer, more := a.rare(passing), b.rare(passing)
	if len(fewer) == 0 || len(more) > 0 && len(more) < len(fewer) {
		a, b, fewer, more = b, a, more, fewer
	}
	return most(fewer, b.has), len(more) > 0 && !slices.ContainsFunc(fewer, b.has) && !slices.ContainsFunc(more, a.has)
}

// has reports whether most failing runs have a trait.
func (c *Cause) has(t trait.Shared) bool {
	return most(c.failing, func(r *run) bool { return r.has(t) })
}
