//go:build go1.27

package environment

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file gives the matcher of suspicions the annotations that nodes pass, and the events of the world.

// passages is what the world knows of the passages of a run.
type passages struct {
	moment int32      // of the latest
	cutOff course.Set // the nodes that have had a partition, and no heal since
}

// nodeValues has for each node what stands for it in a suspicion.
var nodeValues = func() (values [course.MaxNodes]uint64) {
	for id := range values {
		values[id] = probe.TextValue(course.Name(id))
	}
	return values
}()

// onPassage is called when the program passes or misses an annotation. Like onVisit it ignores the calls from checks.
func (w *World) onPassage(p probe.Passage) {
	if running := w.running; running != nil && !running.ended {
		w.passages.moment++
		w.match(&p, running.ID())
	}
}

// happen reports an event of the world, which is one moment for all its nodes and places.
func (w *World) happen(nodes course.Set, places ...probe.ID) {
	w.passages.moment++
	for _, place := range places {
		for node := range nodes.Each {
			w.match(&probe.Passage{Place: place}, node)
		}
	}
}

// match gives a passage of a node to the matcher.
func (w *World) match(p *probe.Passage, node int) {
	if w.over || !(probe.Run{}).Awaits(p.Place) {
		return
	}
	p.Moment, p.Node = w.passages.moment, nodeValues[w.spec.Identity(node)]
	v := probe.Run{}.Match(p, func(a probe.Advance) {
		if a.Distance == 0 && probe.Tracing() {
			w.noteStage(a, *p, node)
		}
		if w.guide != nil {
			w.guide.Advance(a, node)
		}
	})
	if v != nil && !w.machines[node].isFaulty {
		w.fail(v.Oracle, "", "%s (%s)", strings.TrimSpace(v.Detail), v.Pos)
	}
}

// noteCrash reports the end of a node's process. The power cut comes first, so that it can be the stage of an attempt
// that forbids other crashes.
func (m *machine) noteCrash(c course.Crash) {
	if c.Loses == course.LosesNothing {
		m.w.happen(course.Only(m.id), probe.PlaceCrash)
	} else {
		m.w.happen(course.Only(m.id), probe.PlacePowerCut, probe.PlaceCrash)
	}
}

// noteRequest reports that a node gets a request, or that it has answered one.
func (w *World) noteRequest(place probe.ID, node int, id uint64) {
	if (probe.Run{}).Awaits(place) {
		op := w.spec.Ops[w.clients.requests[id-1].op].Name
		w.passages.moment++
		w.match(&probe.Passage{Place: place, Values: [probe.MaxValues]uint64{probe.TextValue(op), id}}, node)
	}
}

// notePartition reports that the links between two sides have been cut.
func (w *World) notePartition(one, other course.Set) {
	smaller := one | other
	if a, b := w.spec.Count(one), w.spec.Count(other); a < b {
		smaller = one
	} else if b < a {
		smaller = other
	}
	w.passages.cutOff |= smaller
	w.happen(smaller, probe.PlacePartition)
}

// noteHeal reports the nodes of earlier partitions that no longer have a link that is cut.
func (w *World) noteHeal() {
	healed := w.passages.cutOff
	if healed == 0 {
		return
	}
	for from := range w.machines {
		if held := w.network.held[from]; held != 0 {
			healed &^= held | course.Only(from)
		}
	}
	w.passages.cutOff &^= healed
	w.happen(healed, probe.PlaceHeal)
}
