//go:build go1.27

package retrial

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/trial"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A director takes the steps of a direct trial, which causes only what the stages of a suspicion name.
type director struct {
	*Run
	suspicion int // its index
	stages    []probe.Stage

	passed, node int           // the stages that the run has passed, and the node of the latest
	attempts     int           // at the next stage
	back         time.Duration // when the long fault ends, or 0 before it
	outlastFault func() bool
}

// beDirect makes r a direct trial, with the settings of its base. It returns nil if the stages name no fault.
func (r *Run) beDirect() *Run {
	all := probe.Run{}.Suspicions()
	i := slices.IndexFunc(all, func(s *probe.Suspicion) bool { return s.Name == r.order.Direct })
	if i < 0 || !slices.ContainsFunc(all[i].Stages, trial.NamesFault) {
		return nil
	}
	d := &director{Run: r, suspicion: i, stages: all[i].Stages, node: -1}
	d.outlastFault = r.outlast(&d.back)
	r.direct, r.Course.Seed, r.Course.Steps, r.Course.Away = d, r.rng.Next(), nil, 0
	r.parts = []func() bool{r.calmDown, d.approach, d.outlastFault, r.calmDown}
	return r
}

func (d *director) advance(a probe.Advance, node int) {
	if a.Suspicion == d.suspicion && a.Distance == 0 && a.Stage >= d.passed {
		d.passed, d.node, d.attempts = a.Stage+1, node, 0
	}
}

// approach takes a step towards the next stage. It is done after the last stage, or if the next one does not come.
func (d *director) approach() bool {
	const waits, mostAttempts = 3, 8
	if d.passed == len(d.stages) || d.attempts == mostAttempts {
		return true
	}
	stage, isInFault := d.stages[d.passed], d.back > d.world.Waited()
	// A stage in the code may need the fault to last, unless a later stage waits for its end.
	needsEnd := trial.EndsFault(stage) || d.attempts >= waits && !slices.ContainsFunc(d.stages[d.passed:], trial.EndsFault)
	if isInFault && needsEnd && !d.outlastFault() {
		return false
	}
	switch d.attempts++; {
	case stage.Place == probe.PlaceRequest || stage.Place == probe.PlaceAnswer:
		d.request(&stage)
	case trial.NamesFault(stage) && !isInFault:
		d.beginFault(&stage)
	case d.attempts > waits:
		d.call()
	}
	if d.attempts > 1 {
		d.wait(time.Duration(d.attempts) * d.timeout())
	}
	return false
}

// nodeFor draws one of some nodes on which a stage may be. Mostly that is the node of the stage before.
func (d *director) nodeFor(stage *probe.Stage, among course.Set) course.Set {
	var fit course.Set
	for id := range among.Each {
		if stage.MayBeOn(course.Name(id)) {
			fit |= course.Only(id)
		}
	}
	if d.node >= 0 && fit&course.Only(d.node) != 0 && d.rng.Intn(2+d.attempts) < 2 {
		return course.Only(d.node)
	}
	if fit == 0 {
		fit = among
	}
	return d.oneOf(fit)
}

func (d *director) request(stage *probe.Stage) {
	ops := d.world.Spec().Ops
	var fit []int
	for op := range ops {
		if stage.MayBeOf(ops[op].Name) && d.world.Processes.Callees(op) != 0 {
			fit = append(fit, op)
		}
	}
	if len(fit) > 0 {
		op := fit[d.rng.Intn(len(fit))]
		d.add(course.Step{Verb: nemesis.Do, Nodes: d.nodeFor(stage, d.world.Processes.Callees(op)), Op: op, Args: d.rng.Intn(ops[op].Combinations())})
	}
}

// beginFault begins the fault that a stage names. Only the first one is long.
func (d *director) beginFault(stage *probe.Stage) {
	lasts := min(d.timeout(), d.order.Lasts)
	if d.back == 0 {
		lasts = d.order.Lasts
	}
	if s, ok := d.fault(trial.Causes(*stage)[0].String(), d.nodeFor(stage, d.all()), lasts); ok {
		d.add(s)
		d.back = d.world.Waited() + lasts
	}
}
