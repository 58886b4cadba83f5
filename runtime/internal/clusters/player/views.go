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
}

// A baseline is the views with which later ones are compared: one for each machine, since the harness may
// let some answers differ between machines.
type baseline struct {
	of map[string]*view.Node
	at time.Duration
}

// viewAtStep is the step "view". It returns when it has the baseline for the end of the run.
func (h *Harness) viewAtStep() {
	h.quiet, h.ofStep = true, nil
	for until := Now() + h.viewPatience(); len(h.running) > 0 || len(h.Setup) > 0 && !h.begun || h.Calm(Now()-time.Millisecond) == 0; h.poll(retryPause) {
		if Now() > until {
			lifecycle("view: not made, as a fault or a call goes on")
			return
		}
	}
	if h.beginViews() {
		h.ofStep, h.afterStep = h.settle(true), nil
		h.endViews(control.Acting)
	}
}

// noteAfterView is called when a step acts on some machines.
func (h *Harness) noteAfterView(s *compiled.Step, on spec.Set) {
	switch {
	case h.ofStep == nil || s.Number < 0 || s.Verb == scenario.Wait:
	case s.Verb == scenario.Do:
		h.ofStep = nil
		h.block.Status.Tally.Note("call after view", `the step "view" was not compared, since a call has followed it`)
	default:
		h.afterStep = append(h.afterStep, strings.TrimSpace(s.Verb.String()+" "+h.names.List(on)))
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
func (h *Harness) compareWithStep() {
	if h.ofStep == nil || !h.beginViews() {
		return
	}
	for _, machine := range h.viewers() {
		h.hangUp(machine)
		h.expect(h.ofStep, view.Steps, machine, "the steps "+briefly(h.afterStep))
	}
	h.endViews(control.Recovering)
}

// compareViews makes the changes that the script asks for at the end of the run.
func (h *Harness) compareViews() {
	if h.script.Views == 0 || !h.beginViews() {
		return
	}
	if base := h.settle(false); base != nil {
		for _, c := range changes {
			if h.script.Views&c.Change != 0 && !h.TurnsOff(checkOf(c.Change)) {
				c.do(h, base)
			}
		}
		h.repeatWrites()
	}
	h.endViews(control.Recovering)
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
func (h *Harness) beginViews() bool {
	if why := h.reshaped(); why != "" {
		h.block.Status.Tally.Note("no views", "no views were compared, since the members of the cluster may have changed: after "+why)
		h.Tolerate("no views after " + why)
		return false
	}
	order, err := h.block.Views.Get()
	must(err)
	if h.order == nil {
		h.order, h.filter, h.methods, h.fields, h.filled = order, order.Filter(), view.Set{}, view.Set{}, map[view.Spot]bool{}
	}
	for _, place := range order.Expired {
		h.filter.Expired[place] = true
	}
	h.order.Twin = order.Twin // a twin may go on from a snapshot
	if h.watchdog != nil {
		h.watchdog.Stop() // each call and each comparison has a limit of its own
	}
	h.enter(control.Viewing)
	return true
}

// endViews hands the report to the executor, and returns to a phase of the run.
func (h *Harness) endViews(phase control.Phase) {
	h.saveViews()
	if h.watchdog != nil {
		h.overslept = max(h.overslept, Now()-h.end)
		h.watchdog.Reset(h.untilStuck())
	}
	h.enter(phase)
}

func (h *Harness) saveViews() {
	r := &h.viewed
	r.Methods, r.Fields = h.methods.Sorted(), h.fields.Sorted()
	must(control.OwnDir().SetViews(r))
}

// viewPatience returns how long a view may take to be right.
func (h *Harness) viewPatience() time.Duration { return max(h.recovery(), spec.Patience) }

// pauseViews waits before a view is made again. The last one comes just after the patience since some time is over.
func (h *Harness) pauseViews(began, pause time.Duration) {
	time.Sleep(min(pause, max(began+h.viewPatience()-Now(), 0)+firstPause))
}

// viewers returns the machines through which views are made.
func (h *Harness) viewers() []string { return h.names.Of(h.Viewed) }

func (h *Harness) hangUp(machine string) {
	for _, client := range h.Views {
		client.HangUp(machine)
	}
}

// takeView makes one through a machine.
func (h *Harness) takeView(machine string) *view.Node {
	root := new(view.Node)
	for _, client := range h.Views {
		client.Read(root, machine, h.order)
	}
	if h.noteFields(root); h.order.Learn {
		h.viewed.Unset = h.flags.Note(root)
	}
	h.discountViewing()
	return root
}

// discountViewing keeps the latest calls out of the run's limits, because their cost is the harness's choice.
func (h *Harness) discountViewing() {
	h.block.Status.Progress++
	h.block.Limit.Counted = h.turns()
}

// noteFields adds what is compared of a view to the report.
func (h *Harness) noteFields(n *view.Node) {
	for _, part := range n.Parts {
		isMasked := h.filter.Covers(part) && (part.Sent == "" || h.filter.Masked[part.Field])
		if isMasked && !h.order.Learn || part.Has(view.Failed|view.Silent) {
			continue
		}
		if part.Has(view.Call) {
			h.methods[strings.TrimSuffix(part.Field, "()")] = true
		}
		if part.Text != "" {
			h.fields[part.Field] = true
		}
		if spot := (view.Spot{Path: part.Path, Field: part.Field}); h.order.Learn && !part.Has(view.Zero) && !h.filled[spot] {
			h.filled[spot], h.viewed.Filled = true, append(h.viewed.Filled, spot)
		}
		h.noteFields(part)
	}
}

// diff returns the differences that count. Of a view that lacks an answer, that is the only one.
func (h *Harness) diff(before, after *view.Node, c view.Change) (found []view.Difference) {
	if cut := h.filter.FirstCut(before); cut != nil {
		cannotDecide("views: " + cut.Path + " is too long to be compared (let it return less, or add the line \"mask " + cut.Path + "\" to the masks)")
	}
	for _, d := range view.Diff(before, after, h.filter) {
		switch {
		case d.Silent && !h.order.Learn:
			return []view.Difference{d}
		case h.order.Unsure && !d.Data:
		case !h.allows(c, before, d):
			found = append(found, d)
		case c == view.Machines:
			h.Tolerate("a difference between machines, by Local")
		default:
			h.Tolerate("a difference after a restart, by Volatile")
		}
	}
	return found
}

func (h *Harness) allows(c view.Change, before *view.Node, d view.Difference) bool {
	return slices.ContainsFunc(h.Views, func(client view.Client) bool { return !d.Silent && client.Allows(c, before, d) })
}

// awaitQuiet ends the work of the clients, and waits until what they have begun is over.
func (h *Harness) awaitQuiet() {
	h.quiet = true
	for until := Now() + spec.Patience; Now() < until && h.isOperating(); {
		time.Sleep(retryPause)
	}
	var longest time.Duration
	for _, client := range h.Views {
		longest = max(longest, client.Quiet())
	}
	time.Sleep(longest)
}

func (h *Harness) isOperating() bool {
	return slices.ContainsFunc(h.operating, func(since time.Duration) bool { return since != 0 })
}

// settle makes views through all machines until they are the same, and returns those. It returns nil
// if they keep changing.
func (h *Harness) settle(atStep bool) *baseline {
	h.awaitQuiet()
	lifecycle("views: the cluster is quiet")
	var base *baseline
	if h.order.Learn {
		base = h.learnBaseline()
	} else {
		base = h.agreeingViews()
	}
	if base != nil {
		h.viewed.Made |= view.Machines
	}
	if t := h.order.Twin; t != nil && t.AfterStep == atStep {
		h.playTwin(base, t)
	}
	return base
}

// agreeingViews is the check that every machine answers the same. Each round begins with the first machine
// again, so what changes by itself is not taken for a difference between machines.
func (h *Harness) agreeingViews() *baseline {
	machines, began := h.viewers(), Now()
	var previous *view.Node
	for round, pause := 0, firstPause; ; round, pause = round+1, 2*pause {
		first := h.takeView(machines[0])
		base := &baseline{map[string]*view.Node{machines[0]: first}, Now()}
		found, machine := h.diff(first, first, view.Machines), machines[0] // a call without an answer differs from itself
		if previous != nil && len(found) == 0 {
			found = h.diff(previous, first, view.Time)
			for i := 0; i < len(found) && round > 2; i++ { // the first rounds may have come too early
				h.filter.Expired[found[i].Place] = true
				h.Tolerate("an answer that keeps changing, " + found[i].Group())
			}
		}
		moving := len(found) > 0 && !found[0].Silent
		for i := 1; i < len(machines) && len(found) == 0; i++ {
			machine = machines[i]
			base.of[machine] = h.takeView(machine)
			found = h.diff(first, base.of[machine], view.Machines)
		}
		switch late := Now()-began > h.viewPatience() && len(found) > 0; {
		case len(found) == 0 && (previous != nil || len(machines) > 1): // a single machine has to repeat its answers
			return base
		case late && moving:
			h.block.Status.Tally.Note("never quiet", "no views were compared, since "+found[0].Place+" keeps changing "+h.maskHint(found[0]))
			h.Tolerate("no views, since the answers keep changing")
			return nil
		case late && h.failMachines(base, machine, found, Now()-began):
			began, pause = Now(), firstPause
		}
		if len(found) > 0 && found[0].Failed { // as in expect
			h.hangUp(machines[0])
			h.hangUp(machine)
		}
		if previous = first; first.Contains(view.Silent) {
			previous = nil
		}
		h.pauseViews(began, pause)
	}
}

// expect demands that the view through a machine becomes what it was before a change, which some words describe.
func (h *Harness) expect(base *baseline, c view.Change, machine, happened string) {
	h.viewed.Made |= c
	if h.order.Learn {
		base.of[machine] = h.learn(base.of[machine], c, machine)
		return
	}
	for began, pause := Now(), firstPause; ; pause *= 2 {
		latest := h.takeView(machine)
		found := h.diff(base.of[machine], latest, c)
		if len(found) == 0 {
			return
		}
		if Now()-began <= h.viewPatience() {
			if found[0].Failed { // the error may be that of a connection which a restart has closed
				h.hangUp(machine)
			}
			h.pauseViews(began, pause)
			continue
		}
		h.viewed.Failed = &view.Moment{At: Now(), Machine: machine, AfterStep: c == view.Steps}
		uncovered := h.failViews(checkOf(c), found, func(found []view.Difference) string {
			return fmt.Sprintf("%s has changed after %s\n%s", found[0].Place, happened, view.Format(caption(machine, base.at), caption(machine, Now()), found))
		}, c)
		h.hasDiffered = true
		if h.viewed.Failed = nil; !uncovered {
			return
		}
		began, pause = Now(), firstPause
	}
}
