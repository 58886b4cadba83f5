package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Concerns compares whole keys, because the user may have named a check like one of nodes.
func (c *finding) Concerns(key string) bool { return cause.HasSameState(key, c.Key) }

func (c *finding) IsSame(later *cause.Cause) bool {
	other := own(later)
	return c.Concerns(later.Key) && !c.loss.DiffersFrom(other.loss) && same(c, other)
}

// same applies the rules in the package's documentation to two causes of one check.
func same(a, b *finding) bool {
	if most(b.failing, a.unlike) || a.waitsElsewhere(b) {
		return false
	}
	if a.isOneMissingSync(b) || a.isOneHang(b) {
		return true
	}
	shared, disjoint := compareTraits(a, b)
	if disjoint || len(b.Foreign(a.Cause)) > 0 {
		return false
	}
	needSameMoves := a.makes(b) && b.makes(a) || a.names(b) || b.names(a)
	shareCode := shared && !(a.crashesAtState() && b.crashesAtState()) // crashes share the code that recovers
	return needSameMoves || atOneState(a, b) || shareCode
}

// unlike reports whether a run fails the check of c with another message.
func (c *finding) unlike(r *run) bool {
	return r.outcome.FailsWith(c.Key) && !c.same(r.outcome)
}

// names reports whether the states of c are those that a vaguer cause only hits: its failing runs make the moves of c,
// and are not known to need more.
func (c *finding) names(vague *finding) bool {
	return c.specific() && !vague.General() && len(vague.Moves) <= len(c.Moves) && vague.makes(c)
}

// specific reports whether the moves are too particular for unrelated bugs to share them.
func (c *finding) specific() bool {
	return len(c.Moves) > 1 || len(c.Moves) == 1 && c.Moves[0].When != nil
}

func (c *finding) crashesAtState() bool {
	return slices.ContainsFunc(c.Moves, func(m cause.Move) bool { return m.IsCrash() && (m.When != nil || m.Timed) })
}

// makes reports whether the failing runs of c make the moves of another cause, with its settings. If
// c is known, only the steps that it needs count.
func (c *finding) makes(other *finding) bool {
	if !other.General() || !hasSettings(c.Scenario, other.Settings) {
		return false
	}
	if !c.Known() {
		return most(c.failing, other.madeIn)
	}
	return inOrder(other.Moves, len(c.Moves), func(m cause.Move, i int) bool { return madeBy(m, c.Moves[i]) && c.comesAt(c.Moves[i], m) })
}

// comesAt reports whether the move own of c comes at the state of the move other, in most failing runs. The
// time allowed after the state is doubled, because it was measured only with the other move. A power cut, for
// example, also undoes writes that are not yet synced.
func (c *finding) comesAt(own, other cause.Move) bool {
	other.Within *= 2
	return other.When == nil || awaitedBy(other, c.Scenario.Steps[own.Need.Step]) || most(c.failing, func(r *run) bool {
		return slices.ContainsFunc(r.actions, func(a action) bool {
			is, _ := r.at(other, a)
			return is && slices.Contains(own.Need.Steps(), a.step)
		})
	})
}

// atOneState reports whether each cause needs one move, of whatever kind, and at the same state.
func atOneState(a, b *finding) bool {
	if len(a.Moves) != 1 || len(b.Moves) != 1 || a.Moves[0].When == nil || b.Moves[0].When == nil {
		return false
	}
	return a.comesAt(a.Moves[0], b.Moves[0]) || b.comesAt(b.Moves[0], a.Moves[0])
}

func hasSettings(s *scenario.Scenario, settings scenario.Choices) bool {
	return !slices.ContainsFunc(settings, func(c scenario.Choice) bool {
		value, ok := s.Set.Lookup(c.Name)
		return !ok || value != c.Value
	})
}

// compareTraits compares the rare traits of two causes. It sets shared if there are some, and more than half of those
// of each cause are in the failing runs of the other. It sets disjoint if both causes have rare traits and neither has
// any of the other's. Rarity is judged by the passing runs of both causes, so a trait that merely follows from the
// faults of either is not rare.
func compareTraits(a, b *finding) (shared, disjoint bool) {
	passing := slices.Concat(a.passing, b.passing)
	ofA, ofB := a.rare(passing), b.rare(passing)
	shared = len(ofA)+len(ofB) > 0 && (len(ofA) == 0 || most(ofA, b.has)) && (len(ofB) == 0 || most(ofB, a.has))
	disjoint = len(ofA) > 0 && len(ofB) > 0 && !slices.ContainsFunc(ofA, b.has) && !slices.ContainsFunc(ofB, a.has)
	return shared, disjoint
}

// has reports whether most failing runs have a trait.
func (c *finding) has(t trait.Shared) bool {
	return most(c.failing, func(r *run) bool { return r.has(t) })
}
