package stored

import (
	"context"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Debug runs the input with a stop for a debugger, and calls stopped when the machine waits for it.
// It returns the outcome, and the hash of the same run without the stop.
func (in *Input) Debug(ctx context.Context, stop wire.Stop, stopped func(wire.Stopped)) (o wire.Outcome, hash uint64, err error) {
	plain, err := in.runToDebug(ctx, stop)
	if err != nil {
		return o, 0, err
	}
	in.Target.Logf("linking %s for a debugger", in.Target.Name)
	t, came := in.runner.Target(), false
	if t.Binary, err = build.ForDebugger(in.Target.Context(ctx), in.Target.Package, "", t.Binary); err != nil {
		return o, 0, err
	}
	o, err = process.Debug(ctx, t, plain.Input, stop, func(at wire.Stopped) {
		came = true
		stopped(at)
	})
	switch {
	case err != nil:
	case o.Played == nil || o.Played.Hash == 0 && o.Ending == wire.Failed:
		err = in.errorf("-debug %s: %s", stop.Machine, strings.TrimSpace(o.Text))
	case !came:
		err = in.errorf("-debug %s: the machine does not run from then on (name an earlier time; the timeline has them)", stop.Machine)
	}
	return o, plain.Played.Hash, err
}

// runToDebug returns the run that Replay would show.
func (in *Input) runToDebug(ctx context.Context, stop wire.Stop) (wire.Outcome, error) {
	o, err := in.Run(ctx, in.Flat.Data, false)
	if err == nil {
		err = in.debuggable(o, stop)
	}
	if err != nil || o.Ending != wire.OK || !in.IsScenario() {
		return o, err
	}
	v, err := in.JudgeScenario(ctx, 0)
	if err != nil || v.Outcome.Ending == wire.OK || v.Outcome.Played == nil {
		return o, err
	}
	in.Target.Logf("the scenario fails with seed %d", v.Seed)
	return v.Outcome, nil
}

// debuggable returns an error that says why the run cannot be made with the stop, or nil if it can.
func (in *Input) debuggable(o wire.Outcome, stop wire.Stop) error {
	switch err := in.Engine.Refuse(engine.Debug, in.Target.Name); {
	case err != nil:
		return in.errorf("-debug: %v", err)
	case o.Played == nil:
		return in.errorf("-debug: the run does not end in order: %s", quote.Line(o.Key))
	case o.Played.Refused != nil && in.Scenario != nil:
		m := o.Played.Refused
		return in.Scenario.Errorf(scenario.Pos{Line: m.Line, Col: m.Col}, "%s: %s", rules.NoLongerApplies, m.Text)
	}
	if machines := append(o.Played.Machines, scenario.Clients); !slices.Contains(machines, stop.Machine) {
		return in.errorf("-debug %s: no such machine (there are %s)", stop.Machine, strings.Join(machines, ", "))
	}
	return nil
}
