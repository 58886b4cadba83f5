//go:build go1.26

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/monitor"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// follow plays the planned steps of a run, up to the cue of the last one. It reports whether that has come.
func (r *run) follow(steps []Step) (came bool) {
	if len(steps) > 0 && len(r.ops) > 0 {
		r.swarm = r.newSwarm()
	}
	came = true
	for i := 0; i+1 < len(steps) && r.going(); i++ {
		a, next := nothing, steps[i+1]
		if came {
			a = r.planned(&steps[i])
		}
		if steps[i].Edit != Same && next.When == nil && a.Verb == scenario.Do { // it needs time of its own
			next.At += r.waitAfter(&a)
		}
		var w monitor.Wants
		if next.When != nil {
			r.Table.WatchTrigger(next.When, &w)
		}
		came = r.await(a, next.At, w) != nil || next.When == nil
	}
	return came
}

// waitAfter returns how long a call takes.
func (r *run) waitAfter(a *scenario.Action) time.Duration {
	if o := r.variant.named[a.Name]; a.Verb == scenario.Do && o != nil {
		return o.latency() + r.pace.Time(r.RNG)
	}
	return r.pace.Time(r.RNG)
}

// planned returns the action of a planned step, for the state in which the run is.
func (r *run) planned(step *Step) scenario.Action {
	a := step.Action
	switch {
	case step.Edit == NewCall && len(r.ops) > 0:
		return r.insertedCall()
	case step.Edit == Moved:
		a = r.movedCall(a)
	case step.Edit == Varied && a.Verb == scenario.Do:
		a = r.variedCall(a)
	case step.Edit == Varied && r.at.Triggered:
		a, _ = r.faultAt(nil)
		return a
	case step.Edit != Same:
		return r.randomFault()
	}
	a = r.repeated(a)
	if r.at.Triggered && a.Verb == step.Verb {
		r.last().Delay = step.Delay
	}
	return a
}

// repeated returns an action of another run as this one can take it now, which may be not at all.
func (r *run) repeated(a scenario.Action) scenario.Action {
	if !r.mayRepeat(&a) {
		return nothing
	}
	a, permitted := r.permit(a)
	if !permitted {
		return nothing
	}
	return a
}

// mayRepeat reports whether the run can take an action of another run. A call may be of a variant with other
// arguments. A machine that has started cannot join, since it would not have started in the replay.
func (r *run) mayRepeat(a *scenario.Action) bool {
	if a.Verb != scenario.Do {
		return !fault.Moves[a.Verb].Has(fault.AtStart)
	}
	o := r.variant.named[a.Name]
	if o == nil {
		return false
	}
	for _, given := range a.Args {
		arg := o.Arg(given.Name)
		if arg == nil || !arg.Draws(given.Value) && (arg.Check == nil || arg.Check(given.Value) != nil) {
			return false
		}
	}
	return true
}
