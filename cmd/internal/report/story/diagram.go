package story

import (
	"cmp"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"github.com/ijongo/ijongo/internal/base/quote"
)

// Widths in a diagram, in columns of a terminal.
const (
	diagramWidth = 120
	widestKind   = 20
	leastLabel   = 40 // lanes that leave less for the labels are not drawn
)

// Diagram draws a run of bytes or nodes in 120 columns, with the kind of each event beside its margin.
// The margin is as for [Story.Write]. The violation is left out, since a report states it first.
//
// If height is positive, the diagram has at most that many lines below the names of the machines:
// long labels are cut, and adjacent rows are folded into a line that counts them. A long quiet
// phase is then always folded. The rows that have led to the two sides of a disagreement are marked [1] and [2], and are
// never folded, even if that takes more lines. Nor are the stages of a suspicion and their messages, and no trigger is cut.
func (s *Story) Diagram(height int, margin func(event int) string) string {
	lines := s.lines()
	if len(lines) == 0 {
		return ""
	}
	folds := s.fold(lines, height)
	d := s.newDrawing(folds, margin)
	const wrapLabels, cutLabels = true, false
	body := d.draw(folds, wrapLabels)
	if height > 0 && len(body) > height {
		body = d.draw(folds, cutLabels)
	}
	var b strings.Builder
	if d.hasLanes() || s.faulty != nil {
		fmt.Fprintln(&b, strings.TrimRight(d.blankCaption+d.lanes.names+strings.Join(s.faulty, ", "), " "))
	}
	for _, text := range body {
		fmt.Fprintln(&b, strings.TrimRight(text, " "))
	}
	return b.String()
}

// A drawing has the layout of a diagram. From left to right, a line has the margin with the event's number, the kind of
// the event, a vertical lane for each machine, and a label that says what happens.
type drawing struct {
	*Story
	margin       func(event int) string
	blankCaption string // spaces, as wide as the margin and the kind together
	lanes        *lanes
	labelWidth   int
	shown        map[int]string // the last state that is drawn of each machine
}

func (d *drawing) hasLanes() bool { return len(d.lanes.at) > 0 }

// newDrawing makes room for the widest caption, and drops the lanes if they would leave too little for the labels.
func (s *Story) newDrawing(folds []fold, margin func(event int) string) *drawing {
	d := &drawing{Story: s, margin: margin, lanes: newLanes(s.Machines)}
	left := width(margin(noEvent))
	for _, f := range folds {
		if f.lastEvent() > noEvent {
			left = max(left, width(d.caption(f, noEvent))+2)
		}
	}
	d.blankCaption = strings.Repeat(" ", left)
	if left+len(d.lanes.names)+leastLabel > diagramWidth {
		d.lanes = newLanes(nil)
	}
	d.labelWidth = max(diagramWidth-left-len(d.lanes.names), leastLabel)
	return d
}

// caption returns the text to the left of a fold's lanes: the number and kind of its event, as in "4 tick", or a range
// of events, as in "4 to 9". It leaves out a step whose trigger does not fit, which gets a line across the lanes.
func (d *drawing) caption(f fold, previous int) string {
	if d.spansNumbers(f) {
		return fmt.Sprintf("%sto %d", d.margin(d.numberOf(f.event())), d.numberOf(f.lastEvent()))
	}
	if d.hasLongTrigger(f) {
		return ""
	}
	kind := d.events[f.event()].kind
	widest := widestKind
	if d.hasSteps {
		kind = d.eventsOf(f)
		widest = widestStep
	}
	return d.number(f, previous) + cut(quote.Line(kind), widest)
}

// number returns the margin of a fold. It is blank if the previous event has the same number, as the cue and the action
// of one step do.
func (d *drawing) number(f fold, previous int) string {
	if d.numberOf(f.event()) == d.numberOf(previous) {
		return d.margin(noEvent)
	}
	return d.margin(d.numberOf(f.event()))
}

// across returns the lines of a text that follows a margin, and takes the whole width of the diagram.
func across(margin, text string) []string {
	lines := wrapped(quote.Line(text), max(diagramWidth-width(margin), leastLabel))
	lines[0] = margin + lines[0]
	for i := 1; i < len(lines); i++ {
		lines[i] = strings.Repeat(" ", width(margin)) + hangingIndent + lines[i]
	}
	return lines
}

