//go:build go1.27

package nodes

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/neighbor"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A plan is a neighbor that has not been made yet.
type plan struct {
	from *trial
	change
}

// A search tries the neighbors of a scenario that has not failed as written.
type search struct {
	Search
	player  rules.Player
	verdict *rules.Verdict // on the scenario as written; the search only counts its runs there

	wasted map[scenario.Pos]bool // the steps of verdict.Wasted, by the position that a neighbor keeps

	// What the neighbors have shown:
	failed      *trial       // the neighbor that fails as expected, or nil
	remark      string       // if set, why the scenario passes although no seed has taken its steps as written
	outcome     wire.Outcome // of that neighbor, or of the run that remark is about
	unexplained *wire.Idle   // if no fix explains the loss of a step in the scenario, that loss

	random   *rand.Rand
	runsLeft int
	hung     bool // a run has hung, which ends the search

	written       *trial // the scenario without changes
	best          *trial // the trial that is closest to having all effects, from which the search goes on
	sendsKnownFor *trial // the latest trial for which findSends was called

	repairs []plan       // the queue of neighbors that may restore a lost effect
	near    []plan       // the queue of the other systematic neighbors
	tried   neighbor.Set // the neighbors so far

	// These fields combine the results of all runs.
	namesInUse map[string]bool // the kinds of message and the files that nodes have used
	evaluated  map[string]bool // has each awaited state whose annotation has run; true if the state was visited
}

// Neighbors are played in batches, so that they can run in parallel. A batch is filled with repairs up to the first
// size, with the nearest neighbors up to the second, and with random neighbors up to the third.
const (
	upToRepairs = 6
	upToNear    = 9
	batchSize   = 12
)

func (s *search) run() error {
	if !s.isTaken() {
		s.runsLeft += max(s.Runs-controlRuns-1, 0) // conclude needs the control runs, and one run for IsRemoved
	}
	s.wasted = map[scenario.Pos]bool{}
	for _, idle := range s.verdict.Wasted {
		s.wasted[s.Scenario.Steps[idle.Step].Pos] = true
	}
	s.written = &trial{Scenario: s.Scenario.WithRelativeCues()}
	s.learn(s.written, s.verdict.Outcome.Played)
	s.adopt(s.written)

	if err := s.tryNear(); err != nil || s.isOver() {
		return err
	}
	if err := s.conclude(); err != nil {
		return err
	}
	return s.tryStronger()
}

// isTaken reports whether all steps have had their effects with at least one seed.
func (s *search) isTaken() bool { return s.verdict.Result == rules.Fixed }

// isExpected reports whether a run has the scenario's failure. The search does not report other failures.
func (s *search) isExpected(o wire.Outcome) bool { return rules.FailsCheck(s.Scenario, o) }

// isOver reports whether a neighbor has failed as expected, or has hung.
func (s *search) isOver() bool { return s.failed != nil || s.hung }

// tryNear plays the neighbors that have the scenario's own faults, until the search is over or has no runs left.
func (s *search) tryNear() error {
	for !s.isOver() {
		if s.sendsKnownFor != s.best {
			if err := s.findSends(); err != nil {
				return err
			}
			continue
		}
		batch := s.nextBatch()
		if len(batch) == 0 {
			break
		}
		if err := s.try(batch); err != nil {
			return err
		}
	}
	return nil
}

// adopt makes t the best trial, and puts its neighbors at the front of the queues.
func (s *search) adopt(t *trial) {
	s.best = t
	if t.isRefused() {
		s.repairs = plans(t, s.otherStates(t))
		return
	}
	t.longest = s.longestFault()
	s.repairs = append(plans(t, s.repairsOf(t)), s.repairs...)
	s.near = append(plans(t, s.nearest(t)), s.near...)
}

// findSends plays the best trial without its faults, to learn when the nodes send messages. It queues repairs that move
// the steps to these times. That helps if, for example, a message that was sent at once now waits for a timer.
func (s *search) findSends() error {
	t := s.best
	s.sendsKnownFor = t
	if s.runsLeft == 0 || t.isRefused() {
		return nil
	}
	s.runsLeft--
	return s.play([]*trial{t.withoutFaults()}, func(_ *trial, o wire.Outcome) bool {
		if o.Played != nil {
			s.repairs = append(s.repairs, plans(t, delaysUntilSends(o.Played))...)
		}
		return true
	})
}

