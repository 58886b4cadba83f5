//go:build go1.27

package runner

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Read describes an input without running it. It returns the header of a byte input that has the same seed and
// settings, and a report with the input's scenario.
func (r *Runner) Read(input []byte) ([]byte, *wire.Played, error) {
	x, err := r.translate(input)
	if err != nil {
		return nil, nil, err
	}
	if x.refused != nil {
		return nil, &wire.Played{Refused: refusal.Mistake(x.scenario, x.refused)}, nil
	}
	p := &wire.Played{Scenario: string(x.scenario.Format()), Machines: course.Names(x.spec.Nodes), Go: runtime.Version()}
	for _, s := range x.spec.Settings {
		p.Settings = append(p.Settings, wire.Choice{Name: s.Name, Value: s.Values[s.Chosen], Implied: s.Chosen == 0})
	}
	p.Args = x.arguments()
	p.NodesTimeout = x.spec.Timeout
	p.Checks = check.AppendStandingNames(x.spec.Checks.AppendNames(nil))
	if x.spec.Goroutines {
		p.Checks = append(p.Checks, goroutines.Checks()...)
	}
	p.Checks = append(p.Checks, wire.NodeDeadlockCheck, wire.NodeHangCheck)
	return r.world.Harness.NewHeader(&x.spec.Setup).Input(x.course.Seed), p, nil
}

// arguments returns all arguments of each step that calls an operation, including those that the step leaves out.
func (x *translation) arguments() map[int][]wire.Choice {
	all := map[int][]wire.Choice{}
	for _, part := range x.plan.Parts {
		call := &x.course.Steps[part.Event]
		if call.Verb != nemesis.Do {
			continue
		}
		op := x.spec.Ops[call.Op]
		for i, arg := range op.Args {
			value := op.Value(call.Args, i)
			all[part.Step] = append(all[part.Step], wire.Choice{Name: arg.Name, Value: arg.Text(value), Implied: value == 0})
		}
	}
	return all
}

// SetPatience sets how long the triggers of the latest input wait, by the index of their steps. All others wait as
// long as usual.
func (r *Runner) SetPatience(patience map[int]time.Duration) {
	for _, part := range r.latest.plan.Parts {
		if cue := &r.latest.course.Steps[part.Event]; cue.Verb == nemesis.When {
			cue.Time = patience[part.Step]
		}
	}
}

// Report completes the result of Read after the run of its input.
func (r *Runner) Report(p *wire.Played) {
	tally := &r.world.Tally
	p.Hash = tally.Hash
	p.Lasted = r.world.Waited()
	p.Tasks = tally.Tasks
	p.Stages = stagesOf(r.latest.scenario.Stages.Suspicion)
	p.Checks = append(p.Checks, r.world.Evidence().Made...)
	p.Excused = r.world.Unchecked(r.latest.scenario.Expects)
	for _, o := range r.world.Evidence().Occasions {
		p.Checks = append(p.Checks, o.Check)
		if o.Nearness == check.Unmet && expects(r.latest.scenario, o) {
			p.Excused = ordered.Add(p.Excused, o.Check)
		}
	}
	r.reportLimits(p)
	r.world.Report(p)
	r.reportLedger(p)
	r.reportSteps(p)
	p.Sends = r.world.Ledger.SendsAfter(p.Acted)
}

// expects reports whether a scenario records a failure of the check of an occasion, and of its operation.
func expects(s *scenario.Scenario, o check.Occasion) bool {
	key, _, _ := strings.Cut(s.Expect, ": ")
	return s.Expects(o.Check) && (o.Op == "" || key == probe.ViolationKey(o.Check, o.Op))
}

// stagesOf returns the line "stages" of the latest run. It is zero unless a suspicion is complete or sought.
func stagesOf(sought string) wire.Stages {
	for _, a := range narrate.Attempts(sought) {
		if a.IsComplete() || a.IsSought {
			return wire.Stages{Suspicion: a.Name, Passed: len(a.Moments), Of: len(a.Stages)}
		}
	}
	return wire.Stages{}
}

// RecoveryHasAsked reports whether the latest run has got as far as a request of its recovery.
func (r *Runner) RecoveryHasAsked() bool { return r.world.Tally.RecoveryHasAsked }

// explainIdle says why the action of the step at an index has had no effect.
func (r *Runner) explainIdle(index int, a scenario.Action) wire.Idle {
	verb := a.Verb.Nemesis()
	result := wire.Idle{Step: index, Why: cmp.Or(verb.Row().Idle, "the node does not run"), Repair: verb.Is(nemesis.Repair)}
	if verb.Row().Name == fault.Callback {
		result.Why += r.otherCallbacks(a)
	}
	if a.Verb.IsLie() {
		result.Why = r.explainIdleLie(a)
	}
	if spec := r.world.Spec(); a.Verb == scenario.Do {
		op := spec.Ops[spec.OpNamed(a.Name)]
		if op.On != 0 {
			result.Why += ", or is not " + strings.ReplaceAll(op.On.String(), " ", " or ")
		}
		if op.Most > 0 {
			result.Why += fmt.Sprintf(", or the operation has had the %d calls that nodes.AtMost allows", op.Most)
		}
	}
	isCrash := a.Verb == scenario.Kill || a.Verb == scenario.PowerCut
	if isCrash && r.world.Tally.Spared {
		result.Why += ", or more nodes without files would crash than c.Tolerated allows"
	}
	if a.Every != "" { // as in "lose every MsgApp"
		result.Why = "no such message is sent there meanwhile"
		kinds := r.world.Kinds()
		if len(kinds) > 0 && !slices.Contains(kinds, a.Every) {
			result.Why += " (" + refusal.Choices(a.Every, "the nodes send", kinds) + ")"
		}
	}
	if a.Before.Nth > 0 { // a crash that waits for a send, write or sync
		result.Why = fmt.Sprintf("that %s does not come before the next heal, the next such step or the recovery", a.Before.Name)
	}
	if r.world.Tally.Shortened && !result.Repair {
		result.Why += ", or the faults before it have used up c.LongestFault"
	}
	result.Why = fmt.Sprintf("%q had no effect: %s", a, result.Why)
	return result
}

// otherCallbacks returns a hint that lists the callbacks on which an action could act, unless its own is among them.
func (r *Runner) otherCallbacks(a scenario.Action) string {
	var names []string
	for _, at := range r.world.Places.Callbacks {
		if at.MayFail || a.Verb == scenario.Stall {
			names = append(names, at.Callback)
		}
	}
	if slices.Contains(names, a.Name) {
		return ""
	}
	return " (" + refusal.Choices(a.Name, "the callbacks that can "+a.Verb.String()+" are", names) + ")"
}
