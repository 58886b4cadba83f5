//go:build go1.27

package nodes

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Shrinking leaves the weakest faults that show a bug, so half a fix survives them: a write without a sync survives a
// kill, and one more retry survives one lost message. This file tries stronger neighbors, which undo that. They have
// only faults that a search of the harness could draw, and they prove nothing by passing.

// tryStronger plays stronger neighbors until one fails as expected. They get half of s.Runs for themselves.
func (s *search) tryStronger() error {
	if s.best.isRefused() {
		return nil
	}
	s.tried.Add(s.best.Scenario)
	s.runsLeft = s.Runs / 2
	outages := s.take(s.outages(s.best), s.runsLeft/8)
	single := s.take(ordered.InTurns(s.strengthenings(s.best)...), s.runsLeft*2/3)
	if err := s.playUntil(single, s.isExpected); err != nil {
		return err
	}
	if err := s.playRandom(s.randomStronger); err != nil {
		return err
	}
	if err := s.tryCrowds(); err != nil {
		return err
	}
	// Outages come last because they cost most. The limits of time and memory are meant for shorter runs.
	return s.playUntil(outages, func(o wire.Outcome) bool {
		return o.Ending != wire.Hang && o.Ending != wire.Memory && s.isExpected(o)
	})
}

// playRandom spends the remaining runs on the trials that draw returns, until one fails as expected.
func (s *search) playRandom(draw func() *trial) error {
	for s.runsLeft > 0 && !s.isOver() {
		var batch []*trial
		for range min(batchSize, s.runsLeft) {
			batch = append(batch, draw())
		}
		s.runsLeft -= len(batch)
		if err := s.playUntil(batch, s.isExpected); err != nil {
			return err
		}
	}
	return nil
}

// take applies changes to the best trial, and returns up to so many new neighbors. It counts their runs as spent.
func (s *search) take(changes []change, most int) []*trial {
	queue := plans(s.best, changes)
	batch := s.fill(nil, &queue, most)
	s.runsLeft -= len(batch)
	return batch
}

// playUntil plays trials until one fails, unless the search is over.
func (s *search) playUntil(trials []*trial, fails func(wire.Outcome) bool) error {
	if len(trials) == 0 || s.isOver() {
		return nil
	}
	return s.play(trials, func(t *trial, o wire.Outcome) bool {
		if fails(o) {
			s.failed, s.outcome = t, o
		}
		return s.failed == nil
	})
}

// strengthenings returns a list of changes for each thing that shrinking weakens, the likeliest change first. The
// changes of nodes need the run of t, and are left out if it has none.
func (s *search) strengthenings(t *trial) [][]change {
	lists := [][]change{
		s.powerCuts(t), s.longerFaults(t), moreOperations(t), s.repeatedFaults(t), s.lateDuplicates(t),
		s.cutsBeforeSyncs(t, scenario.Target{Kind: scenario.All}), s.slowerWork(t), s.nodesAway(), otherLies(t),
	}
	if t.played != nil {
		lists = append(lists, s.onAllNodes(t), s.onOneMoreNode(t), s.onAddedNodes(t))
	}
	return slices.DeleteFunc(lists, func(list []change) bool { return len(list) == 0 })
}

// randomStronger combines stronger changes with each other, with the changes of near neighbors, and with other seeds.
func (s *search) randomStronger() *trial {
	t := s.best
	for range 1 + s.random.IntN(3) {
		if lists := s.strengthenings(t); len(lists) > 0 {
			t = t.with(s.oneOf(lists[s.random.IntN(len(lists))]...))
		}
	}
	if s.random.IntN(3) == 0 {
		t = t.with(s.randomChange(t))
	}
	return s.withSomeSeed(t)
}

// limits returns what the harness allows.
func (s *search) limits() wire.NodesLimits { return s.best.played.NodesLimits }

// mostChanged is how many steps get stronger changes of their own. A shrunk scenario has no more.
const mostChanged = 40

// lastSteps returns the indexes of the last steps that a function selects, the latest first.
func (t *trial) lastSteps(selects func(scenario.Step) bool) (indexes []int) {
	for i := len(t.Steps) - 1; i >= 0 && len(indexes) < mostChanged; i-- {
		if selects(t.Steps[i]) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

func isFault(s scenario.Step) bool {
	switch s.Verb {
	case scenario.Wait, scenario.Deliver, scenario.Do, scenario.Release, scenario.Heal, scenario.Resume, scenario.Start:
		return false
	}
	return true
}

// atOnce returns a step that takes the action of s right after the previous step, and records nothing.
func atOnce(s scenario.Step) scenario.Step {
	s.Met = ""
	return scenario.Step{Pos: s.Pos, Relative: true, AtOnce: true, Action: s.Action}
}

// slowerWork returns changes that let syncs and restarts take time, and goroutines give way. A scenario without the
// line "work" keeps its pace, because that line also changes the harness's defaults.
func (s *search) slowerWork(t *trial) (all []change) {
	if t.Work == 0 {
		return nil
	}
	slowest := roundUp(s.limits().Latency)
	all = append(all, change{how: "slower work", apply: func(t *trial) { t.Work = max(t.Work, slowest) }})
	if s.limits().Goroutines {
		for _, percent := range []int{25, 60} {
			all = append(all, change{how: "preemptions", apply: func(t *trial) { t.Preempt = percent }})
		}
	}
	return all
}
