package repro

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Failure is an input that has failed.
type Failure struct {
	Scenario *scenario.Scenario // it has its own expectation and rate; nil for a byte input

	Input []byte
	Key   string // if it is empty, any failure of the input itself is expected
	Rate  Rate   // the rate at which the mutants of Input fail
}

// Runs returns how many similar inputs a rule requires to pass.
func (f Failure) Runs(r Rule, d *wire.Description) int {
	if s := f.Scenario; s != nil {
		return r.Runs(Rate{s.Fails, s.Seeds}, d)
	}
	return r.Runs(f.Rate, d)
}

// A Result says whether a failure is still there.
type Result int

const (
	Fails          Result = iota
	FailsOtherwise        // the input fails, but no run does as expected
	Passes                // every seed passes, and each step has acted with some seed
	Inapplicable          // the scenario names what is not there, or no seed got to its last step
	Ineffective           // no seed fails, but a step has had no effect with any
	Unrepeated            // no seed fails, although nothing has changed since the scenario was recorded
)

// A Verdict is what the runs of an input and of similar ones have shown.
type Verdict struct {
	Result
	Outcome wire.Outcome // the run that has failed, or else the first run
	Tried   int          // the number of runs, including the first

	Workloads *wire.Workloads // the sum over those runs, or nil

	// The remaining fields are set only for a scenario.
	Seed      uint64       // the seed of the run in Outcome
	Exact     bool         // the run with the scenario's own seed is the recorded one
	Effective int          // runs that passed, and in which all faults had an effect
	Idle      []wire.Idle  // the steps that had no effect in any run that passed, or in the run that failed
	Why       string       // if Inapplicable: what is wrong with the furthest step
	Pos       scenario.Pos // if Inapplicable: the position of that mistake; if Unrepeated: of the line "digest"
	Departure string       // why the run with its own seed should have been the recorded one, or ""
}

// Judge runs the input of a failure, and up to n similar ones until one fails as expected.
// [Failure.Runs] says how many are enough.
func Judge(ctx context.Context, h Harness, f Failure, n int) (*Verdict, error) {
	if f.Scenario != nil {
		v, err := judgeScenario(ctx, h, f.Scenario, n)
		if err == nil && v.Departure != "" && v.Result != Fails && v.Result != FailsOtherwise {
			v.Result, v.Pos = Unrepeated, f.Scenario.PosOf("digest", "")
		}
		if err == nil && v.Result == Passes && lacksChecks(h.Description, f.Scenario) {
			v.Result, v.Pos = Inapplicable, f.Scenario.PosOf("expect", f.Scenario.Expect)
			v.Why = fmt.Sprintf("the harness has no clients and no checks, so nothing could report %q (attach its workload again, or delete the scenario)", f.Scenario.Expect)
		}
		return v, err
	}
	o, err := h.Run(ctx, f.Input, false)
	switch {
	case err != nil:
		return nil, err
	case o.Fault == wire.OK:
	case f.Key == "" || o.FailsWith(f.Key):
		return &Verdict{Result: Fails, Outcome: o, Tried: 1}, nil
	default:
		return &Verdict{Result: FailsOtherwise, Outcome: o, Tried: 1}, nil
	}
	v := &Verdict{Result: Passes, Outcome: o}
	v.count(o)
	for o, err := range h.Similar(ctx, f.Input, n) {
		if err != nil {
			return nil, err
		}
		v.count(o)
		if o.FailsWith(f.Key) { // a mutant with another key has found another bug
			v.Result, v.Outcome = Fails, o
			break
		}
	}
	return v, nil
}

// builtIn matches the keys of the failures that a harness can have without clients and checks: failures of
// its machines, and violated annotations.
var builtIn = regexp.MustCompile(`^((no|every) machine|the harness|always|agree|never|unreachable|eventually) `)

// lacksChecks reports whether a scenario was recorded with a check that its harness cannot have any more.
func lacksChecks(d *wire.Description, s *scenario.Scenario) bool {
	return d != nil && d.Unchecked && d.Has(wire.RemovedChecks) && s.Run != 0 && s.Expect != "" && !builtIn.MatchString(s.Expect)
}

