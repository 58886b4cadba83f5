package cause

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file has the rules for failures of nodes; see the package's documentation.

var position = regexp.MustCompile(`\[\d+\]`)

// nodeMove returns the move of a step of nodes, and reports whether it has one. A lost, a late and a reordered
// message, a pause and a drift all keep a node from hearing of others in time, and so stand for each other.
// Lies about one field count as one move, and silence is like a loss. So do the delays in one function.
func nodeMove(s scenario.Step) (m Move, ok bool) {
	if s.Lie.Field != "" {
		return Move{Verb: scenario.Change, Operation: position.ReplaceAllString(s.Lie.Subject(), "[]")}, true
	}
	switch s.Verb {
	case scenario.Wait, scenario.Deliver, scenario.Release, scenario.Heal, scenario.Resume, scenario.Start:
		return m, false
	case scenario.Do, scenario.Stall, scenario.Fail:
		return Move{Verb: s.Verb, Operation: s.Name}, true
	case scenario.Kill, scenario.PowerCut:
		return Move{Verb: scenario.Kill}, true
	case scenario.Delay:
		return delayAt(s.When), true
	case scenario.Duplicate, scenario.SlowDisk, scenario.FailDisk, scenario.Reset,
		scenario.Replay, scenario.Forward, scenario.Impersonate:
		return Move{Verb: s.Verb}, true
	}
	return Move{Verb: scenario.Partition, Operation: "or other delay of messages"}, true
}

func (m Move) isOf(s scenario.Step) bool {
	isAnyDelay := m.Verb == scenario.Delay && m.Operation == ""
	if m.Verb == scenario.PowerCut || isAnyDelay {
		return s.Verb == m.Verb
	}
	own, ok := nodeMove(s)
	return ok && own.Verb == m.Verb && own.Operation == m.Operation
}

// ofNodes is [Of] and [Cause.Detail] for nodes. A move is needed if no failing run of the sample lacks it.
func ofNodes(l *lab.Lab, s *scenario.Scenario, key string) (*Cause, error) {
	l.Doing = "comparing failing and passing runs"
	sample := SampleNodes(l, s)
	c := &Cause{Key: key, Scenario: s, Study: new(Study), same: l.Same, failing: sample.failing, passing: sample.Passing, edges: map[trait.Trait]bool{}}
	c.Rate = lab.Rate{Hits: s.Fails, Runs: s.Seeds}
	if len(c.failing) == 0 {
		return c, l.Err()
	}

	// The phases of steps mean nothing in another scenario.
	var failing []trait.Run
	for _, r := range c.failing {
		r.Run = trait.OfDeeds(r.outcome.Played, phasesOf(r.outcome))
		failing = append(failing, r.Run)
	}
	c.Traits = slices.DeleteFunc(trait.ContrastNodes(failing, c.passing), func(t trait.Shared) bool { return !t.IsRare() })
	for _, r := range slices.Concat(failing, c.passing) {
		c.allowEdges(r)
	}

	for _, step := range s.Steps {
		m, ok := nodeMove(step)
		lacks := func(r *run) bool { return !slices.ContainsFunc(r.scenario.Steps, m.isOf) }
		isListed := slices.ContainsFunc(c.Moves, func(other Move) bool { return other.isOf(step) })
		if ok && !isListed && !slices.ContainsFunc(c.failing, lacks) && !l.Same(l.One(lab.Variant{Scenario: edit.Without(s, m.stepsOf(s)...)})) {
			c.Moves = append(c.Moves, m)
		}
	}
	c.findPlaces(l)
	c.NoFault = len(c.faults()) == 0
	return c, l.Err()
}

// stepsOf returns the steps of a scenario that have the kind of m.
func (m Move) stepsOf(s *scenario.Scenario) []int {
	return slices.DeleteFunc(edit.Acting(s), func(i int) bool { return !m.isOf(s.Steps[i]) })
}

func phasesOf(o wire.Outcome) trait.Phases {
	return trait.Phases{FirstStep: -1, LastStep: -1, Stalls: stalls(o)}
}

// namesItsPlace reports whether the key has the code at fault, as that of a panic, a deadlock or a hang does.
func (c *Cause) namesItsPlace() bool {
	return slices.ContainsFunc([]string{string(wire.Panic) + " ", wire.NodeDeadlockCheck, wire.NodeHangCheck}, func(begin string) bool {
		return strings.HasPrefix(c.Key, begin)
	})
}

