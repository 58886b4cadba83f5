package story

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// This file has what differs for a harness of nodes. Its events are the cues and the actions of a scenario, and a
// single cue can have thousands of rows.

var stepLine = regexp.MustCompile(`^ {0,3}([0-9]+)` + wire.StepMark + `(.*)$`)

// widestStep takes the place of widestKind.
const widestStep = 36

// beginPart begins the cue or the action of a step.
func (r *reader) beginPart(number, words string) {
	r.begin(number)
	r.hasSteps = true
	r.part = len(r.events)
	r.events[r.part] = event{number: r.event, kind: words}
}

// passesTime reports whether an event is a cue or a phase of the recovery.
func (e event) passesTime() bool {
	return strings.HasPrefix(e.kind, "after ") || strings.HasPrefix(e.kind, "when ") || strings.HasPrefix(e.kind, wire.Recovery)
}

// weighSteps adjusts the weights of the lines, and reports for each whether it is routine. Routine is the start of
// the nodes, and what occurs again and again in one event, as heartbeats do.
func (s *Story) weighSteps(lines []line) (routine []bool) {
	type likeness struct {
		event, machine, to int
		shape              string
	}
	likes := make([]likeness, len(lines))
	counts := map[likeness]int{}
	for i, l := range lines {
		likes[i] = likeness{l.Event, l.Machine, l.To, l.shape()}
		counts[likes[i]]++
	}
	routine = make([]bool, len(lines))
	for i := range lines {
		l := &lines[i]
		routine[i] = l.Event < 0 || counts[likes[i]] > rarely && l.weight < newState+newRole
		switch {
		case i == len(lines)-1 && l.Kind == Act: // such as the decision that violates a check
			routine[i] = false
			l.weight = heaviest
		case strings.HasPrefix(l.Text, "reaches "): // a trigger comes
			routine[i] = false
			l.weight = heaviest
		case routine[i], l.Kind == Lost && s.events[l.Event].passesTime():
			l.weight = 0
		}
	}
	return routine
}

// digest lists the rows of a fold within one step: what the nodes do, and their messages.
func (s *Story) digest(f fold) string {
	_, alike := f.drawn()
	var deeds []deed
	var messages []string
	for _, l := range f {
		switch {
		case l.Kind == Message || l.Kind == Lost:
			messages = append(messages, l.messageName())
		case l.Text != "" && l.Kind != Begin:
			deeds = addDeed(deeds, l)
		}
	}
	var parts []string
	for _, d := range deeds {
		parts = append(parts, s.deedText(d, !alike))
	}
	if len(messages) > 0 {
		at := len(parts)
		if strings.HasPrefix(s.events[f.event()].kind, wire.Recovery) { // of a stall, the messages say most
			at = 0
		}
		parts = slices.Insert(parts, at, plural.Of(len(messages), "message")+": "+tally(messages))
	}
	return strings.Join(parts, "; ")
}

// A deed stands for the lines that differ only in their numbers and after a colon, as in "decides slot 3: x".
type deed struct {
	shape    string
	latest   string
	machines []int // that have the latest text
	earlier  []string
}

func addDeed(deeds []deed, l line) []deed {
	l.Text, _, _ = strings.Cut(l.Text, ": ")
	shape := l.shape()
	i := slices.IndexFunc(deeds, func(d deed) bool { return d.shape == shape })
	if i < 0 {
		return append(deeds, deed{shape: shape, latest: l.Text, machines: []int{l.Machine}})
	}
	switch d := &deeds[i]; {
	case l.Text == d.latest:
		d.machines = append(d.machines, l.Machine)
	case !slices.Contains(d.earlier, l.Text):
		d.earlier = append(d.earlier, d.latest)
		d.latest = l.Text
		d.machines = []int{l.Machine}
	}
	return deeds
}

// deedText returns a text such as "a b: decides slot 3 (and 2 earlier)".
func (s *Story) deedText(d deed, named bool) string {
	var names []string
	for machine, name := range s.Machines {
		if named && slices.Contains(d.machines, machine) {
			names = append(names, name)
		}
	}
	text := d.latest
	if len(names) > 0 {
		text = strings.Join(names, " ") + ": " + text
	}
	if len(d.earlier) > 0 {
		text += fmt.Sprintf(" (and %d earlier)", len(d.earlier))
	}
	return text
}

// stepsOf lists the steps of a fold in their order.
func stepsOf(parts []string) string {
	const most = 2 * mostTallied
	text := strings.ReplaceAll(strings.Join(parts[:min(len(parts), most)], "; "), ":; ", ": ")
	if len(parts) > most {
		text += "; …"
	}
	return text
}
