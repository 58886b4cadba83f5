//go:build go1.26

package environment

import (
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file marks the stages of suspicions in the timeline. Only the end of a run shows which attempts have got
// furthest, so each stage that is passed reserves a place there.

// A passedStage is a passage that has taken an attempt further.
type passedStage struct {
	ijon.Passage
	suspicion *ijon.Suspicion
	stage     int
	record    wire.Record // without its text
	add       func(wire.Record)
}

func (w *World) noteStage(a ijon.Advance, p ijon.Passage, node int) {
	r := wire.Record{At: w.Waited(), Kind: wire.NodeAction, Name: wire.StagePassed, Machine: course.Name(node)}
	if isWork := p.Place >= 0 || p.Place == ijon.PlaceAnswer; isWork { // no message causes the other events
		r.After = w.history.cause
	}
	suspicion := ijon.Run{}.Suspicions()[a.Suspicion]
	w.history.stages = append(w.history.stages, passedStage{p, suspicion, a.Stage, r, narrate.Reserve()})
}

// traceStages adds the records of the stages, at the end of the run.
func (w *World) traceStages() {
	for _, a := range narrate.Attempts(w.Sought) {
		for stage, moment := range a.Moments {
			i := slices.IndexFunc(w.history.stages, func(s passedStage) bool {
				return s.suspicion == a.Suspicion && s.stage == stage && s.Moment == moment
			})
			if i < 0 { // an earlier run has passed it, and its caller has not cleared the attempts
				continue
			}
			s := &w.history.stages[i]
			s.record.Text = a.Mark(stage, &s.Passage)
			s.add(s.record)
		}
	}
}