// share returns the part of the rare traits of c that satisfies f, and 1 if it has none.
func (c *Cause) share(f func(trait.Shared) bool) float64 {
	if len(c.Traits) == 0 {
		return 1
	}
	return float64(count(c.Traits, f)) / float64(len(c.Traits))
}

// isRare reports whether a trait is among the rare ones of c, in whichever phase.
func (c *Cause) isRare(t trait.Shared) bool {
	return slices.ContainsFunc(c.Traits, func(own trait.Shared) bool { return own.Kind == t.Kind && own.Name == t.Name })
}

// faults returns the moves of c without its operations.
func (c *Cause) faults() []Move {
	return slices.DeleteFunc(slices.Clone(c.Moves), func(m Move) bool { return m.Verb == scenario.Do })
}

func (c *Cause) hasMove(v scenario.Verb) bool {
	return slices.ContainsFunc(c.Moves, func(m Move) bool { return m.Verb == v })
}

// telling returns the moves that tell c from other causes.
func (c *Cause) telling() []Move {
	if c.namesItsPlace() { // many operations lead to the same code
		return c.faults()
	}
	return c.Moves
}

// hasBranches reports whether the failing runs of c take some rare edge.
func (c *Cause) hasBranches() bool {
	return slices.ContainsFunc(c.Traits, func(t trait.Shared) bool { return t.Kind == trait.Site })
}

// hasFewTraits reports whether c has so few rare traits that another bug may well have them all.
func (c *Cause) hasFewTraits() bool { return len(c.Traits) < 8 }

// quotingChecks are those of package nodes whose messages have the user's values, which may look like words.
var quotingChecks = []string{
	"all nodes decide the same", wire.AgreeCheck, "no decision is lost", "reads never go back", "the history is linearizable",
	"only proposed values are decided",
}

// sounds reports whether the message of a failing run of nodes can be that of c. If little else is known of c, and all of
// its own runs have the same words, it takes these very words.
func (c *Cause) sounds(r *run) bool {
	if len(c.failing) == 0 || !c.failing[0].outcome.Facts.StallsLike(r.outcome.Facts) {
		return false
	}
	words := r.words()
	first := c.failing[0].words().Stems()
	if maps.Equal(first, words.Stems()) {
		return true
	}
	isStrict := (c.hasFewTraits() || r.outcome.Fault == wire.Panic) && !slices.Contains(quotingChecks, r.outcome.Oracle)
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

// mostTraits is the part of a cause's rare traits that a run has to exceed to have that cause.
const mostTraits = 0.75

// sameInNodes is [Same] for nodes.
func sameInNodes(a, b *Cause) bool {
	if len(b.failing) == 0 || !a.sounds(b.failing[0]) {
		return false
	}
	needSame := func(which func(Move) bool) bool { return a.needsLike(b, which) && b.needsLike(a, which) }
	if !needSame(Move.hasPlace) {
		return false
	}
	overlap := 0.0 // the part of the fewer rare traits that is rare in both
	if len(a.Traits) > 0 && len(b.Traits) > 0 {
		overlap = max(a.share(b.isRare), b.share(a.isRare))
	}
	if a.namesItsPlace() {
		return overlap > 0 || needSame(func(m Move) bool { return m.Verb != scenario.Do })
	}
	least := 0.5
	if a.usual != nil { // a person has accepted a
		least = mostTraits
	}
	if a.share(b.has) <= least || b.share(a.has) <= least {
		return false
	}
	shareBranches := a.hasBranches() && b.hasBranches() && overlap > 0.5
	isAskedByRecovery := a.onlyRecoveryAsks() || b.onlyRecoveryAsks()
	return shareBranches || needSame(func(m Move) bool { return m.Verb != scenario.Do || !isAskedByRecovery })
}

// needsLike reports whether c needs some of the moves of another cause, at the same places.
func (c *Cause) needsLike(other *Cause, which func(Move) bool) bool {
	return !slices.ContainsFunc(other.Moves, func(m Move) bool { return which(m) && !slices.ContainsFunc(c.Moves, m.isLike) })
}

// onlyRecoveryAsks reports whether the requests of the recovery take the place of operations in the failure of c.
func (c *Cause) onlyRecoveryAsks() bool {
	return len(c.Moves) == len(c.faults()) && c.failing[0].outcome.RecoveryHasAsked
}
