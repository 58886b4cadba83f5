package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"maps"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mostTraits is the part of a cause's rare traits that a run has to exceed to have that cause.
const mostTraits = 0.75

func (c *finding) Concerns(key string) bool { return cause.CheckOf(key) == cause.CheckOf(c.Key) }

// Foreign returns nothing. Most runs of a large library take some edge that others lack; see isForeign.
func (*finding) Foreign(*cause.Cause) []trait.Sighting { return nil }

func (c *finding) IsSame(later *cause.Cause) bool {
	other := own(later)
	return c.Concerns(later.Key) && !c.loss.DiffersFrom(other.loss) && same(c, other)
}

// same applies the rules in the package's documentation to two causes of one check.
func same(a, b *finding) bool {
	if len(b.failing) == 0 || !a.sounds(b.failing[0]) || !a.mayWaitLike(b) {
		return false
	}
	samePlace := a.loss != nil && b.loss != nil || len(a.waits) > 0 && len(b.waits) > 0
	if samePlace && a.isOnlyItsPlace() && b.isOnlyItsPlace() {
		return true
	}
	needSame := func(which func(cause.Move) bool) bool { return a.needsLike(b, which) && b.needsLike(a, which) }
	if !needSame(hasPlace) {
		return false
	}
	overlap := 0.0 // the part of the fewer rare traits that is rare in both
	if len(a.Traits) > 0 && len(b.Traits) > 0 {
		overlap = max(a.share(b.isRare), b.share(a.isRare))
	}
	if a.namesItsPlace() {
		return overlap > 0 || needSame(func(m cause.Move) bool { return m.Verb != scenario.Do })
	}
	least := 0.5
	if a.isAccepted {
		least = mostTraits
	}
	if a.share(b.has) <= least || b.share(a.has) <= least {
		return false
	}
	shareBranches := a.hasBranches() && b.hasBranches() && overlap > 0.5
	operationsCount := !samePlace && !a.onlyRecoveryAsks() && !b.onlyRecoveryAsks()
	return shareBranches || needSame(func(m cause.Move) bool { return m.Verb != scenario.Do || operationsCount })
}

// needsLike reports whether c needs some of the moves of another cause, at the same places.
func (c *finding) needsLike(other *finding, which func(cause.Move) bool) bool {
	return !slices.ContainsFunc(other.Moves, func(m cause.Move) bool { return which(m) && !c.hasMoveLike(m) })
}

// onlyRecoveryAsks reports whether the requests of the recovery take the place of operations in the failure of c.
func (c *finding) onlyRecoveryAsks() bool {
	return len(c.Moves) == len(c.Faults()) && c.failing[0].outcome.RecoveryHasAsked
}

// share returns the part of the rare traits of c that satisfies f, and 1 if it has none.
func (c *finding) share(f func(trait.Shared) bool) float64 {
	if len(c.Traits) == 0 {
		return 1
	}
	return float64(ordered.Count(c.Traits, f)) / float64(len(c.Traits))
}

// isRare reports whether a trait is among the rare ones of c, in whichever phase.
func (c *finding) isRare(t trait.Shared) bool {
	return slices.ContainsFunc(c.Traits, func(own trait.Shared) bool { return own.Kind == t.Kind && own.Name == t.Name })
}

// quotingChecks are those of package nodes whose messages have the user's values, which may look like words.
var quotingChecks = []string{
	wire.SameDecisionCheck, wire.AgreeCheck, wire.DurableCheck, "reads never go back", "the history is linearizable",
	"only proposed values are decided",
}

// sounds reports whether the message of a failing run of nodes can be that of c. If little else is known of c, and all
// of its own runs have the same words, it takes these very words.
func (c *finding) sounds(r *run) bool {
	if c.leaks() { // the places say more than the message, which has only one of them
		return true
	}
	if len(c.failing) == 0 || !c.failing[0].outcome.Facts.StallsLike(r.outcome.Facts) {
		return false
	}
	words := r.words()
	first := c.failing[0].words().Stems()
	if maps.Equal(first, words.Stems()) {
		return true
	}
	isVague := c.hasFewTraits() && c.loss == nil && len(c.waits) == 0
	isStrict := (isVague || r.outcome.Ending == wire.Panic) && !slices.Contains(quotingChecks, r.outcome.Check)
	varies := slices.ContainsFunc(c.failing, func(own *run) bool { return !maps.Equal(own.words().Stems(), first) })
	return (!isStrict || varies) && slices.ContainsFunc(c.failing, func(own *run) bool { return own.words().Like(words) })
}

// laterStalls words a stall as if the nodes had decided something before it, which says nothing about the bug.
var laterStalls = strings.NewReplacer("no node has decided anything", "no node gets beyond slot 0", "has decided nothing,", "stays at slot 0,")

// words returns those of the run's message. All stalls end with the same clause, which is left out.
func (r *run) words() symptom.Words {
	text := r.outcome.Text
	if stalls(r.outcome) {
		text, _, _ = strings.Cut(laterStalls.Replace(text), ", after ")
	}
	return symptom.WordsOf(r.outcome.Key, text)
}

// has reports whether most failing runs have a trait.
func (c *finding) has(t trait.Shared) bool {
	return 2*ordered.Count(c.failing, func(r *run) bool { return r.has(t) }) > len(c.failing)
}
