package experiment

import (
	"context"
	"fmt"
	"iter"
	"slices"

	"github.com/ijongo/ijongo/internal/failure/cause"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Runner makes runs of a cluster, as a campaign.Runner does, and yields their outcomes in order.
type Runner interface {
	Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error]
}

// A lab is the state of one call of Diagnose. After an error it makes no more runs, and all seem to pass.
type lab struct {
	Subject
	Diagnosis
	ctx    context.Context
	runner Runner
	doing  string
	err    error

	base  trail             // of the failing run
	known map[string]result // by variant
	twins []twins           // of the confirmed causes
}

// A variant is the failing run with some change.
type variant struct {
	scenario *scenario.Scenario
	wire.Experiment
}

// A result is what has come of a variant.
type result struct{ fails, passes bool } // neither, if it has failed in another way

func (l *lab) unchanged() variant { return variant{scenario: l.Scenario} }

// without returns the run without the actions of some steps.
func (l *lab) without(steps ...int) variant {
	return variant{scenario: cause.Without(l.Scenario, func(i int, _ scenario.Step) bool { return slices.Contains(steps, i) })}
}

// edited returns the run with a change of one step.
func (v variant) edited(step int, change func(*scenario.Step)) variant {
	v.scenario = v.scenario.Clone()
	change(&v.scenario.Steps[step])
	return v
}

// salted returns the variant with the nth of some other seeds for all that is random from a step on. The
// first, of number 0, is the variant itself.
func (v variant) salted(step, n int) variant {
	v.Step, v.Salt = step, uint64(n)*0x9e3779b97f4a7c15
	return v
}

func (v variant) request() wire.Request {
	return wire.Request{Input: v.scenario.Format(), Experiment: &v.Experiment}
}

// key is equal for variants that make the same run.
func (v variant) key() string {
	if v.Trail = false; v.Point == 0 && v.Salt == 0 {
		v.Step = 0
	}
	return fmt.Sprintf("%s%+v", v.scenario.Format(), v.Experiment)
}

// ask makes runs side by side. After an error it returns fewer outcomes than requests.
func (l *lab) ask(requests ...wire.Request) (outcomes []wire.Outcome) {
	if l.err != nil {
		return nil
	}
	for o, err := range l.runner.Ask(l.ctx, slices.Values(requests)) {
		if l.err = err; err != nil {
			break
		}
		outcomes = append(outcomes, o)
		if l.Runs++; l.Progress != nil {
			l.Progress(l.doing, l.Runs)
		}
	}
	return outcomes
}

func (l *lab) resultOf(o wire.Outcome) result {
	return result{fails: l.Same(o), passes: o.Fault == wire.OK}
}

// run returns the results of some variants. It makes no run twice.
func (l *lab) run(variants ...variant) []result {
	var unknown []string
	var requests []wire.Request
	for _, v := range variants {
		if _, known := l.known[v.key()]; !known {
			unknown, requests = append(unknown, v.key()), append(requests, v.request())
		}
	}
	for i, o := range l.ask(requests...) {
		l.known[unknown[i]] = l.resultOf(o)
	}
	results := make([]result, len(variants))
	for i, v := range variants {
		results[i] = l.known[v.key()]
	}
	return results
}

// The runs of a twin. Four failures are significant against as many runs without any, up to mostSalts.
const (
	enoughHits = 4
	mostSalts  = 12
)

// repeat runs a variant with the first n seeds from a step on.
func (l *lab) repeat(v variant, step, n int) []result {
	variants := make([]variant, n)
	for i := range variants {
		variants[i] = v.salted(step, i+1)
	}
	return l.run(variants...)
}

// rate returns how many of those runs have the failure.
func (l *lab) rate(v variant, step, n int) repro.Rate {
	rate := repro.Rate{Runs: n}
	for _, r := range l.repeat(v, step, n) {
		if r.fails {
			rate.Hits++
		}
	}
	return rate
}

// chance runs a variant with other seeds from a step on until it has failed often enough to be a twin, or
// until it is unlikely to.
func (l *lab) chance(v variant, step int) repro.Rate {
	for n := enoughHits; ; n += 2 {
		if r := l.rate(v, step, n); r.Hits >= enoughHits || n == mostSalts || n > enoughHits && r.Hits*mostSalts < n*enoughHits/2 {
			return r
		}
	}
}

// A probe tests variants of one step. It runs each with so many seeds that luck seldom hides the failure.
type probe struct {
	*lab
	step, tries int
}

// probeOf measures how much the failure of a variant depends on luck from a step on. It reports whether that
// is little enough for a cause to be confirmed.
func (l *lab) probeOf(v variant, step int) (p probe, steady bool) {
	const miss, mostTries = 0.1, 4
	chance := l.chance(v, step)
	if chance.Hits < enoughHits {
		return probe{l, step, 1}, false
	}
	return probe{l, step, min(repro.Enough(float64(chance.Hits)/float64(chance.Runs), miss), mostTries)}, true
}

func (p probe) fails(v variant) bool {
	for n := range p.tries {
		if p.run(v.salted(p.step, n))[0].fails {
			return true
		}
	}
	return false
}

// twins are variants that differ in one thing.
type twins struct {
	step    int
	failing variant
	passing []variant
}

// confirm runs the twins of a cause with other seeds, and records in the cause what has come of that.
func (l *lab) confirm(c *Cause, failing variant, passing ...variant) *Cause {
	l.doing = "confirming the cause"
	c.With = l.chance(failing, c.Step)
	c.Confirmed = c.With.Hits >= enoughHits
	otherwise := 0
	for _, v := range passing {
		if !c.Confirmed {
			break
		}
		r := l.rate(v, c.Step, c.With.Runs)
		c.Without = repro.Rate{Hits: c.Without.Hits + r.Hits, Runs: c.Without.Runs + r.Runs}
		c.Confirmed = r.Hits == 0 && cause.ClearlyBelow(r, c.With) && l.err == nil
		otherwise += len(slices.DeleteFunc(l.repeat(v, c.Step, r.Runs), func(r result) bool { return r.fails || r.passes }))
	}
	if c.Confirmed && otherwise > 0 {
		c.Change += fmt.Sprintf(" (but %d of those fail in another way, so this may be only a part of the bug)", otherwise)
	}
	if c.Confirmed {
		l.twins = append(l.twins, twins{c.Step, failing, passing})
	}
	return c
}

// edge returns the last index that fails, going from the failing index first towards end, which is not
// included. The result is next to one that passes, unless found is false: then it is the last of all. The
// distances grow quickly, since most windows are short or have no end.
func edge(first, end int, fails func(int) bool) (last int, found bool) {
	sign := 1
	if end < first {
		sign = -1
	}
	good, bad := 0, (end-first)*sign // distances that fail and that pass
	for distance := 1; !found && good < bad-1; distance *= min(2*distance, 8) {
		if distance = min(distance, bad-1); fails(first + sign*distance) {
			good = distance
		} else {
			bad, found = distance, true
		}
	}
	for good < bad-1 {
		if middle := (good + bad) / 2; fails(first + sign*middle) {
			good = middle
		} else {
			bad = middle
		}
	}
	return first + sign*good, found
}
