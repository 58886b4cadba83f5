//go:build go1.27

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/common/trial"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file plays direct trials. Other runs that reach a suspicion have dozens of requests, and a fault that has caused
// a stage by chance. The requests before it use up the state that the bug needs, and those after it repair the damage.
// So a direct trial begins with a new cluster, causes only what the stages name, and otherwise lets time pass.
//
// For "partition on n ~> request("forget") ~> heal on n ~> expired on n", it has one long partition, and one request.

// A directClimber takes the steps of a direct trial.
type directClimber struct {
	climber
	lasts time.Duration // the first fault that a stage names
	back  time.Duration // when that ends, or 0 before it
}

// CanBeDirect reports whether there are direct trials of a suspicion.
func CanBeDirect(t *feature.Table, suspicion string) bool {
	return t.HasStage(suspicion, trial.NamesFault)
}

func directPlan(order trial.Order) *Plan {
	play := func(r *run) {
		(&directClimber{climber: climber{series: newSeries(r)}, lasts: order.Lasts}).play()
	}
	return &Plan{Scenes: []Scene{play}, Suspicion: order.Direct, Length: 0.5, Requests: true, Faultless: true, IsTrial: true}
}

func (d *directClimber) play() {
	d.caller.focusOnNewObject()
	d.awaitService()
	d.resets = true // as in a climb
	for d.next = d.Table.NextStage(d.plan.Suspicion); d.next != nil; d.next = d.Table.NextStage(d.plan.Suspicion) {
		d.approach()
		// The stage may need further requests. But those would also hide the harm that the run has done without it.
		mayGoOn := d.back == 0 || d.back > d.at.Now || d.oneIn(2)
		if !d.hasPassed() && !(mayGoOn && d.passNext()) {
			break
		}
	}
	d.run.waitUntil(max(d.back, d.run.faults.disturbed) + 2*time.Second) // clients see what comes of the last fault
}

// approach causes the next stage if that is an event, and waits for it.
func (d *directClimber) approach() {
	switch stage := d.next.Stage; {
	case d.back == 0 && trial.NamesFault(*stage):
		d.beginLongFault()
	case d.back > d.at.Now && trial.EndsFault(*stage):
	case d.next.IsRequest() && !d.oneIn(4):
		d.request()
	default:
		d.causeEvent()
	}
	// A stage in the code may need the whole fault to pass, and then a timer that is of the same order.
	patience := longestOrdinary
	if d.back > 0 {
		patience = max(patience, d.lasts/2)
	}
	if d.endsLongFault() {
		patience += d.back - d.at.Now
	}
	for until := d.at.Now + patience; d.run.going() && d.at.Now < until && !d.hasPassed(); {
		d.run.waitUntil(min(until, d.at.Now+max(longestFault, patience/16)))
	}
}

// request makes the request of the next stage with any arguments, and without those that a climber makes first.
func (d *directClimber) request() {
	if o := d.eventOp(); o != nil {
		d.run.act(d.caller.requestOf(o, d.caller.args.draw(o, d.caller.objectFor(o)), d.eventServer()), harnessActs+o.latency())
	}
}

// endsLongFault reports whether the next stage may wait for the end of the long fault. It must not if a later stage does.
func (d *directClimber) endsLongFault() bool {
	if d.back <= d.at.Now {
		return false
	}
	for later := d.next.After; later != nil && !trial.EndsFault(*d.next.Stage); later = later.After {
		if trial.EndsFault(*later.Stage) {
			return false
		}
	}
	return true
}

func (d *directClimber) beginLongFault() {
	a := d.eventFault(d.eventServer())
	if a.Verb == scenario.Wait || !d.run.going() {
		return
	}
	a.For, d.last().Outage, d.back = d.lasts, d.LongestOutage > 0, d.at.Now+d.lasts
	if d.last().Outage {
		d.run.faults.beginOutage(len(d.s.Steps)-1, d.at.Now)
	}
	d.run.act(a, d.between(time.Millisecond, 20*time.Millisecond))
	if a.Verb == scenario.Partition && d.oneIn(2) { // otherwise TCP delivers later what is sent meanwhile
		d.run.act(d.run.faults.repeated(resetOf(a)), harnessActs)
	}
}