func plans(from *trial, changes []change) (all []plan) {
	for _, c := range changes {
		all = append(all, plan{from, c})
	}
	return all
}

func (s *search) nextBatch() []*trial {
	batch := s.fill(nil, &s.repairs, upToRepairs)
	batch = s.fill(batch, &s.near, upToNear)
	for len(batch) < min(batchSize, s.runsLeft) && !s.best.isRefused() {
		batch = append(batch, s.randomNeighbor())
	}
	s.runsLeft -= len(batch)
	return batch
}

// fill moves new neighbors from a queue to a batch, until the batch has the given size.
func (s *search) fill(batch []*trial, queue *[]plan, size int) []*trial {
	for len(*queue) > 0 && len(batch) < min(size, s.runsLeft) {
		next := (*queue)[0]
		*queue = (*queue)[1:]
		t := next.from.with(next.change)
		if s.tried.Add(t.Scenario) {
			batch = append(batch, t)
		}
	}
	return batch
}

// randomNeighbor returns a neighbor with one or two random changes.
func (s *search) randomNeighbor() *trial {
	t := s.best
	// The changes in the best trial may be wrong, so sometimes start from the scenario as written.
	if !s.written.isRefused() && s.random.IntN(4) == 0 {
		t = s.written
	}
	for range 1 + s.random.IntN(2) {
		t = t.with(s.randomChange(t))
	}
	return s.withSomeSeed(t)
}

// withSomeSeed changes the seed of a neighbor half of the time, and whenever the neighbor has been tried before.
func (s *search) withSomeSeed(t *trial) *trial {
	if keepsSeed := s.random.IntN(2) != 0; keepsSeed && s.tried.Add(t.Scenario) {
		return t
	}
	return t.with(s.otherSeed())
}

// try plays a batch until a neighbor fails as expected. It adopts the best trial that has passed.
func (s *search) try(batch []*trial) error {
	best := s.best
	err := s.play(batch, func(t *trial, o wire.Outcome) bool {
		if s.isExpected(o) {
			s.failed, s.outcome = t, o
			return false
		}
		// The pass of a speculative trial proves nothing, so it must not replace a trial that could prove something.
		bestProvesNothing := best.speculative || best.isRefused()
		mayReplace := !t.speculative || bestProvesNothing
		if o.Ending == wire.OK && mayReplace && s.distance(t) < s.distance(best) {
			best = t
		}
		return true
	})
	if best != s.best {
		s.adopt(best)
	}
	return err
}

// play runs the trials, and calls yield with each outcome until yield returns false or a run hangs.
func (s *search) play(batch []*trial, yield func(*trial, wire.Outcome) bool) error {
	return neighbor.Play(s.player, batch, func(t *trial, o wire.Outcome) bool {
		s.verdict.Count(o)
		s.verdict.NeighborRuns++
		if o.Played != nil {
			s.learn(t, o.Played)
		}
		s.hung = o.Ending == wire.Hang
		return yield(t, o)
	})
}

// learn stores the result of a trial's run, and adds it to the combined results.
func (s *search) learn(t *trial, p *wire.Played) {
	t.played = p
	isLoose, hasFailed := s.Scenario.IsLoose(), recordsFailure(s.Scenario)
	for _, idle := range p.Idle {
		// If the scenario records nothing, every step has to have an effect, unless it only ends a fault.
		mustAct := !idle.Repair && !hasFailed
		if idle.Lost && !isLoose || t.missedTrigger(idle.Step) || mustAct || s.isWasted(t, idle) {
			t.losses = append(t.losses, idle)
		}
	}
	t.losses = append(t.losses, ordered.Filter(p.Doubtful, func(idle wire.Idle) bool { return s.isWasted(t, idle) })...)
	slices.SortStableFunc(t.losses, func(a, b wire.Idle) int { return a.Step - b.Step })
	for _, name := range p.Saw {
		s.namesInUse[name] = true
	}
	for state, hasCome := range p.Evaluated {
		s.evaluated[state] = s.evaluated[state] || hasCome
	}
}

// isWasted reports whether the step of a trial stands for one that has not worked with any seed of the scenario.
func (s *search) isWasted(t *trial, idle wire.Idle) bool {
	return !idle.Repair && s.wasted[t.Steps[idle.Step].Pos]
}

// timeouts returns a multiple of the protocol's timeout.
func (s *search) timeouts(n float64) time.Duration { return scaled(s.best.played.NodesTimeout, n) }
