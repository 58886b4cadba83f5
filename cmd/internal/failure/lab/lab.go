package lab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Runner makes runs side by side, as a process.Runner does, and yields their outcomes in order.
type Runner interface {
	Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error]
}

// A Lab makes the runs for the questions about one failure.
type Lab struct {
	Same     func(wire.Outcome) bool      // reports whether a run has the failure
	Progress func(doing string, runs int) // is called after each run

	Doing string // what the next runs are for
	Runs  int    // the number of runs so far

	runner Runner
	budget context.Context
	err    error
	known  map[string]wire.Outcome // the outcomes so far, by the key of their variant
}

// New returns a lab that makes runs until budget ends.
func New(budget context.Context, r Runner, same func(wire.Outcome) bool) *Lab {
	return &Lab{Same: same, Progress: func(string, int) {}, runner: r, budget: budget, known: map[string]wire.Outcome{}}
}

// Err returns why the lab makes no more runs, or nil.
func (l *Lab) Err() error { return l.err }

// Stop makes the lab end with an error, unless it has one.
func (l *Lab) Stop(err error) { l.err = cmp.Or(l.err, err) }

// Spent reports whether the lab has stopped because its budget has ended.
func (l *Lab) Spent() bool {
	return errors.Is(l.err, context.Canceled) || errors.Is(l.err, context.DeadlineExceeded)
}

// SetBudget replaces the budget. A lab that has spent the earlier one makes runs again.
func (l *Lab) SetBudget(budget context.Context) {
	if l.Spent() {
		l.err = nil
	}
	l.budget = budget
}

// A Variant is a scenario, and how it is run. The other fields are those of a [wire.Request].
type Variant struct {
	*scenario.Scenario
	Shortcut   *wire.Shortcut
	Experiment *wire.Experiment
	Census     bool

	unedited bool // its records of readiness and effects still hold
}

// Branch returns a variant that takes and uses snapshots at the first steps, which it shares with other variants.
func Branch(s *scenario.Scenario, shared int) Variant {
	return Variant{Scenario: s, Shortcut: &wire.Shortcut{Shared: shared}}
}

// text returns the scenario without what it records of earlier runs.
func (v Variant) text() []byte {
	s := v.Clone()
	ofServers := !s.IsForNodes()
	if !v.unedited && ofServers {
		s.Forget()
	}
	s.ForgetRuns()
	s.Cause, s.Digest = "", 0
	if ofServers || s.Work > 0 { // otherwise the expected failure says whether a deadlock comes before other checks
		s.Expect, s.Check = "", ""
	}
	return s.Format()
}

// key is equal for variants that make the same run. Snapshots and trails do not change a run, but a census may.
func (v Variant) key(text []byte) string {
	by := cmp.Or(v.Shortcut, new(wire.Shortcut))
	key := fmt.Sprint(string(text), v.Census, by.Cut, by.Recovery)
	if v.Experiment == nil {
		return key
	}
	x := *v.Experiment
	x.Trail = false
	if x.Point == 0 && x.Salt == 0 && x.SaltAt == 0 && !x.Selective {
		x.Step = 0
	}
	return fmt.Sprintf("%s%+v", key, x)
}

// Run returns the outcomes of some variants, in order. If the lab stops, it returns only the first ones.
func (l *Lab) Run(variants ...Variant) []wire.Outcome {
	if l.err != nil {
		return nil
	}
	outcomes, keys := make([]wire.Outcome, len(variants)), make([]string, len(variants))
	var requests []wire.Request
	var asked []int // the index of the variant of each request
	for i, v := range variants {
		text := v.text()
		keys[i] = v.key(text)
		o, known := l.known[keys[i]]
		if !known || v.Census || v.Experiment != nil && v.Experiment.Trail {
			requests = append(requests, wire.Request{Input: text, Shortcut: v.Shortcut, Experiment: v.Experiment, Census: v.Census})
			asked = append(asked, i)
		}
		outcomes[i] = o
	}
	for o, err := range l.runner.Ask(l.budget, slices.Values(requests)) {
		i := asked[0]
		if err != nil {
			l.err = err
			return outcomes[:i]
		}
		asked, outcomes[i] = asked[1:], o
		l.known[keys[i]] = withoutRecords(o)
		l.Count()
	}
	return outcomes
}

func withoutRecords(o wire.Outcome) wire.Outcome {
	if o.Played != nil {
		o.Played = new(*o.Played)
		o.Played.Records, o.Played.Trail, o.Played.Stacks = nil, nil, nil
	}
	return o
}

// Count counts a run. The lab counts its own, so this is for inputs that are no scenarios.
func (l *Lab) Count() {
	l.Runs++
	l.Progress(l.Doing, l.Runs)
}

// One returns the outcome of one variant. If the lab has stopped, that is the zero outcome.
func (l *Lab) One(v Variant) wire.Outcome { return append(l.Run(v), wire.Outcome{})[0] }

// Census returns the outcome of a run of s that records its visits.
func (l *Lab) Census(s *scenario.Scenario) wire.Outcome {
	return l.One(Variant{Scenario: s, Census: true})
}

// ReadRandom asks the harness for the scenarios of n random inputs of bytes, which are the same each time. It makes no
// run, and returns no outcome if the lab stops.
func (l *Lab) ReadRandom(n int) (all []wire.Outcome) {
	const size = 512
	if l.err != nil {
		return nil
	}
	random := rand.NewChaCha8([32]byte{})
	requests := make([]wire.Request, n)
	for i := range requests {
		requests[i] = wire.Request{Input: make([]byte, size), Read: true}
		random.Read(requests[i].Input)
	}
	for o, err := range l.runner.Ask(l.budget, slices.Values(requests)) {
		if l.err = err; err != nil {
			return nil
		}
		all = append(all, o)
	}
	return all
}

// Series returns the first n variants that a function makes.
func Series(n int, nth func(int) Variant) []Variant {
	variants := make([]Variant, n)
	for i := range variants {
		variants[i] = nth(i)
	}
	return variants
}

// Rate returns how many of some variants have the failure.
func (l *Lab) Rate(variants ...Variant) (r Rate) {
	for _, o := range l.Run(variants...) {
		r.Add(l.Same(o))
	}
	return r
}

// Spread returns up to n scenarios that are evenly spaced in a list, from the first on.
func Spread(all []*scenario.Scenario, n int) (some []*scenario.Scenario) {
	n = min(n, len(all))
	for i := range n {
		some = append(some, all[i*len(all)/n])
	}
	return some
}

// With returns the variant of a scenario for an experiment.
func With(s *scenario.Scenario, x wire.Experiment) Variant {
	return Variant{Scenario: s, Experiment: &x}
}

// Fails reports whether the run of a scenario has the failure.
func (l *Lab) Fails(s *scenario.Scenario) bool { return l.FailsIn(Variant{Scenario: s}) }

// FailsIn reports whether the run of a variant has the failure.
func (l *Lab) FailsIn(v Variant) bool { return l.Rate(v).Hits > 0 }

// Trail runs a variant that has an experiment, and records its points. It reports whether the run has the failure. If
// the run does not end in order, or the lab has stopped, the result is empty.
func (l *Lab) Trail(v Variant) (p *wire.Played, fails bool) {
	v.Experiment = new(*v.Experiment)
	v.Experiment.Trail = true
	o := l.One(v)
	if o.Played == nil {
		return new(wire.Played), false
	}
	return o.Played, l.Same(o)
}
