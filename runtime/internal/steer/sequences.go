package steer

import (
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A sequence is the calls of a run that has reached new code, errors or states, without its faults.
// Each of its steps is a call on one machine, some time after the one before.
type sequence struct {
	*scenario.Scenario
	tries, finds int
}

// sequences are those that runs of operations vary.
type sequences struct {
	all    []*sequence
	stored int // in the corpus
}

const (
	maxSequences      = 256
	maxSequenceCalls  = 40
	maxStoredSequence = 1024

	// longestGap between two calls of a sequence. A longer one has had faults in it.
	longestGap = time.Second

	newSequenceOneIn = 3 // runs of operations varies none
	rivals           = 3 // of which the most promising is varied

	// sequenceState is what the corpus says that a sequence is for.
	sequenceState = "operations"
)

// price is low for a sequence whose variations have been few, or have found something.
func (q *sequence) price() float64 { return float64(q.tries+1) / float64(q.finds+1) }

// pick returns the sequence that a run varies, or nil.
func (s *sequences) pick(r *mutate.RNG) (best *sequence) {
	if len(s.all) == 0 || r.Intn(newSequenceOneIn) == 0 {
		return nil
	}
	for i := 0; i < rivals; i++ {
		if q := s.all[r.Intn(len(s.all))]; best == nil || q.price() < best.price() {
			best = q
		}
	}
	best.tries++
	return best
}

// add keeps a sequence, if need be in place of the least promising.
func (s *sequences) add(calls *scenario.Scenario) {
	q := &sequence{Scenario: calls}
	if len(s.all) < maxSequences {
		s.all = append(s.all, q)
		return
	}
	worst := 0
	for i := range s.all {
		if s.all[i].price() > s.all[worst].price() {
			worst = i
		}
	}
	s.all[worst] = q
}

// isSequence reports whether an entry of the corpus is one.
func isSequence(s *scenario.Scenario) bool {
	for i := range s.Steps {
		if step := &s.Steps[i]; step.Verb != scenario.Do || !step.Relative || len(step.Target.Names) != 1 {
			return false
		}
	}
	return s.Watch && len(s.Steps) > 0
}

// Observe learns from the calls of a run that the engine has made, and from its coverage.
func (s *Search) Observe(played *scenario.Scenario, end *Stop) {
	s.learn(played, end, &caller{})
}

// learn adds the calls of a run that is over to the tally, and keeps them if they have brought
// something new. It reports whether they have. With a goal, only its states count for that.
func (s *Search) learn(played *scenario.Scenario, end *Stop, by *caller) bool {
	s.noteSetUp(end.SetUp)
	newCode := s.cover(end.Edges) && !s.Goal
	news, last := map[int]bool{}, -1
	for i := by.first; i < len(played.Steps); i++ {
		c := callOf(&played.Steps[i])
		if c.Status = end.Calls[i]; c.Status == operation.Running {
			continue
		}
		if s.tally.Add(c, end.Error(i), by.fruitful[i]) && !s.Goal || by.fruitful[i] {
			news[i], last = true, i
		} else if newCode && c.Status == operation.Succeeded {
			last = i
		}
	}
	if last < 0 || end.Failed || s.Blind {
		return last >= 0
	}
	if q := sequenceOf(played, last, end, news); len(q.Steps) > 0 {
		if s.sequences.add(q); s.sequences.stored < maxStoredSequence && by.swarm != nil {
			s.sequences.stored++
			s.finds = append(s.finds, Find{State: sequenceState, Scenario: q})
		}
	}
	return true
}

// cover notes the edges of a run, and reports whether one is new.
func (s *Search) cover(edges []byte) (news bool) {
	if len(s.covered) < len(edges) {
		s.covered = append(s.covered, make([]bool, len(edges)-len(s.covered))...)
	}
	for i, count := range edges {
		if count != 0 && !s.covered[i] {
			s.covered[i], news = true, true
		}
	}
	return news
}

// sequenceOf returns the calls of a run, up to a step, that have succeeded or brought something new. Of
// too many it keeps the first, which make what the others need, and the last.
func sequenceOf(played *scenario.Scenario, last int, end *Stop, news map[int]bool) *scenario.Scenario {
	q := &scenario.Scenario{Machines: played.Machines, Set: played.Set, Watch: true}
	gap := time.Duration(0)
	for i := range played.Steps[:last+1] {
		step := &played.Steps[i]
		if step.Relative {
			gap += step.At
		}
		c := callOf(step)
		if step.Verb != scenario.Do || end.Calls[i] != operation.Succeeded && !news[i] {
			continue
		}
		if c.Machine == "" {
			c.Machine = played.Machines[0]
		}
		if gap > longestGap || !step.Relative {
			gap = longestGap / 8
		}
		q.Steps, gap = append(q.Steps, scenario.Step{At: gap, Relative: true, Action: c.Action()}), 0
	}
	if n := len(q.Steps); n > maxSequenceCalls {
		q.Steps = append(q.Steps[:maxSequenceCalls/2], q.Steps[n-maxSequenceCalls/2:]...)
	}
	for i := range q.Steps {
		q.Steps[i].Seed = scenario.DefaultSeed(i)
	}
	return q
}
