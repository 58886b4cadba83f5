package causes

import (
	"cmp"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"maps"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A run is what a census has recorded of one execution of a scenario.
type run struct {
	trait.Run           // the traits without those of the last moments before a violation
	whole     trait.Run // all traits
	outcome   wire.Outcome
	scenario  *scenario.Scenario
	actions   []action // in order of time
}

// An action is a step that has had an effect.
type action struct {
	step int
	at   time.Duration
}

// lastMoments is the time before a violation in which traits are its consequences.
const lastMoments = 5 * time.Millisecond

// census runs a scenario for its record. It returns nil for a run that has not ended in order.
func census(l *lab.Lab, s *scenario.Scenario) (*run, error) {
	o := l.Census(s)
	in, err := repro.Reported(o)
	s = in.Scenario
	if s == nil {
		return nil, cmp.Or(err, l.Err())
	}
	c := &run{Run: trait.Of(o), outcome: o, scenario: s}
	c.whole = c.Run
	if end := time.Duration(o.Played.Digest.Length); o.Ending != wire.OK {
		c.Traits = maps.Clone(c.Traits)
		maps.DeleteFunc(c.Traits, func(_ trait.Trait, s trait.Sighting) bool { return s.At > end-lastMoments })
	}
	for _, rec := range o.Played.Records {
		if rec.Kind != wire.Acted && rec.Kind != wire.Struck || rec.Step < 0 || rec.Step >= len(s.Steps) {
			continue
		}
		switch step := s.Steps[rec.Step]; {
		case rec.Kind == wire.Struck:
			c.actions = append(c.actions, action{rec.Step, rec.At + step.Delay})
		case edit.Acts(step) && !step.When.Window() && !slices.ContainsFunc(o.Played.Idle, func(i wire.Idle) bool { return i.Step == rec.Step }):
			c.actions = append(c.actions, action{rec.Step, rec.At})
		}
	}
	return c, nil
}

// hotVisits is the fewest visits of a state that a census records before it leaves out the rest.
const hotVisits = 100

// at reports whether an action comes at the state of a move. If not, unknown reports whether the
// state is so frequent that the census has left out its visits.
func (r *run) at(m cause.Move, a action) (is, unknown bool) {
	step := r.scenario.Steps[a.step]
	if m.When == nil || awaitedBy(m, step) {
		return true, false
	}
	visits := 0
	for _, rec := range r.outcome.Played.Records {
		if rec.At > a.at {
			break
		}
		switch {
		case !visitedIn(m, rec):
		case rec.Kind == wire.Capped:
			unknown = unknown || visits >= hotVisits
		case isInTime(m, a.at-rec.At) || isInTime(m, a.at-rec.At-r.stopped(m, rec.At, a)):
			return true, false
		default:
			visits++
		}
	}
	return false, unknown
}

// stopped returns for how long other steps have stopped a goroutine, a machine or an fsync, between the time
// since and the action until. The state of a move lasts that much longer. A state that lasts for tens of
// milliseconds may end with the next request, so for such a state the time in which the clients are cut off
// counts too.
func (r *run) stopped(m cause.Move, since time.Duration, until action) (all time.Duration) {
	for _, a := range r.actions {
		step := r.scenario.Steps[a.step]
		lasts := step.For
		if lasts < 0 {
			lasts = until.at
		}
		overlap := func(lasts time.Duration) time.Duration { return max(0, min(a.at+lasts, until.at)-max(a.at, since)) }
		switch {
		case a == until:
		case step.Verb == scenario.Delay:
			all += overlap(step.By)
		case step.Verb == scenario.Pause, m.Within >= lateBy[0] && cutsClients(step):
			all += overlap(lasts)
		case step.Verb == scenario.SlowDisk:
			all += min(overlap(lasts), 2*step.By) // a file and its directory
		}
	}
	return min(all, until.at-since)
}

func cutsClients(s scenario.Step) bool {
	return (s.Verb == scenario.Partition || s.Verb == scenario.Block) && slices.Contains(slices.Concat(s.Target.Names, s.Other.Names), scenario.Clients)
}

// mayMake reports whether an action makes a move, or might do so at a visit that the census has left out.
func (r *run) mayMake(m cause.Move, a action) bool {
	if !madeBy(m, moveOf(r.scenario.Steps[a.step])) {
		return false
	}
	is, unknown := r.at(m, a)
	return is || unknown
}

// most reports whether more than half of some elements satisfy f.
func most[T any](all []T, f func(T) bool) bool { return 2*ordered.Count(all, f) > len(all) }

func (r *run) has(t trait.Shared) bool { return t.In(r.Run) }
