//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Options are what the user of a world may set between its runs.
type Options struct {
	Plan   *course.Plan // if set, the timeline of the next run names the steps of this plan
	Sought string       // a suspicion whose stages that timeline marks in any case, or ""

	// OnDraw, if set, is called when a guided run begins, and whenever the guide has changed c.Steps[from:].
	OnDraw func(c *course.Course, from int)

	// Searching is set during a search. A run that decides and answers nothing then fails a check of progress only
	// after an earlier run has been conclusive. Until then, the harness is more likely unfinished than the library
	// wrong.
	Searching bool

	// IsKnown, if set, reports whether the user has accepted a failure. A run goes on past those; see passed.go.
	IsKnown func(*run.Failure) bool

	// LongestEvent is the CPU time after which a node that is still in a loop hangs. With 0 no node does.
	LongestEvent time.Duration

	// Experiment is how the next runs differ from their course in ways that a scenario has no words for, and what they
	// record.
	Experiment wire.Experiment
}

// isExperimentsStep reports whether the action at an index of the course is that of the experiment's step.
func (o *Options) isExperimentsStep(event int) bool { return o.stepOf(event) == o.Experiment.Step }

// stepOf returns the step of the scenario to which an index of the course belongs.
func (o *Options) stepOf(event int) int {
	i := slices.IndexFunc(o.Plan.Parts, func(p course.Part) bool { return p.Event == event })
	if i < 0 {
		return noStep
	}
	return o.Plan.Parts[i].Step
}

// isSelective reports whether the fault at an index of the course meets only the messages that the experiment selects.
func (o *Options) isSelective(event int) bool {
	return o.Experiment.Selective && o.isExperimentsStep(event)
}

// isMoved reports whether the crash at an index of the course comes at a point of the experiment instead.
func (o *Options) isMoved(event int) bool {
	return o.Experiment.Point != 0 && o.isExperimentsStep(event)
}