// numberOf returns the number that the timeline gives the event of a line. The two differ only in a harness of nodes,
// where a step makes up to two events.
func (s *Story) numberOf(event int) int {
	if e, ok := s.events[event]; ok {
		return e.number
	}
	return event
}

// draw returns a line for each fold. If wrap is set, a long label continues on further lines.
func (d *drawing) draw(folds []fold, wrap bool) (text []string) {
	d.shown = map[int]string{}
	emptyLanes := d.lanes.draw(&Row{})
	last := noEvent
	for _, f := range folds {
		var left string
		if f.lastEvent() != last {
			left = d.caption(f, last)
			if d.hasLongTrigger(f) {
				text = append(text, across(d.number(f, last), d.eventsOf(f))...)
			}
			last = f.lastEvent()
		}
		left += d.blankCaption[width(left):] // pad the caption

		// If all rows of the fold have the same kind and machines, the lanes show them, or else the label does.
		lanes := emptyLanes
		what := d.summary(f)
		subject := noMachine
		row, alike := f.commonRow()
		if alike && d.hasLanes() {
			lanes = d.lanes.draw(&row)
			subject = row.subject()
		} else if alike {
			what = d.address(row) + what
		}
		isWhole := len(f) == 1 && f[0].isWhole() || d.namesTrigger(f)
		changes := quote.Line(d.changes(f, subject))
		if isWhole && !wrap && len(f) > 1 {
			changes = cut(changes, d.labelWidth/2)
		}
		parts := d.label(quote.Line(what), changes, wrap || isWhole)
		text = append(text, left+lanes+parts[0])
		for _, part := range parts[1:] {
			text = append(text, d.blankCaption+emptyLanes+hangingIndent+part)
		}
	}
	return text
}

// address names the machines of a row, where no lanes show them.
func (s *Story) address(row Row) string {
	switch {
	case row.Kind == Message:
		return s.Machines[row.Machine] + "->" + s.Machines[row.To] + " "
	case row.Kind == Lost:
		return "lost " + s.Machines[row.Machine] + "->" + s.Machines[row.To] + " "
	case row.Kind == Belief || row.Machine < 0:
		return ""
	}
	return "node " + s.Machines[row.Machine] + " "
}

// changes describes how a fold has changed the states of the machines, and notes the new states as shown. Each change
// begins with the machine's name, except for the machine subject, at which the lanes already point.
func (d *drawing) changes(f fold, subject int) string {
	states := map[int]string{}
	for _, l := range f {
		if l.state != "" {
			states[l.subject()] = l.state
		}
	}
	var all []string
	for machine, name := range d.Machines {
		state := cmp.Or(states[machine], d.shown[machine])
		text := changed(d.shown[machine], state)
		d.shown[machine] = state
		if text == "" {
			continue
		}
		if machine != subject {
			text = name + ": " + text
		}
		all = append(all, text)
	}
	return strings.Join(all, "; ")
}

const (
	leadsTo       = " ⇒ "
	hangingIndent = "  " // the indentation of a label's further lines
)

// label returns the lines that say what happens and what it changes. If the label is cut, the
// changes keep up to half of the room.
func (d *drawing) label(what, changes string, wrap bool) []string {
	if what != "" && changes != "" {
		changes = leadsTo + changes
	}
	room := d.labelWidth
	if !wrap {
		what = cut(what, max(room-width(changes), room/2))
		return []string{cut(what+changes, room)}
	}
	return wrapped(what+changes, room)
}

// wrapped divides a text into lines of some columns. The further lines leave room for a hanging indent.
func wrapped(text string, columns int) (lines []string) {
	for room := columns; width(text) > room; room = columns - len(hangingIndent) {
		first := prefix(quote.Wrap(text, room)[0], room) // a word that is longer than a line is broken
		lines = append(lines, first)
		text = strings.TrimLeft(text[len(first):], " ")
	}
	return append(lines, text)
}

// width returns the columns that a text takes. A combining character counts as one, because not
// every terminal combines it.
func width(text string) int { return max(ansi.StringWidth(text), utf8.RuneCountInString(text)) }

// prefix returns as much of a text as fits into n columns.
func prefix(text string, n int) string {
	end := 0
	for i, r := range text {
		next := i + utf8.RuneLen(r)
		if width(text[:next]) > n {
			break
		}
		end = next
	}
	return text[:end]
}

// cut returns a text in n columns, with an ellipsis if it needs more.
func cut(text string, n int) string {
	if width(text) <= n {
		return text
	}
	return prefix(text, n-1) + "…"
}
