//go:build go1.27

package player

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file compares views; package view says what they are. changes.go has what happens between two, and noise.go
// the runs that find out what may differ.

// The checks of views.
const (
	answeredCheck = "every read is answered"
	machinesCheck = "every machine answers the same"
	leaderCheck   = "a new leader changes no answer"
	restartCheck  = "a restart changes no answer"
	faultsCheck   = "faults change no answer"
)

// ViewChecks are the checks of views that [spec.Spec.TurnsOff] is asked about.
var ViewChecks = []string{machinesCheck, leaderCheck, restartCheck, faultsCheck}

// A view that differs is made again after firstPause, and then after pauses that double.
const firstPause = 500 * time.Millisecond

// views is the state of a run's comparisons.
type views struct {
	quiet     bool      // clients do no more
	ofStep    *baseline // of the latest step "view", unless a call has followed that
	afterStep []string  // the faults since then, in words

	order           *view.Order
	filter          *view.Filter
	methods, fields view.Set
	filled          map[view.Spot]bool
	flags           view.Flags
	viewed          view.Report
	hasDiffered     bool // a change has made a difference that is known

	*runContext
	clients  *clients
	hangs    *hangs
	health   *health
	meter    *meter
	operator *Operator
	outages  *outages
	recovery *recovery
	requests *requests
}

// A baseline is the views with which later ones are compared: one for each machine, since the harness may
// let some answers differ between machines.
type baseline struct {
	of map[string]*view.Node
	at time.Duration
}

// viewAtStep is the step "view". It returns when it has the baseline for the end of the run.
func (vw *views) viewAtStep() {
	vw.quiet, vw.ofStep = true, nil
	for until := Now() + vw.viewPatience(); len(vw.requests.running) > 0 || len(vw.Setup) > 0 && !vw.requests.begun || vw.health.Calm(Now()-time.Millisecond) == 0; vw.recovery.poll(retryPause) {
		if Now() > until {
			lifecycle("view: not made, as a fault or a call goes on")
			return
		}
	}
	if vw.beginViews() {
		vw.ofStep, vw.afterStep = vw.settle(true), nil
		vw.endViews(control.Acting)
	}
}

// noteAfterView is called when a step acts on some machines.
func (vw *views) noteAfterView(s *compiled.Step, on spec.Set) {
	switch {
	case vw.ofStep == nil || s.Number < 0 || s.Verb == scenario.Wait:
	case s.Verb == scenario.Do:
		vw.ofStep = nil
		vw.block.Status.Tally.Note("call after view", `the step "view" was not compared, since a call has followed it`)
	default:
		vw.afterStep = append(vw.afterStep, strings.TrimSpace(s.Verb.String()+" "+vw.names.List(on)))
	}
}

// briefly lists the first few of some events.
func briefly(events []string) string {
	const most = 4
	if len(events) > most {
		return fmt.Sprintf("%s, and %d more", strings.Join(events[:most], ", "), len(events)-most)
	}
	return strings.Join(events, ", ")
}

// compareWithStep checks that the faults since the step "view" have changed no answer.
func (vw *views) compareWithStep() {
	if vw.ofStep == nil || !vw.beginViews() {
		return
	}
	for _, machine := range vw.viewers() {
		vw.hangUp(machine)
		vw.expect(vw.ofStep, view.Steps, machine, "the steps "+briefly(vw.afterStep))
	}
	vw.endViews(control.Recovering)
}

// compareViews makes the changes that the script asks for at the end of the run.
func (vw *views) compareViews() {
	if vw.script.Views == 0 || !vw.beginViews() {
		return
	}
	if base := vw.settle(false); base != nil {
		for _, c := range changes {
			if vw.script.Views&c.Change != 0 && !vw.TurnsOff(checkOf(c.Change)) {
				c.do(vw, base)
			}
		}
		vw.repeatWrites()
	}
	vw.endViews(control.Recovering)
}

func checkOf(c view.Change) string {
	switch c {
	case view.Machines, view.Time:
		return machinesCheck
	case view.Leader:
		return leaderCheck
	case view.Steps:
		return faultsCheck
	}
	return restartCheck
}

