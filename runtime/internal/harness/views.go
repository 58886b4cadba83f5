package harness

import (
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/control"
	"github.com/ijongo/ijongo/runtime/internal/script"
	"github.com/ijongo/ijongo/runtime/internal/spec"
	"github.com/ijongo/ijongo/runtime/internal/view"
	"github.com/ijongo/ijongo/runtime/scenario"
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

// A view that differs is made again after firstPause, and then after pauses that double.
const firstPause = 500 * time.Millisecond

// views is the state of a run's comparisons.
type views struct {
	quiet     bool      // clients do no more
	ofStep    *baseline // of the latest step "view", unless a call has followed that
	afterStep []string  // the faults since then, in words

	order                   *view.Order
	masked, expired         view.Set
	methods, fields, filled view.Set
	viewed                  view.Report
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
func (h *Harness) noteAfterView(s *script.Step, on spec.Set) {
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
		return false
	}
	order, err := h.block.Views.Get()
	must(err)
	if h.order == nil {
		h.expired, h.methods, h.fields, h.filled = view.Set{}, view.Set{}, view.Set{}, view.Set{}
	}
	for _, place := range order.Expired {
		h.expired[place] = true
	}
	h.order, h.masked = order, view.SetOf(order.Fields)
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
		h.overslept = later(h.overslept, Now()-h.end)
		h.watchdog.Reset(h.untilStuck())
	}
	h.enter(phase)
}

func (h *Harness) saveViews() {
	r := &h.viewed
	r.Methods, r.Fields, r.Filled = h.methods.Sorted(), h.fields.Sorted(), h.filled.Sorted()
	must(control.OwnDir().SetViews(r))
}

// viewPatience returns how long a view may take to be right.
func (h *Harness) viewPatience() time.Duration { return later(h.recovery(), spec.Patience) }

// pauseViews waits before a view is made again. The last one comes just after the patience since some time is over.
func (h *Harness) pauseViews(began, pause time.Duration) {
	time.Sleep(earlier(pause, later(began+h.viewPatience()-Now(), 0)+firstPause))
}

// viewers returns the machines through which views are made.
func (h *Harness) viewers() []string { return h.names.Of(h.Viewed) }

func (h *Harness) hangUp(machine string) {
	for _, client := range h.Views {
		client.HangUp(machine)
	}
}

// takeView makes one through a machine. Its cost is the harness's choice, and does not count for the run's limit.
func (h *Harness) takeView(machine string) *view.Node {
	root := new(view.Node)
	for _, client := range h.Views {
		client.Read(root, machine, h.order)
	}
	h.noteFields(root)
	h.block.Status.Progress++
	h.block.Limit.Counted = h.turns()
	return root
}

// noteFields adds what is compared of a view to the report.
func (h *Harness) noteFields(n *view.Node) {
	for _, part := range n.Parts {
		if h.masked[part.Field] && !h.order.Learn || part.Has(view.Failed|view.Silent) {
			continue
		}
		if part.Has(view.Call) {
			h.methods[strings.TrimSuffix(part.Field, "()")] = true
		}
		if part.Text != "" {
			h.fields[part.Field] = true
		}
		if !part.Has(view.Zero) {
			h.filled[part.Field] = true
		}
		h.noteFields(part)
	}
}

// diff returns the differences that count. Of a view that lacks an answer, that is the only one.
func (h *Harness) diff(before, after *view.Node, c view.Change) (found []view.Difference) {
next:
	for _, d := range view.Diff(before, after, h.masked, h.expired) {
		if d.Silent && !h.order.Learn {
			return []view.Difference{d}
		}
		if h.order.Unsure && !d.Data {
			continue
		}
		for _, client := range h.Views {
			if client.Allows(c, before, d) {
				continue next
			}
		}
		found = append(found, d)
	}
	return found
}

// awaitQuiet ends the work of the clients, and waits until what they have begun is over.
func (h *Harness) awaitQuiet() {
	h.quiet = true
	for until := Now() + spec.Patience; Now() < until && h.isOperating(); {
		time.Sleep(retryPause)
	}
	var longest time.Duration
	for _, client := range h.Views {
		longest = later(longest, client.Quiet())
	}
	time.Sleep(longest)
}

func (h *Harness) isOperating() bool {
	for _, since := range h.operating {
		if since != 0 {
			return true
		}
	}
	return false
}

// settle makes views through all machines until they are the same, and returns those. It returns nil
// if they never are, and that failure is known.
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
				h.expired[found[i].Place] = true
			}
		}
		moving := len(found) > 0 && !found[0].Silent || previous == nil && len(machines) == 1
		for i := 1; i < len(machines) && len(found) == 0; i++ {
			machine = machines[i]
			base.of[machine] = h.takeView(machine)
			found = h.diff(first, base.of[machine], view.Machines)
		}
		switch late := Now()-began > h.viewPatience() && len(found) > 0; {
		case len(found) == 0 && !moving:
			return base
		case late && moving:
			h.block.Status.Tally.Note("never quiet", "no views were compared, since "+found[0].Place+" keeps changing"+h.maskHint(found[0]))
			return nil
		case late:
			h.failMachines(base, machine, found, Now()-began)
			return nil
		}
		if previous = first; first.Contains(view.Silent) {
			previous = nil
		}
		h.pauseViews(began, pause)
	}
}

func (h *Harness) failMachines(base *baseline, machine string, found []view.Difference, waited time.Duration) {
	d, first := found[0], h.viewers()[0]
	if waited = waited.Round(time.Second); d.Silent {
		h.CheckLocks()
		h.failView(answeredCheck, d, fmt.Sprintf("%s gets %s through %s, for %v after the faults", d.Place, d.Is, machine, waited))
		return
	}
	h.failView(machinesCheck, d, fmt.Sprintf("%s differs between %s and %s, for %v after the faults\n%s%s", d.Place, first, machine, waited,
		view.Format(caption(first, base.at), caption(machine, Now()), found), h.hint(view.Machines, d)))
}

func caption(machine string, at time.Duration) string {
	return fmt.Sprintf("through %s at %v", machine, at.Round(time.Millisecond))
}

func (h *Harness) failView(check string, d view.Difference, detail string) {
	h.saveViews()
	Fail(h.Spec, check, d.Group(), detail)
}

// hint says how a harness allows a difference.
func (h *Harness) hint(c view.Change, d view.Difference) string {
	switch {
	case d.Silent:
		return ""
	case !d.Data:
		return h.maskHint(d)
	case c == view.Machines:
		return "\n(unless the machines are meant to agree on that, name it in Local of calls.Client)"
	}
	return "\n(if that need not be durable, name it in Volatile of calls.Client)"
}

func (h *Harness) maskHint(d view.Difference) string {
	return fmt.Sprintf("\n(if that is noise, add the line \"mask %s\" to %s)", d.Field(), h.order.File)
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
			h.pauseViews(began, pause)
			continue
		}
		d := found[0]
		if d.Silent {
			h.CheckLocks()
		}
		h.viewed.Failed = &view.Moment{At: Now(), Machine: machine, AfterStep: c == view.Steps}
		h.failView(checkOf(c), d, fmt.Sprintf("%s has changed after %s\n%s%s", d.Place, happened,
			view.Format(caption(machine, base.at), caption(machine, Now()), found), h.hint(c, d)))
		h.viewed.Failed = nil
		h.saveViews()
		os.Exit(0) // the failure is known, and later views would only repeat it
	}
}
