//go:build go1.27

package rules

import (
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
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

	unrecorded *scenario.Error // if a pass proves nothing because of an [Unrecorded] variable

	Variant *Variant          // the scenario of Outcome, if only a variant has failed
	Remark  string            // if Fixed: why, although no run has taken the steps as written
	Missed  *scenario.Trigger // if no run has taken all steps: the furthest trigger that has not come

	NeighborRuns int // for nodes: the runs in Tried that had changed steps; Effective does not count them

	CheckIsGone bool // if Inapplicable: no seed could fail as expected
	StageIsGone bool // if Inapplicable: no run passes an early stage of the scenario's suspicion

	Doubtful []wire.Idle // the steps without recorded effects that may have lost theirs, in every run that passed
	Wasted   []wire.Idle // the steps that no longer work with any seed, if the scenario is long or records no effects

	First        wire.Outcome // the run with the scenario's own seed
	Refused      bool         // the harness makes no run of the scenario
	BeyondLimits bool         // its faults are not among those that a search may choose
	FurthestSeed uint64       // the seed of a run that has got to the step of Why

	passes int // the runs of the scenario as written that have passed with all recorded effects
	blamed int // 1 + the step of Why
	disuse disuse
}

// NewVerdict returns the verdict on a scenario that has had no run yet.
func NewVerdict(s *scenario.Scenario) *Verdict {
	v := &Verdict{Result: Inapplicable, Seed: s.Seed}
	if names := Unrecorded(s.Build.Env); names != nil && s.Expect != "" {
		v.unrecorded = s.PosOf("env", names[0]).Errorf("%s", WhyUnrecorded(s.Build.Env))
	}
	return v
}

// OfRun returns the verdict of a single run, on a failure with a key. An empty key stands for any failure.
func OfRun(o wire.Outcome, key string) *Verdict {
	v := &Verdict{Result: FailsOtherwise, Outcome: o}
	v.Count(o)
	switch {
	case o.Ending == wire.OK:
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

// NoLongerApplies begins the message for a scenario that names what the harness or the code does not have.
const NoLongerApplies = "the scenario no longer applies"

// LacksValue returns an error at a line "env" without a value if that line keeps the runs from showing a fix.
// Otherwise it returns nil.
func (v *Verdict) LacksValue() *scenario.Error {
	if v.Failed() || v.Result == Known {
		return nil
	}
	return v.unrecorded
}

// Account returns what decides the exit code of the runs.
func (v *Verdict) Account() verdict.Account {
	a := verdict.Account{Runs: uint64(v.Tried)}
	switch {
	case v.Failed():
		a.Failures = 1
	case v.Doubt() != "":
		a.Untested = 1
	}
	if v.Workloads != nil {
		a.Silent = v.Workloads.Undecided
	}
	return a
}

// Inconclusive says where and why the verdict of the [Verdict.Account] is inconclusive. Otherwise it returns nil.
func (v *Verdict) Inconclusive() *scenario.Error {
	switch {
	case v.Account().Verdict() != verdict.Inconclusive:
		return nil
	case v.LacksValue() != nil:
		return v.LacksValue()
	case v.Doubt() != "":
		return v.Pos.Errorf("%s", v.Doubt())
	case v.Workloads != nil:
		return scenario.Pos{}.Errorf("no run of the scenario was decided: %s", v.Workloads.Why)
	}
	return scenario.Pos{}.Errorf("the scenario has had no run")
}

// Doubt says why the runs neither fail nor show that the failure is fixed. Otherwise it returns "".
func (v *Verdict) Doubt() string {
	if e := v.LacksValue(); e != nil {
		return e.Msg
	}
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

// Count adds a run.
func (v *Verdict) Count(o wire.Outcome) {
	v.Tried++
	v.Workloads = v.Workloads.Plus(o.Workloads())
}

func (v *Verdict) fail(r Result, seed uint64, o wire.Outcome) {
	v.Result, v.Seed, v.Outcome, v.Idle = r, seed, o, nil
	if o.Played != nil {
		v.Idle = o.Played.Idle
	}
}

// A Variant is a scenario that has been changed, because an edit of the code may have moved its failure.
type Variant struct {
	*scenario.Scenario
	How string // describes the change in a report, such as "with other waits"

	// Replaces is set if the variant replaces a scenario that no longer applies as written. It tells the user what
	// was replaced. If such a variant passes and takes all steps, the scenario passes.
	Replaces string
}

// FailIn records that a variant has failed as expected in the run o.
func (v *Verdict) FailIn(variant Variant, o wire.Outcome) {
	if v.Result == Fixed && v.Remark == "" { // it passes as written
		v.Why = ""
	}
	v.fail(Fails, variant.Seed, o)
	v.Variant = &variant
	if o.Played != nil {
		variant.Run = o.Played.Hash
	}
}

// PassInstead lets a scenario pass although no run has taken its steps as written. The remark gives the reason.
func (v *Verdict) PassInstead(remark string) {
	if v.Result != Fixed {
		v.Result = Fixed
		v.Remark = remark
		v.Idle = nil
	}
}
