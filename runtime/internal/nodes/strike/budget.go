//go:build go1.27

package strike

import "github.com/ijongo/ijongo/runtime/internal/common/run"

// This file divides the time that the climbs leave among three kinds of run. Each kind finds bugs that the others
// seldom find, and nobody knows which the next bug needs. So each gets a share of the tasks, which follows its yield.

// A kind is a way to make a run outside a climb.
type kind uint8

const (
	randomRun     kind = iota // it has random steps, as without annotations
	strikingRun               // it strikes at the visits of states
	continuingRun             // it goes on from the way to a rare state
	kinds
)

// An account has what the recent runs of a kind have cost and yielded.
type account struct {
	runs, tasks float64
	yield       float64 // each state that a run has visited counts as one divided by the number of runs that have
}

// A budget has an account for each kind of run.
type budget [kinds]account

// note adds a run. Earlier runs of all kinds fade, because yields fall while a search goes on.
func (b *budget) note(k kind, tasks, yield float64) {
	for i, a := range b {
		b[i] = account{a.runs * memory, a.tasks * memory, a.yield * memory}
	}
	b[k] = account{b[k].runs + 1, b[k].tasks + tasks, b[k].yield + yield}
}

// share returns the tasks that a kind gets for each task of random runs. It is bounded on both sides, because rare
// states are only a sign of bugs.
func (b *budget) share(k kind) float64 {
	if k == randomRun {
		return 1
	}
	own, random := b[k], b[randomRun]
	if own.tasks == 0 || random.yield == 0 {
		return steeredShare
	}
	relativeYield := (own.yield / own.tasks) / (random.yield / random.tasks)
	return steeredShare * min(max(relativeYield, leastYield), mostYield)
}

// weight returns how often a kind has to be drawn to get its share. A kind that has had no run counts as cheap.
func (b *budget) weight(k kind) float64 {
	meanTasks := (b[k].tasks + stageOverhead) / (b[k].runs + 1)
	return b.share(k) / meanTasks
}

// hasBudget reports whether the search divides its time by the budget. A search for the states of a goal, or for a
// shorter version of a failure, knows what it needs. So does one whose max has recently improved.
func (s *Search) hasBudget() bool {
	maxHasImproved := s.runs < s.risingUntil
	return s.Watches() && !s.seeksStates() && s.model == nil && !maxHasImproved
}

// chooseKind returns the kind of the next run.
func (s *Search) chooseKind() kind {
	if s.visits == 0 { // there is nothing to strike at, and nothing to draw
		return randomRun
	}
	weights := [kinds]float64{randomRun: s.budget.weight(randomRun), strikingRun: s.budget.weight(strikingRun)}
	if s.hasWays() {
		weights[continuingRun] = s.budget.weight(continuingRun)
	}
	return kind(s.weightedIndex(weights[:]))
}

// runOfKind draws and plays a run, and charges it to its kind.
func (s *Search) runOfKind(k kind) (*run.Failure, error) {
	strikes := [kinds]float64{randomRun: 0, strikingRun: 1, continuingRun: strikingShare}[k]
	s.run = current{mixture: s.drawMixture(strikes)}
	defer func() { s.budget.note(k, float64(s.world.Tally.Tasks+stageOverhead), s.run.yield) }()
	return s.playFrom(k == continuingRun)
}
