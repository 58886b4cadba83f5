//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file marks the stages of suspicions in the timeline. Only the end of a run shows which attempts have got
// furthest, so each stage that is passed reserves a place there.

// A passedStage is a passage that has taken an attempt further.
type passedStage struct {
	probe.Passage
	suspicion *probe.Suspicion
	stage     int
	record    wire.Record // without its text
	add       func(wire.Record)
}

func (tl *timeline) noteStage(a probe.Advance, p probe.Passage, node int) {
	r := wire.Record{At: tl.clocks.Now(), Kind: wire.NodeAction, Name: wire.StagePassed, Machine: course.Name(node)}
	if isWork := p.Place >= 0 || p.Place == probe.PlaceAnswer; isWork { // no message causes the other events
		r.After = tl.history.cause
	}
	suspicion := probe.Run{}.Suspicions()[a.Suspicion]
	tl.history.stages = append(tl.history.stages, passedStage{p, suspicion, a.Stage, r, narrate.Reserve()})
}

// traceStages adds the records of the stages, at the end of the run.
func (tl *timeline) traceStages() {
	for _, a := range narrate.Attempts(tl.options.Sought) {
		next := 0 // an event of several nodes may pass a stage twice at one moment
		for _, s := range tl.history.stages {
			if next < len(a.Moments) && s.suspicion == a.Suspicion && s.stage == next && s.Moment == a.Moments[next] {
				s.record.Text = a.Mark(next, &s.Passage)
				s.add(s.record)
				next++
			}
		}
	}
}