func judgeScenario(ctx context.Context, r Runner, s *scenario.Scenario, n int) (*Verdict, error) {
	v := &Verdict{Result: Inapplicable, Seed: s.Seed}
	seeds, drawn, furthest := append([]uint64{s.Seed}, otherSeeds(s.Seed, 1, n)...), Drawn(s), -1
	blame := func(m *wire.Mistake) {
		if m.Step > furthest {
			furthest, v.Why, v.Pos = m.Step, m.Text, PosOf(s, m)
		}
	}
	for o, err := range r.Each(ctx, withSeeds(s, seeds), false) {
		if err != nil {
			return nil, err
		}
		seed := seeds[v.Tried]
		v.count(o)
		if v.Tried == 1 {
			v.Outcome, v.Exact = o, o.Played != nil && o.Played.Hash == s.Run
			v.Departure = Departure(s, o)
		}
		switch {
		case Expected(s, o):
			v.fail(Fails, seed, o)
			return v, nil
		case o.Fault != wire.OK && v.Result != FailsOtherwise:
			v.fail(FailsOtherwise, seed, o)
		case o.Fault != wire.OK:
		case o.Played.Refused != nil:
			v.Why, v.Pos = o.Played.Refused.Text, PosOf(s, o.Played.Refused)
			return v, nil
		case o.Played.Missed != nil:
			blame(o.Played.Missed)
		default:
			v.pass(o.Played.Idle, drawn)
		}
	}
	if v.Result == Passes && !drawn && slices.ContainsFunc(v.Idle, isFault) {
		v.Result = Ineffective
	}
	return v, nil
}

func (v *Verdict) count(o wire.Outcome) {
	v.Tried++
	if o.Played != nil {
		v.Workloads = v.Workloads.Plus(o.Played.Workloads)
	}
}

func (v *Verdict) fail(r Result, seed uint64, o wire.Outcome) {
	v.Result, v.Seed, v.Outcome, v.Idle = r, seed, o, nil
	if o.Played != nil {
		v.Idle = o.Played.Idle
	}
}

// pass counts a run that has passed, with some steps that had no effect.
func (v *Verdict) pass(idle []wire.Idle, drawn bool) {
	if drawn || !slices.ContainsFunc(idle, isFault) {
		v.Effective++
	}
	switch v.Result {
	case Inapplicable:
		v.Result, v.Idle = Passes, slices.Clone(idle)
	case Passes:
		v.Idle = slices.DeleteFunc(v.Idle, func(before wire.Idle) bool {
			return !slices.ContainsFunc(idle, func(now wire.Idle) bool { return now.Step == before.Step })
		})
	}
}

func isFault(i wire.Idle) bool { return !i.Repair }

// Drawn reports whether a scenario is still as a search drew it: a converted byte input or a drawn run that
// was never shrunk. Such a scenario has many steps that nobody meant to have an effect, so it can pass even
// if some steps have none.
func Drawn(s *scenario.Scenario) bool {
	if s.Seeds > 0 || len(s.Machines) == 0 || len(s.Steps) == 0 {
		return false
	}
	last := s.Steps[len(s.Steps)-1]
	return s.Watch || isWait(last) && last.Seed == 0
}

// Expected reports whether a run has the failure that a scenario expects. A scenario that names no failure
// expects any.
func Expected(s *scenario.Scenario, o wire.Outcome) bool {
	return o.Fault != wire.OK && (strings.Contains(o.Key, s.Expect) || strings.Contains(o.Text, s.Expect) || strings.Contains(o.FormerText(), s.Expect))
}

// PosOf returns where a scenario has the mistake that a run of it has shown. It is zero if no line has it.
func PosOf(s *scenario.Scenario, m *wire.Mistake) scenario.Pos {
	switch {
	case m.Step >= 0:
		return s.Steps[m.Step].Positions()[m.Part]
	case m.Part > 0:
		return s.Set[m.Part-1].Pos
	}
	return scenario.Pos{}
}
