//go:build go1.27

package workload

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A verdict is what a run without a failure has shown.
type verdict struct {
	done      wire.Workloads // its operations
	spent     int            // of the budget
	undecided string         // the first reason

	finalWrite action // until its check is made, which a cluster leaves out if it is known to fail
}

// count adds an operation that has ended to the verdict, and to the report.
func (d *driver) count(o *op) {
	k := d.done.Kind(d.name, o.kind())
	if k.Count(o.outcome()); o.err != nil && k.Error == "" {
		k.Error = clip(o.err.Error())
	}
	if run := d.run(); run != nil {
		if run.Count(d.name, k.Name, o.outcome(), o.err); o.ok() {
			run.Succeeded(o.ended)
		}
	}
}

// unproven reports whether operations of a kind were made, and none has succeeded.
func (d *driver) unproven(kind string) bool {
	for _, k := range d.done.Kinds {
		if k.Name == kind {
			return k.OK == 0
		}
	}
	return false
}

// finallyTries gives a kind of operation that has never succeeded a chance without faults or
// contention. Only the verdict depends on it.
func (d *driver) finallyTries(kind string, do action) {
	d.finally(checkDecided, func() error {
		for _, machine := range d.machines() {
			if d.unproven(kind) {
				do(route{d.checker, machine})
			}
		}
		return nil
	})
}

// afford takes n comparisons from the budget, if it has them.
func (d *driver) afford(n int) bool {
	if n <= d.Budget-d.spent {
		d.spent += n
		return true
	}
	if d.undecided == "" {
		d.cannotDecide(fmt.Sprintf("the budget of %d is spent after %s (raise Options.Budget, or lighten the load with Options.Pause)", d.Budget, count(d.ops, "operation")))
	}
	return false
}

// cannotDecide notes that a check may have missed a fault. The reason ends with what to change.
func (d *driver) cannotDecide(why string) {
	if d.undecided != "" {
		return
	}
	d.undecided = why
	if run := d.run(); run != nil {
		run.CannotDecide(d.name + ": " + why)
	}
}

// needTwo leaves the run undecided if a check that compares machines has had the answers of fewer
// than two, unless the cluster has no more.
func (d *driver) needTwo(answered int) {
	if answered < 2 && len(d.cluster.Machines()) > 1 {
		d.cannotDecide("fewer than two machines have answered, so none were compared (name each in Options.Machines, and return Rejected only for one that takes no part)")
	}
}

// doubtUnproven leaves a run without faults undecided if a kind of operation has never succeeded:
// it tests nothing, and may exempt values from the checks. For reads that holds with faults too. Such a run gets here if
// the failure of its final read is known.
func (d *driver) doubtUnproven() {
	run := d.run()
	for _, k := range d.done.Kinds {
		if k.OK == 0 && run != nil && run.Faultless() {
			d.cannotDecide(fmt.Sprintf("no %s has succeeded in a run without faults; the first of %d failed with %q (fix that function of the harness)", k.Name, k.Total(), k.Error))
		}
	}
	if d.unproven("read") {
		d.cannotDecide("no read has succeeded, so the history can contradict nothing (fix the known failure of the reads first)")
	}
}

// conclude adds the last check, which gives the verdict on a history without a failure.
func (d *driver) conclude() {
	d.finallyRewrites()
	d.finally(checkDecided, func() error {
		for _, k := range d.done.Kinds {
			if write := d.finalWrite; write != nil && k.OK == 0 {
				d.finalWrite = nil
				_ = d.somewhere(write) // it is counted, as those of finallyTries are
			}
		}
		printLine(d.name + ": " + d.done.Summary(d.name))
		switch d.doubtUnproven(); {
		case d.undecided == "":
			printLine(d.name + ": no contradiction in " + count(d.ops, "operation"))
		case d.MustDecide:
			d.cluster.Violated(checkDecided, "%s", d.undecided)
		default:
			printLine(d.name + ": not decided: " + d.undecided)
		}
		return nil
	})
}
