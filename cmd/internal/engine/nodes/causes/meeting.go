package causes

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Fates has what becomes of a message, by the kind of its point.
var Fates = map[string]string{
	scenario.Lose.String(): "lost", scenario.Postpone.String(): "late", scenario.Reorder.String(): "late", scenario.Duplicate.String(): "duplicated",
}

// messagesMet returns the messages that the fault of a step has met. A cut has some only in a selective experiment.
func messagesMet(p *wire.Played, step int) []wire.Point {
	return ordered.Filter(p.Trail, func(point wire.Point) bool { return point.Step == step && Fates[point.Kind] != "" })
}

// NamesOf returns the names of some points, each once.
func NamesOf(points []wire.Point) (names []string) {
	for _, p := range points {
		names = ordered.Add(names, p.Name)
	}
	return names
}

// A Meeting is the messages that the fault of a step of nodes has to meet.
type Meeting struct {
	Messages   []wire.Point
	Experiment wire.Experiment // in which the fault meets only these
	Played     *wire.Played    // its run
}

// MeetingOf finds the meeting of a step, which has no messages if they are not known. A lasting fault meets many kinds
// of message, so it spares one after the other.
func MeetingOf(l *lab.Lab, s *scenario.Scenario, step int) Meeting {
	only := func(names []string, others bool) wire.Experiment {
		return wire.Experiment{Selective: true, Step: step, Messages: names, OtherMessages: others}
	}
	meeting := func(x wire.Experiment) Meeting {
		p, fails := l.Trail(lab.With(s, x))
		if !fails {
			return Meeting{}
		}
		return Meeting{messagesMet(p, step), x, p}
	}
	if isLasting := !s.Steps[step].Verb.TakesMessages() || s.Steps[step].Every != ""; !isLasting {
		return meeting(wire.Experiment{})
	}
	names := NamesOf(meeting(only(nil, true)).Messages)
	for _, name := range slices.Backward(slices.Clone(names)) {
		rest := ordered.Filter(names, func(other string) bool { return other != name })
		if l.FailsIn(lab.With(s, only(rest, false))) {
			names = rest
		}
	}
	return meeting(only(names, false))
}

// kindsMet returns the kinds of message that some steps have to meet, or nil if that is not known of each step.
func kindsMet(l *lab.Lab, s *scenario.Scenario, steps []int) []string {
	var all []wire.Point
	for _, step := range steps {
		messages := MeetingOf(l, s, step).Messages
		if len(messages) == 0 {
			return nil
		}
		all = append(all, messages...)
	}
	return slices.Sorted(slices.Values(NamesOf(all)))
}
