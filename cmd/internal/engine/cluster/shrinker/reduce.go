package shrinker

import (
	"math"
	"math/bits"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A reducer finds the steps of a long failing run that the failure needs, from the last to the first.
//
// Any change makes the rest of a run different, and a lucky race is then lost. So an attempt keeps a prefix of
// the run as it was, which costs nothing with snapshots, and continues with the steps that are known to be
// needed. Bisection finds the shortest prefix with which an attempt fails. The last step of that prefix is
// needed too, and is tried on a new cluster, at the states at which it happened.
//
// An attempt that passes proves little, so the bisection is Bayesian: each length of the prefix has a
// weight, which such an attempt only lowers.
type reducer struct {
	*shrinker
	origin witness    // the failing run
	log    *visit.Log // the visits of that run

	end         int             // how many of the run's first steps are still in question
	needed      []scenario.Step // the steps that are known to be needed after those
	endsEarly   bool            // the failure comes before the last needed step, so probes end there
	probeChance float64         // the chance that a attempt fails if it has all needed steps
	probes      int
}

const (
	mostProbes   = 200 // the most probes of one reducer
	mostReducers = 3   // the most reducers in a row; each starts from the result of the one before
	fewSteps     = 6   // a scenario this short is not worth another reducer
	fewPrefix    = 2   // in such a scenario, a prefix this short is not worth a bisection
	calibrations = 2   // runs that measure the chance of a attempt
	sure         = 0.7 // the share of the weights at which a bisection ends

	direct = 50 * time.Millisecond // a failure within this time is the direct result of an event
	tail   = 2 * time.Second       // enough load after the last step for most failures
)

// reduce removes most steps of a long scenario. A short scenario that was written or shrunk before is left to
// the later passes, because it may have steps that only make its failure likelier.
func (k *shrinker) reduce() {
	k.Lab.Doing = "shortening the end and the outages"
	if r := k.newReducer(); r.end+1 < len(k.Best.Steps) && !k.Best.missed { // the failure comes before some steps
		c := k.Best.Clone()
		c.Steps, c.Until = append(c.Steps[:r.end], r.needed...), 0
		if k.tryOnce(c) {
			k.log = r.log // it is the same run
		}
	}
	k.shortenOutages(k.tryOnce)
	k.dropJitter()
	k.relyOnJitter()
	if k.isShort() && !rules.Drawn(k.Best.Scenario) {
		return
	}
	k.newReducer().thin()
	for range mostReducers {
		before := len(k.Best.Steps)
		k.newReducer().walkBack()
		if k.isShort() || len(k.Best.Steps) >= before {
			return
		}
	}
}

// isShort reports whether the best scenario has at most fewSteps steps, beside a wait at each end.
func (k *shrinker) isShort() bool { return len(k.Best.Steps) <= fewSteps+2 }

func (k *shrinker) newReducer() *reducer {
	r := &reducer{shrinker: k, origin: k.Best, log: k.visits(), end: k.Best.reached()}
	r.endsEarly = r.end < len(r.origin.Steps) && !r.origin.missed || r.lag() < time.Second // the final checks come later
	r.needed = []scenario.Step{waitStep(r.loadEnd() - r.origin.before(r.end))}
	return r
}

func (r *reducer) walkBack() {
	r.Lab.Doing = "finding the last step that matters"
	for head := r.last(); ; {
		if head < 0 || r.probes >= mostProbes || r.Lab.Err() != nil {
			return
		}
		if len(r.Best.Steps) <= fewSteps && !slices.ContainsFunc(r.Best.Steps, scenario.Step.IsWindow) && r.end <= fewPrefix {
			return
		}
		r.nameLossOf(head)
		r.Lab.Doing = "finding the earlier steps that a " + r.origin.Steps[head].Verb.String() + " step needs"
		ways := r.ways(head, postponed(r.needed, r.origin.span(head+1, r.end)))
		r.end, r.needed = head, ways[0].after(head)
		r.calibrate(head)
		head = r.bisect(ways) - 1
	}
}

// nameLossOf takes the luck out of a needed power cut, because all later probes have that step.
func (r *reducer) nameLossOf(head int) {
	if losesByLuck(r.origin.Steps[head]) && !r.log.Astray && sharedCues(r.Best.Scenario, r.origin.Scenario) > head &&
		losesByLuck(r.Best.Steps[head]) && r.nameLoss(r.log, head) {
		r.origin.Scenario = r.origin.changed(head, func(s *scenario.Step) { s.Action = r.Best.Steps[head].Action })
	}
}

// last returns the last step that the failure needs, or -1 for none.
func (r *reducer) last() int {
	switch hits := r.calibrate(max(r.end-1, 0)); {
	case hits == calibrations:
		r.probeChance = 0.9 // what follows the step at which the damage is done seldom matters
	case hits == 0 && r.isRace():
		r.Lab.Doing = "delaying the states before the failure"
		for _, w := range r.delayWays() {
			r.runProbes(attempt{0, w}, attempt{0, w})
			if w.hits > 0 {
				return -1
			}
		}
	}
	return r.bisect(r.endings()) - 1
}

// isRace reports whether the failure has come in the midst of ordinary work: not at the final checks,
// and not as the direct result of a step or a restart.
func (r *reducer) isRace() bool {
	return r.endsEarly && r.lag() > direct && !r.origin.failsAtRestart()
}

// lag returns the time from the last step that has acted to the failure.
func (r *reducer) lag() time.Duration { return r.origin.length - r.origin.before(r.origin.reached()) }

// loadEnd returns until when the clients have to work.
func (r *reducer) loadEnd() time.Duration {
	if r.endsEarly {
		return r.origin.length + min(r.lag(), tail) + edit.Settle
	}
	return min(max(r.origin.Until, r.origin.before(r.origin.reached())), r.origin.length)
}

// A way is one manner of continuing a prefix with the needed steps.
type way struct {
	after       func(n int) []scenario.Step // returns the steps that follow a prefix of n steps, or nil if none can
	hits, tries int                         // the failing probes and all probes; an unpromising way starts with one try
}

// promise scores a way for a prefix of n steps. The score is higher if the way has made probes fail, and
// lower if it has often passed or takes much simulated time.
func (w *way) promise(n int) float64 {
	steps, length := w.after(n), tail
	if steps == nil {
		return 0
	}
	for _, s := range steps {
		if s.Relative {
			length += s.At
		}
	}
	return (0.4 + 3*float64(w.hits)) / float64(1+w.tries) / length.Seconds()
}

// An attempt is the first n steps of the run, continued in some way.
type attempt struct {
	n   int
	way *way
}

// bisect returns the length of the shortest prefix that fails when it is continued in one of some ways.
func (r *reducer) bisect(ways []*way) int {
	weights := r.weights()
	var wave []attempt
	best := slices.MaxFunc(ways, ordered.By(func(a *way) float64 { return a.promise(0) }))
	for _, w := range ways { // each way is first tried on a new cluster, unless it takes much longer
		if w.tries == 0 && 2*w.promise(0) >= best.promise(0) {
			wave = append(wave, attempt{0, w})
		}
	}
	for most := min(r.probes+len(ways)+4*bits.Len(uint(r.end)), mostProbes); ; {
		for some := range slices.Chunk(wave, max(r.lanes(), 2)) {
			end := r.end
			for _, p := range r.runProbes(some...) {
				for n := range p.n + 1 {
					weights[n] *= 1 - r.power(p.way)
				}
			}
			if r.end < end {
				break
			}
		}
		weights = ordered.Head(weights, r.end+1)
		for len(weights) > 1 && weights[len(weights)-1] == 0 {
			weights = weights[:len(weights)-1]
		}
		top := len(weights) - 1
		if weights[top] >= sure*sum(weights) || r.probes >= most || r.Lab.Err() != nil {
			return top
		}
		wave = r.plan(weights, ways)
	}
}

// power returns the chance that an attempt fails if its prefix is long enough.
func (r *reducer) power(w *way) float64 {
	if w.hits == 0 {
		return r.probeChance / 2
	}
	return r.probeChance
}

// plan returns the next probes. They divide the weights evenly.
func (r *reducer) plan(weights []float64, ways []*way) (wave []attempt) {
	total, below, n := sum(weights), weights[0], 0
	for lane := range r.lanes() {
		for next := n + 1; next < len(weights)-1 && below < total*float64(lane+1)/float64(r.lanes()+1); next++ {
			below += weights[next]
			if weights[next] > 0 {
				n = next
			}
		}
		best := ways[0]
		for _, w := range ways {
			if w.promise(n) > best.promise(n) {
				best = w
			}
		}
		best.tries++
		wave = append(wave, attempt{n, best})
	}
	return wave
}

func sum(values []float64) (total float64) {
	for _, v := range values {
		total += v
	}
	return total
}

// weights returns, for each length of the prefix, a weight for the belief that it is the shortest one that
// fails. A step is a likelier cause if it is recent, if its fault lasts until the needed steps, or if it is
// the first call of its operation.
func (r *reducer) weights() []float64 {
	weights, distance := make([]float64, r.end+1), 0.0
	for i, s := range slices.Backward(r.origin.Steps[:r.end]) {
		if !r.log.DidSomething(i, s) {
			continue
		}
		distance++
		weight := 1 / math.Sqrt(distance)
		switch {
		case s.IsRequest() && !slices.ContainsFunc(r.origin.Steps[:i], func(o scenario.Step) bool { return o.IsRequest() && o.Name == s.Name }):
			weight = 1
		case s.IsRequest():
			weight /= 2
		case r.origin.over(i) >= r.origin.before(r.end):
			weight = 3
		}
		weights[i+1] = weight
		if slices.Contains(r.origin.failed, i) {
			weights[i+1] /= 4
		}
	}
	weights[0] = max(sum(weights), 1)
	return weights
}

// runProbes runs a wave of probes and returns those that pass. The shortest one that fails becomes the best scenario.
func (r *reducer) runProbes(wave ...attempt) (passed []attempt) {
	var made []attempt
	var rests [][]scenario.Step
	var candidates []lab.Variant
	for _, p := range wave {
		r.probes++
		rest := p.way.after(p.n)
		if rest == nil {
			continue
		}
		c := r.joined(p.n, rest)
		if !c.IsValid() { // it has lost the trigger that gives "it" a meaning
			passed = append(passed, p)
			continue
		}
		made, rests = append(made, p), append(rests, rest)
		candidates = append(candidates, r.variant(c, max(p.n, 1)))
	}
	var shortest *witness
	for i, w := range r.play(candidates...) {
		p := made[i]
		if w == nil {
			passed = append(passed, p)
			continue
		}
		p.way.hits++
		if shortest == nil || p.n < r.end {
			shortest, r.end, r.needed = w, p.n, untilFailure(*w, rests[i])
			r.Accept(w, r.ifNoLonger)
		}
	}
	return passed
}

// ifNoLonger returns a failing attempt, or nil if it has more steps than the best scenario.
func (r *reducer) ifNoLonger(w *witness) *witness {
	if len(w.Steps) > len(r.Best.Steps) {
		return nil
	}
	return w
}

// untilFailure returns the last steps of a failing attempt, without those that the run has not reached. They would
// only make each attempt that passes longer.
func untilFailure(w witness, rest []scenario.Step) []scenario.Step {
	left := len(w.Steps) - w.reached()
	if w.missed || left < 2 || left > len(rest) {
		return rest
	}
	lag := w.length - w.before(w.reached())
	return append(slices.Clone(rest[:len(rest)-left]), waitStep(lag+min(lag, tail)+edit.Settle))
}

// variant returns the run of an attempt that shares some steps with others.
func (r *reducer) variant(c *scenario.Scenario, shared int) lab.Variant {
	return lab.Variant{Scenario: c, Shortcut: &wire.Shortcut{Shared: shared, Cut: r.endsEarly}}
}

// joined returns the first n steps of the run, followed by rest. On every second call the steps of rest get
// new seeds.
func (r *reducer) joined(n int, rest []scenario.Step) *scenario.Scenario {
	c := r.origin.Clone()
	c.Steps, c.Until = c.Steps[:n], 0
	if lead := r.since(n); n == 0 && lead > 0 {
		c.Steps = append(c.Steps, scenario.Step{At: lead, Seed: r.origin.Steps[0].Seed})
	}
	first := len(c.Steps)
	c.Steps = append(c.Steps, rest...)
	r.salt++
	if r.salt%2 == 0 {
		return edit.Reseeded(c, first, 1000*r.salt)
	}
	return c
}

// since returns when the steps after a prefix of n steps begin to wait. For an empty prefix that is the time
// of the run's first step, because the snapshot there saves starting the machines.
func (r *reducer) since(n int) time.Duration {
	if n == 0 && r.origin.reached() > 0 && !edit.Triggered(r.origin.Steps[0]) {
		return r.origin.Steps[0].At
	}
	return r.origin.before(n)
}

// calibrate measures how much the failure depends on luck, with other seeds from some step on. It
// returns how many runs have failed.
func (r *reducer) calibrate(from int) (hits int) {
	var wave []lab.Variant
	for range calibrations {
		c := r.joined(r.end, r.needed)
		wave = append(wave, r.variant(edit.Reseeded(c, from, 1000*r.salt), from+1))
	}
	hits = len(slices.DeleteFunc(r.play(wave...), func(w *witness) bool { return w == nil }))
	r.probeChance = float64(1+hits) / (2 + calibrations)
	return hits
}
