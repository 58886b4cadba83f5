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

// A clusterShrinker searches for a short scenario that fails with most seeds.
type clusterShrinker struct {
	*loop

	log *visit.Log // the visits of the best scenario; nil until they are needed

	input     *scenario.Scenario
	timeout   time.Duration // how long a candidate waits for a trigger
	unlimited bool          // the input's faults are beyond the limits of the search already

	trials
	haste
}

// Cluster is like [Nodes] for the scenario of a cluster. If ctx has a deadline, the last fifth of the time is for the
// rate of the result.
func Cluster(ctx context.Context, h repro.Harness, l *lab.Lab, s *scenario.Scenario, g Goal) (Result, error) {
	return minimize(ctx, h, l, repro.InputOf(s), g, (*loop).cluster)
}

func (l *loop) cluster() error {
	searching, stop := beforeDeadline(l.ctx, 5)
	defer stop()
	for recovery := leastRecovery; ; {
		attempt, abandon := context.WithCancel(searching)
		l.lab.SetBudget(attempt)
		k := &clusterShrinker{loop: l, tallies: map[string]*tally{}, patience: 1, abandon: abandon}
		l.keep = k.adopt
		fails := k.search(recovery)
		stopped := l.lab.Err()
		abandon()
		l.lab.SetBudget(l.ctx)
		if !fails && recovery == leastRecovery {
			return stopped
		}
		k.confirm()
		if k.refuted == 0 {
			l.rate(RateSeeds)
			return cmp.Or(l.lab.Err(), stopped)
		}
		recovery = k.refuted
	}
}

func (k *clusterShrinker) lanes() int { return cmp.Or(k.Goal.Lanes, Lanes()) }

// search shrinks the latest result, and reports whether that has failed. Candidates may get only the given time to
// recover.
func (k *clusterShrinker) search(recovery time.Duration) bool {
	switch {
	case !k.begin(k.result.Scenario.Clone(), recovery):
		return false
	case k.needsRepetitions():
		k.simplify()
	default:
		k.run(
			k.reduce,
			k.nameLosses,
			k.reduceJitter,
			k.amplifyRare,
			k.shorten,
			k.keepFallback,
			k.amplifyAndShorten,
			k.improveInRounds,
			k.polish,
			k.repeat,
			k.weakenSteps,
			k.tryFurtherSeeds,
		)
	}
	return true
}

// begin runs s and reports whether it fails. If it does, the brief form of s becomes the input and the best
// scenario.
func (k *clusterShrinker) begin(s *scenario.Scenario, recovery time.Duration) bool {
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
	k.timeout = min(k.timeout, s.TriggerTimeout())
	k.hasten(o.Played, recovery)
	return true
}

// shows reports whether the run o of a candidate has the failure, in a way that the goal admits.
func (k *clusterShrinker) shows(c *scenario.Scenario, o wire.Outcome) bool {
	return o.Played != nil && k.lab.Same(o) && k.admits(c)
}

// branch returns the run of a candidate from the snapshots of the best scenario.
func (k *clusterShrinker) branch(c *scenario.Scenario) lab.Variant {
	return lab.Branch(c, sharedCues(c, k.best.Scenario))
}

// play runs candidates side by side. It returns a witness for each candidate that fails, and nil for each
// other. If the lab stops, it returns fewer results than candidates.
func (k *clusterShrinker) play(wave ...lab.Variant) (results []*witness) {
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

// firstFailing runs candidates side by side, and returns the first that fails, or nil.
func (k *clusterShrinker) firstFailing(wave []lab.Variant) *witness {
	return cmp.Or(k.play(wave...)...)
}

// once runs c with its own seed. It returns a witness if the run fails, and otherwise nil.
func (k *clusterShrinker) once(c *scenario.Scenario) *witness { return cmp.Or(k.play(k.branch(c))...) }

// tryOnce makes c the best scenario if it fails with its own seed, and reports whether it does.
func (k *clusterShrinker) tryOnce(c *scenario.Scenario) bool { return accept(k.loop, c, k.once) }

// adopt makes w the best scenario. It also publishes w as the result, unless the fallback fails more often.
func (k *clusterShrinker) adopt(w witness) {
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
func (k *clusterShrinker) show(w witness) {
	if k.recovery > 0 {
		k.pending = &w
	} else {
		k.publishWitness(w)
	}
}

// publishWitness makes the complete form of w the result.
func (k *clusterShrinker) publishWitness(w witness) {
	s := w.Clone()
	s.Fails, s.Seeds = 0, 0
	if !w.missed { // the timeout has played no part in the run
		s.Timeout = k.input.Timeout
	}
	if same(s, k.input) { // there may be no time to measure it again
		s.Fails, s.Seeds = k.input.Fails, k.input.Seeds
	}
	repro.Complete(s, w.played)
	repro.Record(s, w.played)
	s.Digest = repro.Digest(s, w.played)
	k.publish(repro.InputOf(s), w.text)
}

// visits returns the visits of the best scenario's failing run. After an error the log is empty.
func (k *clusterShrinker) visits() *visit.Log {
	if k.log == nil {
		k.log = k.visitsOf(k.best.Scenario, false)
	}
	return k.log
}

// visitsOf returns the visits of a run. If cut is set, that ends at the cue of its last step.
func (k *clusterShrinker) visitsOf(s *scenario.Scenario, cut bool) *visit.Log {
	return k.logOf(k.lab.One(lab.Variant{Scenario: s, Census: true, Shortcut: &wire.Shortcut{Cut: cut, Recovery: k.recovery}}))
}

func (k *clusterShrinker) logOf(o wire.Outcome) *visit.Log {
	l := visit.NewLog(cmp.Or(o.Played, new(wire.Played)))
	l.Astray = !k.lab.Same(o)
	return l
}
