//go:build go1.27

package environment

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file changes a run in ways that a scenario has no words for; see [wire.Experiment].

// isExperimentsStep reports whether the action at an index of the course is that of the experiment's step.
func (w *World) isExperimentsStep(event int) bool { return w.stepOf(event) == w.Experiment.Step }

// stepOf returns the step of the scenario to which an index of the course belongs.
func (w *World) stepOf(event int) int {
	i := slices.IndexFunc(w.Plan.Parts, func(p course.Part) bool { return p.Event == event })
	if i < 0 {
		return noStep
	}
	return w.Plan.Parts[i].Step
}

// isSelective reports whether the fault at an index of the course meets only the messages that the experiment selects.
func (w *World) isSelective(event int) bool {
	return w.Experiment.Selective && w.isExperimentsStep(event)
}

func (w *World) isSelected(message any) bool {
	return slices.Contains(w.Experiment.Messages, w.nameOf(message)) != w.Experiment.OtherMessages
}

// word leaves out numbers, which differ between messages of one kind, unless they begin a name such as 0-RTT.
var word = regexp.MustCompile(`(\d+-\pL|[\pL_.-])[\pL_.-]*`)

// nameOf returns the kind of a message. Bytes have only one kind, so the first word of c.Describe or of their String
// method takes its place.
func (w *World) nameOf(message any) string {
	_, isStringer := message.(fmt.Stringer)
	if w.spec.Describe != nil || isStringer && reflect.TypeOf(message).Kind() == reflect.Slice {
		if name := word.FindString(w.describe(message)); name != "" {
			return name
		}
	}
	return w.kinds.of(message)
}

// cutSelectively replaces a cut by filters, past which the other messages go on.
func (w *World) cutSelectively(s course.Step, loses bool) bool {
	filter := course.Step{Verb: course.Postpone, Nodes: s.Nodes, To: s.To}
	if loses {
		filter.Verb = course.Lose
	}
	w.addFilter(filter)
	if s.Verb == course.Partition {
		filter.Nodes, filter.To = s.To, s.Nodes
		w.addFilter(filter)
	}
	return true
}

// isMoved reports whether the crash at an index of the course comes at a point of the experiment instead.
func (w *World) isMoved(event int) bool { return w.Experiment.Point != 0 && w.isExperimentsStep(event) }

// crashAtPoint carries out the crash that the experiment has moved. In a node it does not return.
func (m *machine) crashAtPoint() {
	w := m.w
	w.Trail.crashIsDue = false
	for event, s := range w.course.Steps {
		if s.Verb != course.Kill || !w.isMoved(event) {
			continue
		}
		if s.Ends {
			w.schedule(ending{at: w.network.clock + s.For, step: course.Step{Verb: course.Start, Nodes: course.Only(m.id)}})
		}
		m.crash(s.Crash)
		return
	}
}

// linger lets a run that has passed go on for as long as the experiment asks, so that it compares with one that stalls.
func (w *World) linger() {
	x := &w.Experiment
	next := 0
	for poll := 0; w.network.clock-w.recovery.firstBeganAt < x.Until && !w.over; poll++ {
		if x.Requests && poll == next {
			w.askNext(w.members())
			next += w.pauseAfter(poll)
		}
		w.wait(w.spec.Timeout / pollsPerTimeout)
	}
}

// Report adds to p what the experiment has asked of the latest run.
func (w *World) Report(p *wire.Played) {
	if w.recovery.begun {
		p.Recovering = w.Waited() - w.recovery.firstBeganAt
	}
	p.EndsWithRequests = w.Trail.endsWithRequests
	p.Trail = w.Trail.points
	p.Stacks = w.Trail.stacks
	p.Deeds = w.Trail.deeds
	p.Waiters = w.Trail.waiters
}