// beginViews reports whether views can be made.
func (vw *views) beginViews() bool {
	if why := vw.health.reshaped(); why != "" {
		vw.block.Status.Tally.Note("no views", "no views were compared, since the members of the cluster may have changed: after "+why)
		vw.Tolerate("no views after " + why)
		return false
	}
	order, err := vw.block.Views.Get()
	must(err)
	if vw.order == nil {
		vw.order, vw.filter, vw.methods, vw.fields, vw.filled = order, order.Filter(), view.Set{}, view.Set{}, map[view.Spot]bool{}
	}
	for _, place := range order.Expired {
		vw.filter.Expired[place] = true
	}
	vw.order.Twin = order.Twin // a twin may go on from a snapshot
	if vw.recovery.watchdog != nil {
		vw.recovery.watchdog.Stop() // each call and each comparison has a limit of its own
	}
	vw.meter.enter(control.Viewing)
	return true
}

// endViews hands the report to the executor, and returns to a phase of the run.
func (vw *views) endViews(phase control.Phase) {
	vw.saveViews()
	if vw.recovery.watchdog != nil {
		vw.recovery.overslept = max(vw.recovery.overslept, Now()-vw.recovery.end)
		vw.recovery.watchdog.Reset(vw.recovery.untilStuck())
	}
	vw.meter.enter(phase)
}

func (vw *views) saveViews() {
	r := &vw.viewed
	r.Methods, r.Fields = vw.methods.Sorted(), vw.fields.Sorted()
	must(control.OwnDir().SetViews(r))
}

// viewPatience returns how long a view may take to be right.
func (vw *views) viewPatience() time.Duration { return max(vw.outages.recovery(), spec.Patience) }

// pauseViews waits before a view is made again. The last one comes just after the patience since some time is over.
func (vw *views) pauseViews(began, pause time.Duration) {
	time.Sleep(min(pause, max(began+vw.viewPatience()-Now(), 0)+firstPause))
}

// viewers returns the machines through which views are made.
func (vw *views) viewers() []string { return vw.names.Of(vw.Viewed) }

func (vw *views) hangUp(machine string) {
	for _, client := range vw.Views {
		client.HangUp(machine)
	}
}

// takeView makes one through a machine.
func (vw *views) takeView(machine string) *view.Node {
	root := new(view.Node)
	for _, client := range vw.Views {
		client.Read(root, machine, vw.order)
	}
	if vw.noteFields(root); vw.order.Learn {
		vw.viewed.Unset = vw.flags.Note(root)
	}
	vw.discountViewing()
	return root
}

// discountViewing keeps the latest calls out of the run's limits, because their cost is the harness's choice.
func (vw *views) discountViewing() {
	vw.block.Status.Progress++
	vw.block.Limit.Counted = vw.meter.turns()
}

// noteFields adds what is compared of a view to the report.
func (vw *views) noteFields(n *view.Node) {
	for _, part := range n.Parts {
		isMasked := vw.filter.Covers(part) && (part.Sent == "" || vw.filter.Masked[part.Field])
		if isMasked && !vw.order.Learn || part.Has(view.Failed|view.Silent) {
			continue
		}
		if part.Has(view.Call) {
			vw.methods[strings.TrimSuffix(part.Field, "()")] = true
		}
		if part.Text != "" {
			vw.fields[part.Field] = true
		}
		if spot := (view.Spot{Path: part.Path, Field: part.Field}); vw.order.Learn && !part.Has(view.Zero) && !vw.filled[spot] {
			vw.filled[spot], vw.viewed.Filled = true, append(vw.viewed.Filled, spot)
		}
		vw.noteFields(part)
	}
}

// diff returns the differences that count. Of a view that lacks an answer, that is the only one.
func (vw *views) diff(before, after *view.Node, c view.Change) (found []view.Difference) {
	if cut := vw.filter.FirstCut(before); cut != nil {
		cannotDecide("views: " + cut.Path + " is too long to be compared (let it return less, or add the line \"mask " + cut.Path + "\" to the masks)")
	}
	for _, d := range view.Diff(before, after, vw.filter) {
		switch {
		case d.Silent && !vw.order.Learn:
			return []view.Difference{d}
		case vw.order.Unsure && !d.Data:
		case !vw.allows(c, before, d):
			found = append(found, d)
		case c == view.Machines:
			vw.Tolerate("a difference between machines, by Local")
		default:
			vw.Tolerate("a difference after a restart, by Volatile")
		}
	}
	return found
}

func (vw *views) allows(c view.Change, before *view.Node, d view.Difference) bool {
	return slices.ContainsFunc(vw.Views, func(client view.Client) bool { return !d.Silent && client.Allows(c, before, d) })
}

