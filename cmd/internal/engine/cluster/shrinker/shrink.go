package shrinker

import (
	"cmp"
	"context"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Waiting for a trigger that never comes is the most expensive part of a run, because the clients work
// meanwhile. A candidate waits for at least leastTimeout, or for the simulated time of cheapTurns turns if
// that is longer. With few requests, states come seldom, but waiting for them is cheap.
const (
	leastTimeout = 4 * time.Second
	cheapTurns   = 4000
)

// A shrinker searches for a short scenario that fails with most seeds.
type shrinker struct {
	*shrink.Loop[witness]

	log *visit.Log // the visits of the best scenario; nil until they are needed

	input     *scenario.Scenario
	timeout   time.Duration // how long a candidate waits for a trigger
	unlimited bool          // the input's faults are beyond the limits of the search already

	trials
	haste
}

// Shrink looks for a short scenario with the failure of a lab. If ctx has a deadline, the last fifth of the time is for the
// rate of the result.
func Shrink(ctx context.Context, h repro.Harness, l *lab.Lab, s *scenario.Scenario, g shrink.Goal) (shrink.Result, error) {
	return shrink.Minimize(ctx, h, l, repro.InputOf(s), g, minimize)
}

func minimize(l *shrink.Loop[witness]) error {
	searching, stop := shrink.BeforeDeadline(l.Ctx, 5)
	defer stop()
	for recovery := leastRecovery; ; {
		attempt, abandon := context.WithCancel(searching)
		l.Lab.SetBudget(attempt)
		k := &shrinker{Loop: l, tallies: map[string]*tally{}, patience: 1, abandon: abandon}
		l.Keep = k.adopt
		fails := k.search(recovery)
		stopped := l.Lab.Err()
		abandon()
		l.Lab.SetBudget(l.Ctx)
		if !fails && recovery == leastRecovery {
			return stopped
		}
		k.confirm()
		if k.refuted == 0 {
			l.RecordRate(shrink.RateSeeds)
			return cmp.Or(l.Lab.Err(), stopped)
		}
		recovery = k.refuted
	}
}

func (k *shrinker) lanes() int { return cmp.Or(k.Goal.Lanes, shrink.Lanes()) }

// search shrinks the latest result, and reports whether that has failed. Candidates may get only the given time to
// recover.
func (k *shrinker) search(recovery time.Duration) bool {
	switch {
	case !k.begin(k.Result.Scenario.Clone(), recovery):
		return false
	case k.needsRepetitions():
		k.simplify()
	default:
		k.MakePasses(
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
func (k *shrinker) begin(s *scenario.Scenario, recovery time.Duration) bool {
	s.Forget()
	k.Lab.Doing = "recording the states of the run"
	o := k.Lab.Census(s)
	fails := k.shows(s, o)
	k.log = k.logOf(o)
	if !fails { // recording may have changed the run
		o = k.Lab.One(lab.Variant{Scenario: s})
		fails = k.shows(s, o)
	}
	if !fails {
		return false
	}
	repro.Abbreviate(s, o.Played)
	k.input = s.Clone()
	k.Best, k.unlimited = witnessOf(s, o), o.Played.BeyondLimits
	k.timeout = max(leastTimeout, edit.Round(k.Best.length/time.Duration(o.Played.Digest.Turns+1)*cheapTurns))
	for i := range k.Best.reached() {
		if edit.Triggered(s.Steps[i]) {
			k.timeout = max(k.timeout, edit.Round(2*k.Best.span(i, i+1)))
		}
	}
	k.timeout = min(k.timeout, s.TriggerTimeout())
	k.hasten(o.Played, recovery)
	return true
}

// shows reports whether the run o of a candidate has the failure, in a way that the goal admits.
func (k *shrinker) shows(c *scenario.Scenario, o wire.Outcome) bool {
	return o.Played != nil && k.Lab.Same(o) && k.IsAdmitted(c)
}

// branch returns the run of a candidate from the snapshots of the best scenario.
func (k *shrinker) branch(c *scenario.Scenario) lab.Variant {
	return lab.Branch(c, sharedCues(c, k.Best.Scenario))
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
	for i, o := range k.Lab.Run(wave...) {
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
func (k *shrinker) firstFailing(wave []lab.Variant) *witness {
	return cmp.Or(k.play(wave...)...)
}

// once runs c with its own seed. It returns a witness if the run fails, and otherwise nil.
func (k *shrinker) once(c *scenario.Scenario) *witness { return cmp.Or(k.play(k.branch(c))...) }

// tryOnce makes c the best scenario if it fails with its own seed, and reports whether it does.
func (k *shrinker) tryOnce(c *scenario.Scenario) bool { return k.Accept(c, k.once) }

// adopt makes w the best scenario. It also publishes w as the result, unless the fallback fails more often.
func (k *shrinker) adopt(w witness) {
	if !same(w.Scenario, k.Best.Scenario) {
		k.Credit(len(k.Best.Steps) - len(w.Steps))
	}
	if w.Scenario != k.Best.Scenario {
		k.Best, k.log = w, nil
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
	repro.Complete(s, w.played)
	repro.Record(s, w.played)
	s.Digest = repro.Digest(s, w.played)
	k.Publish(repro.InputOf(s), w.text)
}

// visits returns the visits of the best scenario's failing run. After an error the log is empty.
func (k *shrinker) visits() *visit.Log {
	if k.log == nil {
		k.log = k.visitsOf(k.Best.Scenario, false)
	}
	return k.log
}

// visitsOf returns the visits of a run. If cut is set, that ends at the cue of its last step.
func (k *shrinker) visitsOf(s *scenario.Scenario, cut bool) *visit.Log {
	return k.logOf(k.Lab.One(lab.Variant{Scenario: s, Census: true, Shortcut: &wire.Shortcut{Cut: cut, Recovery: k.recovery}}))
}

func (k *shrinker) logOf(o wire.Outcome) *visit.Log {
	l := visit.NewLog(cmp.Or(o.Played, new(wire.Played)))
	l.Astray = !k.Lab.Same(o)
	return l
}
