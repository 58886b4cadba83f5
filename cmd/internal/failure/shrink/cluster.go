package shrink

import (
	"cmp"
	"context"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// RateSeeds is how many seeds measure the rate of a result. They differ from the seeds by which the result
// was chosen.
const RateSeeds = 20

// Waiting for a trigger that never comes is the most expensive part of a run, because the clients work
// meanwhile. A candidate waits for at least leastTimeout, or for the simulated time of cheapTurns turns if
// that is longer. With few requests, states come seldom, but waiting for them is cheap.
const (
	leastTimeout = 4 * time.Second
	cheapTurns   = 4000
)

// A shrinker searches for a short scenario that fails with most seeds.
type shrinker struct {
	*minimizer

	best witness
	log  *visit.Log // the visits of the best scenario; nil until they are needed

	input     *scenario.Scenario
	timeout   time.Duration // how long a candidate waits for a trigger
	unlimited bool          // the input's faults are beyond the limits of the search already

	trials
	haste
}

// steps shrinks a scenario. If ctx has a deadline, the last fifth of the time is for the rate of the result.
func (m *minimizer) steps(ctx context.Context, s *scenario.Scenario) error {
	searching, stop := beforeDeadline(ctx, 5)
	defer stop()
	for recovery := leastRecovery; ; {
		attempt, abandon := context.WithCancel(searching)
		m.lab.SetBudget(attempt)
		k := &shrinker{minimizer: m, trials: trials{tallies: map[string]*tally{}, patience: 1}, haste: haste{abandon: abandon}}
		fails := k.search(recovery)
		stopped := m.lab.Err()
		abandon()
		m.lab.SetBudget(ctx)
		if !fails && recovery == leastRecovery {
			return stopped
		}
		k.confirm()
		if k.refuted == 0 {
			m.rate(RateSeeds)
			return cmp.Or(m.lab.Err(), stopped)
		}
		recovery = k.refuted
	}
}

// beforeDeadline returns a context that leaves one nth of the time of ctx, if that has a deadline.
func beforeDeadline(ctx context.Context, n time.Duration) (context.Context, context.CancelFunc) {
	deadline, ok := ctx.Deadline()
	if !ok {
		return context.WithCancel(ctx)
	}
	return context.WithDeadline(ctx, deadline.Add(-time.Until(deadline)/n))
}

// search shrinks the latest result, and reports whether that has failed. Candidates may get only the given time to
// recover.
func (k *shrinker) search(recovery time.Duration) bool {
	switch {
	case !k.begin(k.minimizer.best.Scenario.Clone(), recovery):
		return false
	case k.needsRepetitions():
		k.simplify()
	default:
		k.reduce()
		k.improve()
	}
	return true
}

// rate records in the best scenario with how many other seeds it fails, as far as the budget lasts.
func (m *minimizer) rate(seeds int) {
	rated := m.best.Scenario.Clone()
	if r := m.lab.SeedRate(rated, seeds); r.Runs == seeds || r.Runs > rated.Seeds {
		rated.Fails, rated.Seeds = r.Hits, r.Runs
		m.publish(Result{Input: repro.InputOf(rated), Text: m.best.Text})
	}
}

// begin runs s and reports whether it fails. If it does, the brief form of s becomes the input and the best
// scenario.
func (k *shrinker) begin(s *scenario.Scenario, recovery time.Duration) bool {
	s.Forget()
	k.lab.Doing = "recording the states of the run"
	o := k.lab.Census(s)
	fails := k.shows(s, o)
	k.log = k.logOf(o)
	if !fails { // recording may have changed the run
		o = k.lab.One(lab.Variant{Scenario: s})
		fails = k.shows(s, o)
	}
	if !fails {
		return false
	}
	repro.Abbreviate(s, o.Played)
	k.input = s.Clone()
	k.best, k.unlimited = witnessOf(s, o), o.Played.BeyondLimits
	k.timeout = max(leastTimeout, edit.Round(k.best.length/time.Duration(o.Played.Digest.Turns+1)*cheapTurns))
	for i := range k.best.reached() {
		if edit.Triggered(s.Steps[i]) {
			k.timeout = max(k.timeout, edit.Round(2*k.best.span(i, i+1)))
		}
	}
	k.timeout = min(k.timeout, cmp.Or(s.Timeout, scenario.DefaultTimeout))
	k.hasten(o.Played, recovery)
	return true
}

// shows reports whether the run o of a candidate has the failure, in a way that the goal admits.
func (k *shrinker) shows(c *scenario.Scenario, o wire.Outcome) bool {
	return o.Played != nil && k.lab.Same(o) && (k.Admits == nil || k.Admits(c))
}

// branch returns the run of a candidate from the snapshots of the best scenario.
func (k *shrinker) branch(c *scenario.Scenario) lab.Variant {
	return lab.Branch(c, sharedCues(c, k.best.Scenario))
}

// play runs candidates side by side. It returns a witness for each candidate that fails, and nil for each
// other. If the lab stops, it returns fewer results than candidates.
func (k *shrinker) play(wave ...lab.Variant) (results []*witness) {
	if k.work >= trialsPerTrue*k.cost {
		k.confirm()
	}
	for i := range wave {
		wave[i].Scenario = wave[i].Clone()
		wave[i].Timeout, wave[i].Shortcut.Recovery = k.timeout, k.recovery
	}
	for i, o := range k.lab.Run(wave...) {
		results = append(results, nil)
		if o.Played != nil {
			k.work += o.Played.Digest.Turns
		}
		if c := wave[i].Scenario; k.shows(c, o) && (k.unlimited || !o.Played.BeyondLimits) {
			results[i] = new(witnessOf(c, o))
		}
	}
	return results
}

// once runs c with its own seed. It returns a witness if the run fails, and otherwise nil.
func (k *shrinker) once(c *scenario.Scenario) *witness {
	if results := k.play(k.branch(c)); len(results) > 0 {
		return results[0]
	}
	return nil
}

// keep makes c the best scenario if it fails with its own seed, and reports whether it does.
func (k *shrinker) keep(c *scenario.Scenario) bool { return k.adoptFirst([]lab.Variant{k.branch(c)}) }

// adoptFirst runs candidates, makes the first one that fails the best scenario, and reports whether there is one.
func (k *shrinker) adoptFirst(wave []lab.Variant) bool {
	for _, w := range k.play(wave...) {
		if w != nil {
			k.adopt(*w)
			return true
		}
	}
	return false
}

// adopt makes w the best scenario. It also publishes w as the result, unless the fallback fails more often.
func (k *shrinker) adopt(w witness) {
	if !same(w.Scenario, k.best.Scenario) {
		k.credit(len(k.best.Steps) - len(w.Steps))
	}
	if w.Scenario != k.best.Scenario {
		k.best, k.log = w, nil
	}
	if k.chance >= k.fallback.chance {
		k.show(w)
	}
}

// show makes w the result, as soon as it is known to fail with the harness's true Recovery.
func (k *shrinker) show(w witness) {
	if k.recovery > 0 {
		k.pending = &w
	} else {
		k.publishWitness(w)
	}
}

// publishWitness makes the complete form of w the result.
func (k *shrinker) publishWitness(w witness) {
	s := w.Clone()
	s.Fails, s.Seeds = 0, 0
	if !w.missed { // the timeout has played no part in the run
		s.Timeout = k.input.Timeout
	}
	if same(s, k.input) { // there may be no time to measure it again
		s.Fails, s.Seeds = k.input.Fails, k.input.Seeds
	}
	repro.Complete(s, w.choices)
	repro.Record(s, w.choices)
	s.Digest = repro.Digest(s, w.choices)
	k.publish(Result{Input: repro.InputOf(s), Text: w.text})
}

// visits returns the visits of the best scenario's failing run. After an error the log is empty.
func (k *shrinker) visits() *visit.Log {
	if k.log == nil {
		k.log = k.visitsOf(k.best.Scenario, false)
	}
	return k.log
}

// visitsOf returns the visits of a run. If cut is set, that ends at the cue of its last step.
func (k *shrinker) visitsOf(s *scenario.Scenario, cut bool) *visit.Log {
	return k.logOf(k.lab.One(lab.Variant{Scenario: s, Census: true, Shortcut: &wire.Shortcut{Cut: cut, Recovery: k.recovery}}))
}

func (k *shrinker) logOf(o wire.Outcome) *visit.Log {
	l := visit.NewLog(cmp.Or(o.Played, new(wire.Played)))
	l.Astray = !k.lab.Same(o)
	return l
}
