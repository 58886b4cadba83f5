package judge

import (
	"context"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Result says whether a failure is still there.
type Result int

const (
	Fails          Result = iota
	FailsOtherwise        // the input fails, but no run does as expected
	Known                 // a run fails, but the user has accepted its failure
	Fixed                 // every run passes, and each step has acted with some seed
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
	Why       string       // if it does not pass as written: what is wrong with the furthest step
	Pos       scenario.Pos // if Inapplicable or Ineffective: the position of the mistake; if Unrepeated: of the line "digest"
	Departure string       // why the run with its own seed should have been the recorded one, or ""

	Variant *Variant          // the scenario of Outcome, if only a variant has failed
	Remark  string            // if Fixed: why, although no run has taken the steps as written
	Missed  *scenario.Trigger // if no run has taken all steps: the furthest trigger that has not come

	NeighborRuns int // for nodes: the runs in Tried that had changed steps; Effective does not count them

	CheckIsGone bool // if Inapplicable: no seed could fail as expected

	Doubtful []wire.Idle // the steps without recorded effects that may have lost theirs, in every run that passed

	progress
}

// progress is what the judge remembers of the runs of a scenario as written.
type progress struct {
	passes       int
	blamed       int    // 1 + the step of Why
	furthestSeed uint64 // of a run that has got to that step
	refused      bool   // the harness makes no run of the scenario
	beyondLimits bool   // its faults are not among those that a search may choose
}

// OfRun returns the verdict of a single run, on a failure with a key. An empty key stands for any failure.
func OfRun(o wire.Outcome, key string) *Verdict {
	v := &Verdict{Result: FailsOtherwise, Outcome: o}
	v.count(o)
	switch {
	case o.Fault == wire.OK:
		v.Result = Fixed
	case key == "" || o.FailsWith(key):
		v.Result = Fails
	}
	return v
}

// Failed reports whether a run has failed in a way that nobody has accepted.
func (r Result) Failed() bool { return r == Fails || r == FailsOtherwise }

// Seeds returns with how many seeds a scenario has run. The neighbors of a scenario of nodes do not count, because
// most of them keep its seed.
func (v *Verdict) Seeds() int { return v.Tried - v.NeighborRuns }

// lacksTrigger reports whether a scenario no longer applies because a trigger has not come.
func (v *Verdict) lacksTrigger() bool { return v.Result == Inapplicable && v.Missed != nil }

// NoLongerApplies begins the message for a scenario that names what the harness or the code does not have.
const NoLongerApplies = "the scenario no longer applies"

// Doubt says why the runs neither fail nor show that the failure is fixed. Otherwise it returns "".
func (v *Verdict) Doubt() string {
	switch v.Result {
	case Inapplicable:
		return NoLongerApplies + ": " + v.Why
	case Ineffective:
		return NoLongerApplies + ": " + v.Idle[0].Why
	case Unrepeated:
		return v.Departure
	}
	return ""
}

// trySeeds adds runs of a scenario to its verdict, until it has had its own seed and n others.
func (j Judge) trySeeds(ctx context.Context, s *scenario.Scenario, v *Verdict, n int) error {
	first := v.Tried
	nth := func(run int) *scenario.Scenario {
		if run == 0 {
			return s
		}
		return lab.Verdict.Of(s, run-1)
	}
	inputs := func(yield func([]byte) bool) {
		for run := first; run <= n && yield(nth(run).Format()); run++ {
		}
	}
	for o, err := range j.Each(ctx, inputs, false) {
		if err != nil {
			return err
		}
		seed := nth(v.Tried).Seed
		v.count(o)
		v.beyondLimits = v.beyondLimits || o.Played != nil && o.Played.BeyondLimits
		if v.Tried == 1 {
			v.Outcome, v.Exact = o, o.Played != nil && o.Played.Hash == s.Run
			v.Departure = repro.Departure(s, o)
		}
		switch {
		case repro.Expected(s, o):
			v.fail(Fails, seed, o)
			return nil
		case o.Fault == wire.Hang && s.OfNodes: // each of its many seeds might cost the timeout
			v.fail(FailsOtherwise, seed, o)
			return nil
		case o.Fault != wire.OK && v.Result != FailsOtherwise:
			v.fail(FailsOtherwise, seed, o)
		case o.Fault != wire.OK:
		case o.Played.Refused != nil:
			v.refused = true
			v.blame(s, o.Played.Refused, seed)
			return nil
		case o.Played.Missed != nil && !mayMiss(s):
			v.blame(s, o.Played.Missed, seed)
		case slices.ContainsFunc(o.Played.Excused, s.Expects):
			v.Why = fmt.Sprintf("no run has checked %q: %s", s.Expect, o.Played.Workloads.Why)
			v.Pos = s.PosOf("expect", s.Expect)
		default:
			v.pass(s, o)
		}
	}
	if v.Result == Ineffective {
		v.Why = v.Idle[0].Why
		v.Pos = s.Steps[v.Idle[0].Step].Pos
	}
	return nil
}

// blame notes the mistake of a run, unless an earlier run has got as far.
func (v *Verdict) blame(s *scenario.Scenario, m *wire.Mistake, seed uint64) {
	if m.Step < v.blamed && !v.refused {
		return
	}
	v.blamed = 1 + m.Step
	v.furthestSeed = seed
	v.Why = m.Text
	v.Pos = repro.PosOf(s, m)
	if v.Result == Inapplicable && m.Step >= 0 && !(v.refused && s.OfNodes) {
		v.Missed = s.Steps[m.Step].When
	}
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

// pass counts a run that has passed. The recorded effects must all come in one run, and any other step must act
// in some run.
func (v *Verdict) pass(s *scenario.Scenario, o wire.Outcome) {
	if tookAllSteps(s, o) {
		v.Effective++
	}
	if v.Failed() {
		return
	}
	v.Missed = nil
	switch lost := slices.DeleteFunc(slices.Clone(o.Played.Idle), func(i wire.Idle) bool { return !i.Lost }); {
	case len(lost) > 0:
		if v.passes == 0 && (len(v.Idle) == 0 || lost[0].Step >= v.Idle[0].Step) { // the run that got furthest says most
			v.Result = Ineffective
			v.Idle = lost
		}
		return
	case v.passes == 0:
		v.Idle = o.Played.Idle
		v.Doubtful = o.Played.Doubtful
	default:
		v.Idle = inBoth(v.Idle, o.Played.Idle)
		v.Doubtful = inBoth(v.Doubtful, o.Played.Doubtful)
	}
	v.passes++
	v.Result = Fixed
	if !mayIdle(s) && slices.ContainsFunc(v.Idle, isFault) {
		v.Result = Ineffective
	}
}

// inBoth returns the elements of a whose steps are also in b.
func inBoth(a, b []wire.Idle) []wire.Idle {
	return slices.DeleteFunc(slices.Clone(a), func(ours wire.Idle) bool {
		return !slices.ContainsFunc(b, func(theirs wire.Idle) bool { return theirs.Step == ours.Step })
	})
}

// mayIdle reports whether a scenario can pass although some steps have no effect. In a failure of nodes, the
// harness marks the steps that must not be idle as lost. A scenario that has never failed may just be wrong.
func mayIdle(s *scenario.Scenario) bool {
	hasFailed := s.Seeds > 0 || endsProcess.MatchString(s.Expect) // such a run leaves no hash
	return s.OfNodes && hasFailed || repro.Drawn(s)
}

// mayMiss reports whether a scenario can pass although a trigger does not come. Only an entry of the corpus of nodes
// can, because its pass does not say that a failure is fixed.
func mayMiss(s *scenario.Scenario) bool { return s.OfNodes && repro.Drawn(s) && s.Expect == "" }

func isFault(i wire.Idle) bool { return !i.Repair }

func isLost(i wire.Idle) bool { return i.Lost }
