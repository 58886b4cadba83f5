package refine

import (
	"context"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Any variable may be a secret, so a failure records only its name. A replay that passes is then inconclusive, because
// the value may have changed. To keep that rare, this file finds out by experiment which variables a failure needs.
// That also finds those that the source does not show, as when a dependency reads them or their names are computed.

// tryVariables records which of the shell's variables a failure needs. A failure that is flaky, or whose runs cost
// the timeout or all memory, keeps those that the source shows.
func (r *Refiner) tryVariables(ctx context.Context, f *folder.Failure) error {
	if len(r.Target.Optional) == 0 || !f.Shrinks() || f.Flaky() || f.Ending == wire.Memory {
		return nil
	}
	x := &removal{Refiner: r, failure: f}
	if !x.remove(ctx, r.Target.Optional) {
		if !x.remove(ctx, nil) { // it does not fail with all of them either
			return ctx.Err()
		}
		x.divide(ctx, r.Target.Optional)
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	named := rules.Unrecorded(f.Env)
	isNamed := func(v string) bool { return slices.Contains(named, v) }
	needless := ordered.Filter(x.removed, isNamed)
	f.Env = append(slices.DeleteFunc(slices.Clone(f.Env), isNamed), x.needed...)
	f.Unset = slices.Sorted(slices.Values(slices.Concat(f.Unset, needless)))
	if len(named)+len(x.needed) == 0 {
		return nil
	}
	f.EditScenario(r.Description, func(s *scenario.Scenario) {
		s.Build.Env, s.Build.Unset = f.Env, f.Unset
		if s.Run != 0 && x.latest.Played != nil {
			s.Run = x.latest.Played.Hash
		}
	})
	if len(x.needed) > 0 {
		r.Logf("%s needs $%s, whose value is not recorded (unless it is secret, search with -env %s)",
			f.Name, quote.Line(strings.Join(x.needed, " and $")), quote.Line(x.needed[0]))
	}
	return r.saveMeanwhile(f)
}

// A removal takes away variables for as long as a failure remains.
type removal struct {
	*Refiner
	failure         *folder.Failure
	removed, needed []string
	latest          wire.Outcome // the failing run without the removed ones
}

// remove removes some variables if the failure remains without them, and reports whether it does.
func (x *removal) remove(ctx context.Context, names []string) bool {
	t := x.Target
	t.Unset = slices.Concat(t.Unset, x.removed, names)
	runner := process.NewRunner(t, 2*x.Timeout)
	defer runner.Fresh()
	o, err := runner.Run(ctx, x.failure.Input, false)
	if err != nil || !o.FailsWith(x.failure.Key) { // a harness may refuse to start without a variable
		return false
	}
	x.removed, x.latest = append(x.removed, names...), o
	return true
}

// divide finds the needed variables among some that cannot all be removed.
func (x *removal) divide(ctx context.Context, names []string) {
	if len(names) == 1 {
		x.needed = append(x.needed, names...)
		return
	}
	for _, half := range [][]string{names[:len(names)/2], names[len(names)/2:]} {
		if !x.remove(ctx, half) {
			x.divide(ctx, half)
		}
	}
}
