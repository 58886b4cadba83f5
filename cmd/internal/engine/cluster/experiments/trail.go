package experiments

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A trail is the points of one run.
type trail struct {
	*wire.Played
	fails bool
	exits bool       // a machine ends by itself
	facts wire.Facts // the facts of its failure
}

// trail runs a variant for its points. After an error the trail is empty.
func (q *inquiry) trail(v experiment.Variant) trail {
	v.Trail = true
	if o := q.Lab.One(v.InLab()); o.Played != nil {
		return trail{o.Played, q.Lab.Same(o), o.Check == wire.ExitCheck, symptom.Of(o).Facts}
	}
	return trail{Played: new(wire.Played)}
}

// acted returns a mark for each machine on which a step has acted.
func (t trail) acted(step int) []wire.Point {
	return ordered.Filter(t.Trail, func(p wire.Point) bool { return p.Kind == wire.PointActed && p.Step == step })
}

// changesDisk reports whether the machine of some mark has changed or synced its disk until an instant.
func (t trail) changesDisk(marks []wire.Point, until time.Duration) bool {
	return slices.ContainsFunc(t.Trail, func(p wire.Point) bool { return p.IsOfDisk() && p.At <= until && onAny(marks, p.Machine) })
}

// armed returns when a step has begun to wait for its cue.
func (t trail) armed(step int) time.Duration {
	if step == 0 {
		return 0
	}
	return t.Acted[step-1]
}

// lastUntil returns the index of the last of some points that is no later than an instant, or -1.
func lastUntil(points []wire.Point, at time.Duration) int {
	n, _ := slices.BinarySearchFunc(points, at+1, func(p wire.Point, at time.Duration) int { return int(p.At - at) })
	return n - 1
}

// place returns a point for a reader.
func (t trail) place(role string, p wire.Point) experiment.Place {
	return experiment.Place{Role: role, At: p.At, Machine: p.Machine, What: describe(p), Call: p.Kind != wire.PointSite && p.Kind != wire.PointTrigger, Stack: trait.Shorten(t.callers(p))}
}

// callers returns the stack of a point without the functions that annotations are turned into.
func (t trail) callers(p wire.Point) []wire.Frame {
	return slices.DeleteFunc(slices.Clone(t.CallersOf(p)), func(f wire.Frame) bool { return strings.Contains(f.Func, ".ijongo_") })
}

// describe says what a goroutine has done at a point.
func describe(p wire.Point) string {
	text := strings.TrimSpace(p.Kind + " " + p.Name)
	switch {
	case p.Kind == wire.PointSite && p.Name == "":
		text = "the call of the function"
	case p.Kind == wire.PointSite:
		text = quote.Code(p.Name)
	case p.Kind == wire.PointSend && p.Name == scenario.Clients:
		text = "send to a client"
	case (p.Kind == wire.PointSend || p.Kind == "connect") && p.Name != "":
		text = p.Kind + " to " + p.Name
	case p.To != "":
		text += " to " + p.To
	}
	if p.Err != "" {
		text += ": " + p.Err
	}
	return text
}

// lastWords returns where a machine has printed its last line, if the failure is that it has exited or has
// printed that line.
func (t trail) lastWords() *experiment.Place {
	if !t.facts.Exited && (t.facts.Line == "" || t.facts.Recovered) { // a panic has its stack
		return nil
	}
	for _, p := range slices.Backward(t.Trail) {
		if p.Kind == wire.PointPrint && p.Stack != 0 && p.Machine == t.facts.Machine {
			place := t.place("prints", p)
			place.What, place.Stack = "the last log line", trait.Shorten(trait.OutsideLoggers(t.CallersOf(p)))
			return &place
		}
	}
	return nil
}
