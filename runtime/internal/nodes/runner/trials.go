//go:build go1.27

package runner

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/trial"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/retrial"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
)

// trials is what a runner needs for the answers to goals.
type trials struct {
	chronicler *environment.Chronicler // nil unless the program has goals
	rng        *mutate.RNG
	next       *retrial.Run // the next drawn run, or nil
	latest     *retrial.Run // the latest run of the search, or nil if that was no trial
}

// KeepChronicles implements [run.Nodes].
func (r *Runner) KeepChronicles() (noteBin func(bin uint32)) {
	r.trials.chronicler = r.world.KeepChronicles()
	return r.trials.chronicler.NoteBin
}

// drawnCourse returns the course of the latest run of the search.
func (r *Runner) drawnCourse() *course.Course {
	if t := r.trials.latest; t != nil {
		return &t.Course
	}
	return &r.search.Course
}

// keepAsBase makes a base of the latest run of the search.
func (r *Runner) keepAsBase() trial.Base {
	base := *r.drawnCourse()
	base.Steps = slices.Clone(base.Steps)
	return func(order trial.Order) bool {
		r.trials.next = retrial.New(r.world, r.trials.rng, base, order)
		return r.trials.next != nil
	}
}
