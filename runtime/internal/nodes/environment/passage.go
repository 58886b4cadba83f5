//go:build go1.27

package environment

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// passages gives the matcher of suspicions the annotations that nodes pass, and the events of the world.
type passages struct {
	moment int32      // of the latest
	cutOff course.Set // the nodes that have had a partition, and no heal since

	checks    *check.Set
	current   *current
	network   *network.Network
	processes *Processes
	timeline  *timeline
	turn      *turn
	verdict   *Verdict
}

func (pa *passages) reset() { pa.moment, pa.cutOff = 0, 0 }

// nodeValues has for each node what stands for it in a suspicion.
var nodeValues = func() (values [course.MaxNodes]uint64) {
	for id := range values {
		values[id] = probe.TextValue(course.Name(id))
	}
	return values
}()

// onPassage is called when the program passes or misses an annotation. Like onVisit it ignores the calls from checks.
func (pa *passages) onPassage(p probe.Passage) {
	if running := pa.turn.running; running != nil && !running.ended {
		pa.moment++
		pa.match(&p, running.ID())
	}
}

// happen reports an event of the world, which is one moment for all its nodes and places.
func (pa *passages) happen(nodes course.Set, places ...probe.ID) {
	pa.moment++
	for _, place := range places {
		for node := range nodes.Each {
			pa.match(&probe.Passage{Place: place}, node)
		}
	}
}

// match gives a passage of a node to the matcher.
func (pa *passages) match(p *probe.Passage, node int) {
	if pa.verdict.over || !(probe.Run{}).Awaits(p.Place) {
		return
	}
	p.Moment, p.Node = pa.moment, nodeValues[pa.current.spec.Identity(node)]
	v := probe.Run{}.Match(p, func(a probe.Advance) {
		if a.Distance == 0 && probe.Tracing() {
			pa.timeline.noteStage(a, *p, node)
		}
		if pa.current.guide != nil {
			pa.current.guide.Advance(a, node)
		}
	})
	if v != nil && !pa.processes.machines[node].isFaulty {
		pa.verdict.fail(v.Oracle, "", "%s (%s)", strings.TrimSpace(v.Detail), v.Pos)
	}
}

// noteCrash reports the end of a node's process. The power cut comes first, so that it can be the stage of an attempt
// that forbids other crashes.
func (m *machine) noteCrash(c course.Crash) {
	if c.Loses == course.LosesNothing {
		m.w.passages.happen(course.Only(m.id), probe.PlaceCrash)
	} else {
		m.w.passages.happen(course.Only(m.id), probe.PlacePowerCut, probe.PlaceCrash)
	}
}

// noteRequest reports that a node gets a request, or that it has answered one.
func (pa *passages) noteRequest(place probe.ID, node int, id uint64) {
	if (probe.Run{}).Awaits(place) {
		op := pa.current.spec.Ops[pa.checks.History.Requests[id-1].Op].Name
		pa.moment++
		pa.match(&probe.Passage{Place: place, Values: [probe.MaxValues]uint64{probe.TextValue(op), id}}, node)
	}
}

// notePartition reports that the links between two sides have been cut.
func (pa *passages) notePartition(one, other course.Set) {
	smaller := one | other
	if a, b := pa.current.spec.Count(one), pa.current.spec.Count(other); a < b {
		smaller = one
	} else if b < a {
		smaller = other
	}
	pa.cutOff |= smaller
	pa.happen(smaller, probe.PlacePartition)
}

// noteHeal reports the nodes of earlier partitions that no longer have a link that is cut.
func (pa *passages) noteHeal() {
	healed := pa.cutOff
	if healed == 0 {
		return
	}
	for from := range pa.processes.machines {
		if stalled := pa.network.Stalled(from); stalled != 0 {
			healed &^= stalled | course.Only(from)
		}
	}
	pa.cutOff &^= healed
	pa.happen(healed, probe.PlaceHeal)
}
