package story

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file adapts diagrams to a harness of nodes. There, a step such as "after 2s: kill a" makes two events: its cue
// "after 2s", and its action "kill a". The nodes run during a cue, so a single cue can have thousands of rows.

// widestStep is the most columns for the text of a step, to the left of the lanes.
const widestStep = 36

// beginPart begins the cue or the action of a step, or a phase of the recovery.
func (r *reader) beginPart(rec wire.Record) {
	r.event = rec.Step
	r.hasSteps = true
	r.part = len(r.events)
	r.events[r.part] = event{number: rec.Step, kind: rec.Text, part: rec.Kind}
	r.add(Begin, noMachine, fmt.Sprint(rec.Step, " ", rec.Text))
}

// passesTime reports whether an event is a cue or a phase of the recovery.
func (e event) passesTime() bool { return e.part == wire.StepCue || e.part == wire.RecoveryPhase }

func (e event) isRecovery() bool { return e.part == wire.RecoveryPhase }

// hasTrigger reports whether a cue of a fold is a trigger.
func (s *Story) hasTrigger(f fold) bool {
	return slices.ContainsFunc(f, func(l line) bool {
		e := s.events[l.Event]
		return e.part == wire.StepCue && strings.HasPrefix(e.kind, "when ")
	})
}

// hasLongTrigger reports whether a fold lies within a step that has a trigger, and does not fit to the left of the lanes.
func (s *Story) hasLongTrigger(f fold) bool {
	return !s.spansNumbers(f) && s.hasTrigger(f) && width(s.eventsOf(f)) > widestStep
}

// namesTrigger reports whether the label of a fold has the text of a trigger.
func (s *Story) namesTrigger(f fold) bool {
	return s.spansNumbers(f) && s.hasTrigger(f) || len(f) == 1 && f[0].triggers
}

// weighSteps adjusts the weights of the lines, and reports for each line whether it is routine. A line is routine if it
// precedes the first step, or if it recurs often in one event without changing a role, as a heartbeat does.
func (s *Story) weighSteps(lines []line) (routine []bool) {
	type pattern struct {
		event, machine, to int
		shape              string
	}
	patterns := make([]pattern, len(lines))
	counts := map[pattern]int{}
	for i, l := range lines {
		patterns[i] = pattern{l.Event, l.Machine, l.To, l.shape()}
		counts[patterns[i]]++
	}
	routine = make([]bool, len(lines))
	for i := range lines {
		l := &lines[i]
		isLastAction := i == len(lines)-1 && l.Kind == Act // such as the decision that violates a check
		if isLastAction || l.triggers || l.standsAlone() {
			l.weight = heaviest
			continue
		}
		recurs := counts[patterns[i]] > mostRepeats
		changesRole := l.weight >= newState+newRole
		isLikeHeartbeat := recurs && !changesRole
		inSetUp := l.Event < 0
		routine[i] = inSetUp || isLikeHeartbeat
		// A message that is lost while time passes only shows that the fault of an earlier step still lasts.
		lostToEarlierFault := l.Kind == Lost && s.events[l.Event].passesTime()
		if routine[i] || lostToEarlierFault {
			l.weight = 0
		}
	}
	return routine
}

// stepSummary lists the rows of a fold within one step: what the nodes do, and their messages.
func (s *Story) stepSummary(f fold) string {
	_, alike := f.commonRow()
	var groups []lineGroup
	var messages []string
	for _, l := range f {
		switch {
		case l.Kind == Message || l.Kind == Lost:
			messages = append(messages, l.messageName())
		case l.lie != 0 && len(f) > 1: // their values would fill the line
			l.Text = "lies"
			groups = addToGroup(groups, l)
		case l.Text != "" && l.Kind != Begin:
			groups = addToGroup(groups, l)
		}
	}
	var parts []string
	for _, g := range groups {
		parts = append(parts, s.groupText(g, !alike))
	}
	if len(messages) > 0 {
		at := len(parts)
		if s.events[f.event()].part == wire.RecoveryPhase {
			at = 0 // the messages come first, since they best explain a recovery that stalls
		}
		parts = slices.Insert(parts, at, plural.Of(len(messages), "message")+": "+tally(messages))
	}
	return strings.Join(parts, "; ")
}

// A lineGroup stands for lines that differ only in their numbers and in the text after a colon, such as "decides slot
// 2: x" and "decides slot 3: y".
type lineGroup struct {
	shape    string
	latest   string   // the newest text, up to its colon
	machines []int    // the machines that have logged the newest text
	earlier  []string // the other distinct texts
}

// addToGroup adds a line to the group of its shape, which it appends if there is none.
func addToGroup(groups []lineGroup, l line) []lineGroup {
	l.Text, _, _ = strings.Cut(l.Text, ": ")
	shape := l.shape()
	i := slices.IndexFunc(groups, func(g lineGroup) bool { return g.shape == shape })
	if i < 0 {
		return append(groups, lineGroup{shape: shape, latest: l.Text, machines: []int{l.Machine}})
	}
	g := &groups[i]
	switch {
	case l.Text == g.latest:
		g.machines = append(g.machines, l.Machine)
	case !slices.Contains(g.earlier, l.Text):
		g.earlier = append(g.earlier, g.latest)
		g.latest = l.Text
		g.machines = []int{l.Machine}
	}
	return groups
}

// groupText returns a text such as "a b: decides slot 3 (and 2 earlier)".
func (s *Story) groupText(g lineGroup, named bool) string {
	var names []string
	for machine, name := range s.Machines {
		if named && slices.Contains(g.machines, machine) {
			names = append(names, name)
		}
	}
	text := g.latest
	if len(names) > 0 {
		text = strings.Join(names, " ") + ": " + text
	}
	if len(g.earlier) > 0 {
		text += fmt.Sprintf(" (and %d earlier)", len(g.earlier))
	}
	return text
}

// stepsOf joins cues and actions, as in "after 2s: kill a; heal". A cue ends in a colon, and needs no semicolon.
func stepsOf(parts []string) string {
	const most = 2 * mostTallied
	text := strings.ReplaceAll(strings.Join(ordered.Head(parts, most), "; "), ":; ", ": ")
	if len(parts) > most {
		text += "; …"
	}
	return text
}
