package repro

import (
	"cmp"
	"context"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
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
	ctx context.Context
	err error // the first error; no run is made after it

	best witness
	log  *visitLog // the visits of the best scenario; nil until they are needed

	input     *scenario.Scenario
	timeout   time.Duration // how long a candidate waits for a trigger
	unlimited bool          // the input's faults are beyond the limits of the search already

	trials
}

// steps shrinks a scenario. If ctx has a deadline, the last fifth of the time is for the rate of the result.
func (m *minimizer) steps(ctx context.Context, s *scenario.Scenario) error {
	searching := ctx
	if deadline, ok := ctx.Deadline(); ok {
		var stop context.CancelFunc
		searching, stop = context.WithDeadline(ctx, deadline.Add(-time.Until(deadline)/5))
		defer stop()
	}
	m.best.Scenario = s
	k := &shrinker{minimizer: m, ctx: searching, trials: trials{tallies: map[string]*tally{}}}
	if !k.begin(s.Clone()) {
		return k.err
	}
	k.patience = 1
	if k.needsRepetitions() {
		k.simplify()
	} else {
		k.reduce()
		k.improve()
	}
	if k.err != nil && searching.Err() == nil {
		return k.err
	}
	return cmp.Or(m.rate(ctx), k.err)
}

// rate records in the best scenario with how many other seeds it fails, as far as ctx lasts.
func (m *minimizer) rate(ctx context.Context) (err error) {
	m.status.Doing = "measuring the rate"
	rated := m.best.Scenario.Clone()
	rated.Fails, rated.Seeds = 0, 0
	for o, failed := range m.Each(ctx, withSeeds(rated, ratingSeeds(rated, RateSeeds)), false) {
		err = failed
		if err != nil {
			break
		}
		rated.Seeds++
		if m.observe(o) {
			rated.Fails++
		}
		m.status.Rate = Rate{rated.Fails, rated.Seeds}
	}
	if rated.Seeds > 0 && (err == nil || rated.Seeds > m.best.Scenario.Seeds) {
		m.publish(Shrunk{Input: rated.Format(), Scenario: rated, Text: m.best.Text})
	}
	return err
}

// begin runs s and reports whether it fails. If it does, the brief form of s becomes the input and the best
// scenario.
func (k *shrinker) begin(s *scenario.Scenario) bool {
	k.status.Doing = "recording the states of the run"
	o, err := k.Census(k.ctx, s.Format())
	fails := err == nil && o.Played != nil && k.observe(o)
	if fails {
		k.log = newVisitLog(o.Played)
	} else if err == nil { // recording may have changed the run
		o, err = k.Run(k.ctx, s.Format(), false)
		fails = err == nil && o.Played != nil && k.observe(o)
	}
	k.err = err
	if !fails {
		return false
	}
	abbreviate(s, o.Played)
	k.input = s.Clone()
	k.best, k.unlimited = witnessOf(s, o), o.Played.BeyondLimits
	k.timeout = max(leastTimeout, round(k.best.length/time.Duration(o.Played.Digest.Turns+1)*cheapTurns))
	for i := range k.best.reached() {
		if triggered(s.Steps[i]) {
			k.timeout = max(k.timeout, round(2*k.best.span(i, i+1)))
		}
	}
	k.timeout = min(k.timeout, cmp.Or(s.Timeout, scenario.DefaultTimeout))
	return true
}

// A candidate is a scenario, and how to run it.
type candidate struct {
	*scenario.Scenario
	wire.Shortcut
}

// play runs candidates side by side. It returns a witness for each candidate that fails, and nil for each
// other. After an error it returns fewer results than candidates.
func (k *shrinker) play(wave ...candidate) (results []*witness) {
	if k.err != nil {
		return nil
	}
	for i := range wave {
		wave[i].Scenario = wave[i].Clone()
		wave[i].Timeout = k.timeout
	}
	for o, err := range k.Branches(k.ctx, func(yield func([]byte, wire.Shortcut) bool) {
		for _, c := range wave {
			if !yield(c.Format(), c.Shortcut) {
				return
			}
		}
	}) {
		k.err = err
		if err != nil {
			break
		}
		var found *witness
		if k.observe(o) && o.Played != nil && (k.unlimited || !o.Played.BeyondLimits) {
			w := witnessOf(wave[len(results)].Scenario, o)
			found = &w
		}
		results = append(results, found)
	}
	return results
}

// once runs c with its own seed. It returns a witness if the run fails, and otherwise nil.
func (k *shrinker) once(c *scenario.Scenario) *witness {
	if results := k.play(candidate{c, wire.Shortcut{Shared: common(c, k.best.Scenario) + 1}}); len(results) > 0 {
		return results[0]
	}
	return nil
}

// adopt makes w the best scenario. It also publishes w as the result, unless the fallback fails more often.
func (k *shrinker) adopt(w witness) {
	k.best, k.log = w, nil
	if k.chance >= k.fallback.chance {
		k.show(w)
	}
}

// show makes the complete form of w the result.
func (k *shrinker) show(w witness) {
	s := w.Clone()
	s.Fails, s.Seeds = 0, 0
	if !w.missed { // the timeout has played no part in the run
		s.Timeout = k.input.Timeout
	}
	if same(s, k.input) { // there may be no time to measure it again
		s.Fails, s.Seeds = k.input.Fails, k.input.Seeds
	}
	Complete(s, w.choices)
	s.Digest = Digest(s, w.choices)
	k.publish(Shrunk{Input: s.Format(), Scenario: s, Text: w.text})
}

// visits returns the visits of the best scenario's failing run. After an error the log is empty.
func (k *shrinker) visits() *visitLog {
	if k.log == nil {
		k.log = k.visitsOf(k.best.Scenario)
	}
	return k.log
}

func (k *shrinker) visitsOf(s *scenario.Scenario) *visitLog {
	var o wire.Outcome
	if k.err == nil {
		o, k.err = k.Census(k.ctx, s.Format())
	}
	if k.err != nil || o.Played == nil {
		return newVisitLog(&wire.Played{})
	}
	k.observe(o)
	return newVisitLog(o.Played)
}
