package steer

import (
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A sequence is the calls of a run that has reached new code, errors or states, without its faults.
type sequence struct {
	set          scenario.Choices
	calls        []playedCall
	tries, finds int
}

// sequences are those that runs of operations vary.
type sequences struct {
	all    []*sequence // the latest last
	stored int         // in the corpus
}

const (
	maxSequences      = 256
	maxSequenceCalls  = 40
	maxStoredSequence = 1024
	maxMakers         = 8 // of earlier rounds, in a sequence

	newSequenceOneIn = 3 // rounds varies none
	latestSequences  = 4 // get half of the variations: they have come furthest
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
	from := s.all
	if n := len(from); n > latestSequences && r.Intn(2) == 0 {
		from = from[n-latestSequences:]
	}
	for i := 0; i < rivals; i++ {
		if q := from[r.Intn(len(from))]; best == nil || q.price() < best.price() {
			best = q
		}
	}
	best.tries++
	return best
}

// add keeps a sequence, if need be in place of the least promising.
func (s *sequences) add(q *sequence) {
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
	s.all = append(append(s.all[:worst], s.all[worst+1:]...), q)
}

// adopt adds a sequence from the corpus. Which of its calls matter is not known, so all do.
func (s *sequences) adopt(stored *scenario.Scenario) {
	q := &sequence{set: stored.Set}
	for i := range stored.Steps {
		q.calls = append(q.calls, playedCall{Call: callOf(&stored.Steps[i]), callNote: callNote{fruitful: true}})
	}
	s.add(q)
}

// scenario returns a sequence as the corpus has it. Its times are drawn whenever it is repeated.
func (q *sequence) scenario() *scenario.Scenario {
	const gap = 100 * time.Millisecond
	s := &scenario.Scenario{Set: q.set, Watch: true}
	for i, c := range q.calls {
		s.Steps = append(s.Steps, scenario.Step{At: gap, Relative: true, Action: c.Action(), Seed: scenario.DefaultSeed(i)})
	}
	return s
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
	s.learn(played, end, &caller{rounds: make([]round, 1), notes: new([scenario.MaxSteps]callNote)})
}

// learn adds the calls of a run that is over to the tally, and keeps those of each round that has
// brought something new. It reports whether one has. With a goal, only its states count for that.
func (s *Search) learn(played *scenario.Scenario, end *Stop, by *caller) (found bool) {
	s.noteSetUp(end.SetUp)
	newCode := s.cover(end.Edges) && !s.Goal
	var calls []playedCall
	var history []operation.Call
	step := 0
	for n, round := range by.rounds {
		until, last := len(played.Steps), -1
		if n+1 < len(by.rounds) {
			until = by.rounds[n+1].first
		}
		for ; step < until; step++ {
			c, ok := playedCallAt(played, step, end, by)
			if !ok {
				continue
			}
			if history = append(history, c.Call); step >= round.first {
				c.fruitful = s.tally.Add(history, s.Operations, c.fruitful) && !s.Goal || c.fruitful
				if c.fruitful || newCode && c.Status == operation.Succeeded && until == len(played.Steps) {
					last = len(calls)
				}
			}
			c.fruitful = c.fruitful || c.inherited && c.Status == operation.Succeeded
			calls = append(calls, c)
		}
		if last >= 0 && round.varies != nil {
			round.varies.finds++
		}
		if last >= 0 && !(end.Failed && until == len(played.Steps)) && !s.Blind {
			s.keep(&sequence{set: played.Set, calls: s.trim(calls[:last+1])}, by.swarm != nil)
		}
		found, calls = found || last >= 0, s.makers(calls)
	}
	return found
}

// playedCallAt returns the call of a step, and reports whether it has one that has returned.
func playedCallAt(played *scenario.Scenario, step int, end *Stop, by *caller) (playedCall, bool) {
	c := playedCall{callOf(&played.Steps[step]), by.notes[step]}
	if c.Status = end.Calls[step]; c.Status == operation.Running {
		return c, false
	}
	if c.Machine == "" { // it was that of a trigger
		c.Machine = played.Machines[0]
	}
	c.Took, c.Error = end.Result(step)
	return c, true
}

// makers returns the first distinct calls that have made a resource. Later rounds may depend on them.
func (s *Search) makers(calls []playedCall) (makers []playedCall) {
	seen := map[string]bool{}
	for _, c := range calls {
		if key := c.Name + " " + c.Args.String(); c.Status == operation.Succeeded && len(s.makes(c.Name)) > 0 && !seen[key] && len(makers) < maxMakers {
			makers, seen[key] = append(makers, playedCall{Call: c.Call}), true
		}
	}
	return makers
}

// keep adds a sequence to those that runs vary, and perhaps to the corpus.
func (s *Search) keep(q *sequence, store bool) {
	s.sequences.add(q)
	s.sites.register(q)
	if store && s.sequences.stored < maxStoredSequence {
		s.sequences.stored++
		s.finds = append(s.finds, Find{State: sequenceState, Scenario: q.scenario()})
	}
}

// A playedCall is one of a run that is over.
type playedCall struct {
	operation.Call
	callNote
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

// trim returns the calls that a sequence keeps. To find out which are needed would take many runs. So it
// keeps the last, those that have brought something new, those that first made a resource, and half of
// the others that have succeeded. What is not needed is gone after some generations.
func (s *Search) trim(calls []playedCall) (kept []playedCall) {
	made, spare := map[string]bool{}, maxSequenceCalls
	needed := make([]bool, len(calls))
	for i, c := range calls {
		needed[i] = c.fruitful || i == len(calls)-1
		for _, resource := range s.makes(c.Name) {
			if c.Status == operation.Succeeded && !made[resource] {
				made[resource], needed[i] = true, true
			}
		}
		if needed[i] {
			spare--
		}
	}
	for i, c := range calls {
		switch {
		case !needed[i] && (c.Status != operation.Succeeded || spare <= 0 || s.RNG.Intn(2) == 0):
			continue
		case !needed[i]:
			spare--
		case spare < 0 && i < len(calls)-1 && len(s.makes(c.Name)) == 0 && s.RNG.Intn(2) == 0:
			spare++
			continue
		}
		kept = append(kept, c)
	}
	return kept
}

// makes returns the resources of an operation.
func (s *Search) makes(name string) []string {
	if o := operation.Named(s.Operations, name); o != nil {
		return o.Makes
	}
	return nil
}
