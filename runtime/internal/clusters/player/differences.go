//go:build go1.27

package player

import (
	"fmt"
	"os"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// This file turns the differences between two views into failures, each with a hint.

// failMachines is failViews for the view through a machine, which differs from that through the first one.
func (vw *views) failMachines(base *baseline, machine string, found []view.Difference, waited time.Duration) (uncovered bool) {
	first, waited := vw.viewers()[0], waited.Round(time.Second)
	if found[0].Silent {
		return vw.failViews(answeredCheck, found, func(found []view.Difference) string {
			return fmt.Sprintf("%s gets %s through %s, for %v after the faults", found[0].Place, found[0].Is, machine, waited)
		}, view.Machines)
	}
	return vw.failViews(machinesCheck, found, func(found []view.Difference) string {
		return fmt.Sprintf("%s differs between %s and %s, for %v after the faults\n%s", found[0].Place, first, machine, waited,
			view.Format(caption(first, base.at), caption(machine, Now()), found))
	}, view.Machines)
}

func caption(machine string, at time.Duration) string {
	return fmt.Sprintf("through %s at %v", machine, at.Round(time.Millisecond))
}

// failViews fails the run for the differences that are not known. Each is judged alone, so that a known one hides
// no other. If all are known, later views leave them out. It then reports whether those have more answers, since
// a view ends at a call without one.
func (vw *views) failViews(check string, found []view.Difference, describe func([]view.Difference) string, c view.Change) (uncovered bool) {
	if found[0].Silent {
		vw.hangs.CheckLocks()
	}
	vw.saveViews()
	var unknown []view.Difference
	recorded := view.Set{}
	for i, d := range found {
		switch detail := describe(found[i : i+1]); {
		case !isKnown(vw.Spec, check, d.Group(), detail+vw.hint(c, d)):
			unknown = append(unknown, d)
		case !recorded[d.Group()]:
			recorded[d.Group()] = true
			Fail(vw.Spec, check, d.Group(), detail+vw.hint(c, d))
		}
		if vw.filter.Expired[d.Place] = true; d.Silent {
			vw.stopCalling(d)
		}
	}
	if len(unknown) > 0 {
		Fail(vw.Spec, check, unknown[0].Group(), describe(unknown)+vw.hint(c, unknown[0]))
	}
	if found[0].Field() == view.Connect { // nothing is left to compare
		vw.viewed.Failed = nil
		vw.saveViews()
		os.Exit(0)
	}
	return found[0].Silent
}

// stopCalling leaves a method that has no answer out of the later views of the run.
func (vw *views) stopCalling(d view.Difference) {
	vw.order.Fields, vw.filter.Masked[d.Field()] = append(vw.order.Fields, d.Field()), true
}

// hint says how a harness allows a difference.
func (vw *views) hint(c view.Change, d view.Difference) string {
	switch {
	case d.Silent && c == view.Machines && d.Field() != view.Connect:
		return fmt.Sprintf("\n(if the method waits on purpose, as a long poll does, add the line \"mask %s\" to %s)", d.Field(), vw.order.File)
	case d.Silent:
		return ""
	case d.Failed && c == view.Machines:
		return fmt.Sprintf("\n(unless the machines are meant to agree on that, name it in Local of calls.Client; "+
			"if the error sends the client to another server, add the line refusal \"TEXT\" to %s)", vw.order.File)
	case !d.Data && !d.Failed:
		return "\n" + vw.maskHint(d)
	case c == view.Machines:
		return "\n(unless the machines are meant to agree on that, name it in Local of calls.Client)"
	}
	return "\n(if that need not be durable, name it in Volatile of calls.Client)"
}

func (vw *views) maskHint(d view.Difference) string {
	mask := d.Path
	if vw.order.Wide {
		mask = d.Field()
	}
	return fmt.Sprintf("(if that is noise, add the line \"mask %s\" to %s)", mask, vw.order.File)
}