// awaitQuiet ends the work of the clients, and waits until what they have begun is over.
func (vw *views) awaitQuiet() {
	vw.quiet = true
	for until := Now() + spec.Patience; Now() < until && vw.isOperating(); {
		time.Sleep(retryPause)
	}
	var longest time.Duration
	for _, client := range vw.Views {
		longest = max(longest, client.Quiet())
	}
	time.Sleep(longest)
}

func (vw *views) isOperating() bool {
	return slices.ContainsFunc(vw.clients.operating, func(since time.Duration) bool { return since != 0 })
}

// settle makes views through all machines until they are the same, and returns those. It returns nil
// if they keep changing.
func (vw *views) settle(atStep bool) *baseline {
	vw.awaitQuiet()
	lifecycle("views: the cluster is quiet")
	var base *baseline
	if vw.order.Learn {
		base = vw.learnBaseline()
	} else {
		base = vw.agreeingViews()
	}
	if base != nil {
		vw.viewed.Made |= view.Machines
	}
	if t := vw.order.Twin; t != nil && t.AfterStep == atStep {
		vw.playTwin(base, t)
	}
	return base
}

// agreeingViews is the check that every machine answers the same. Each round begins with the first machine
// again, so what changes by itself is not taken for a difference between machines.
func (vw *views) agreeingViews() *baseline {
	machines, began := vw.viewers(), Now()
	var previous *view.Node
	for round, pause := 0, firstPause; ; round, pause = round+1, 2*pause {
		first := vw.takeView(machines[0])
		base := &baseline{map[string]*view.Node{machines[0]: first}, Now()}
		found, machine := vw.diff(first, first, view.Machines), machines[0] // a call without an answer differs from itself
		if previous != nil && len(found) == 0 {
			found = vw.diff(previous, first, view.Time)
			for i := 0; i < len(found) && round > 2; i++ { // the first rounds may have come too early
				vw.filter.Expired[found[i].Place] = true
				vw.Tolerate("an answer that keeps changing, " + found[i].Group())
			}
		}
		moving := len(found) > 0 && !found[0].Silent
		for i := 1; i < len(machines) && len(found) == 0; i++ {
			machine = machines[i]
			base.of[machine] = vw.takeView(machine)
			found = vw.diff(first, base.of[machine], view.Machines)
		}
		switch late := Now()-began > vw.viewPatience() && len(found) > 0; {
		case len(found) == 0 && (previous != nil || len(machines) > 1): // a single machine has to repeat its answers
			return base
		case late && moving:
			vw.block.Status.Tally.Note("never quiet", "no views were compared, since "+found[0].Place+" keeps changing "+vw.maskHint(found[0]))
			vw.Tolerate("no views, since the answers keep changing")
			return nil
		case late && vw.failMachines(base, machine, found, Now()-began):
			began, pause = Now(), firstPause
		}
		if len(found) > 0 && found[0].Failed { // as in expect
			vw.hangUp(machines[0])
			vw.hangUp(machine)
		}
		if previous = first; first.Contains(view.Silent) {
			previous = nil
		}
		vw.pauseViews(began, pause)
	}
}

// expect demands that the view through a machine becomes what it was before a change, which some words describe.
func (vw *views) expect(base *baseline, c view.Change, machine, happened string) {
	vw.viewed.Made |= c
	if vw.order.Learn {
		base.of[machine] = vw.learn(base.of[machine], c, machine)
		return
	}
	for began, pause := Now(), firstPause; ; pause *= 2 {
		latest := vw.takeView(machine)
		found := vw.diff(base.of[machine], latest, c)
		if len(found) == 0 {
			return
		}
		if Now()-began <= vw.viewPatience() {
			if found[0].Failed { // the error may be that of a connection which a restart has closed
				vw.hangUp(machine)
			}
			vw.pauseViews(began, pause)
			continue
		}
		vw.viewed.Failed = &view.Moment{At: Now(), Machine: machine, AfterStep: c == view.Steps}
		uncovered := vw.failViews(checkOf(c), found, func(found []view.Difference) string {
			return fmt.Sprintf("%s has changed after %s\n%s", found[0].Place, happened, view.Format(caption(machine, base.at), caption(machine, Now()), found))
		}, c)
		vw.hasDiffered = true
		if vw.viewed.Failed = nil; !uncovered {
			return
		}
		began, pause = Now(), firstPause
	}
}
