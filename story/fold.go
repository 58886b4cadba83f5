package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
)

// This file fits a long run into a diagram of limited height. It folds adjacent lines into one line that summarizes
// them, as in "tick, deliver ×3", and begins with the lines that matter least.

// A line is a row, with the state in which the row leaves its machine.
type line struct {
	Row
	weight weight
}

// A weight says how much a line matters. The lightest lines are folded first.
type weight int

// The weight of a line is the sum of the weights that apply to it. A message or an output alone weighs nothing.
const (
	action   weight = 1 // a machine acts, or a fault occurs
	newState weight = 2
	newRole  weight = 2 // the first part of the state, such as "leader", has changed
	heaviest        = action + newState + newRole
)

// subject returns the machine that a row affects, or -1.
func (r Row) subject() int {
	switch r.Kind {
	case Message:
		return r.To
	case Lost:
		return -1
	}
	return r.Machine
}

// lines returns the rows before the violation. A change of state joins the last row of its event
// that affects its machine.
func (s *Story) lines() (lines []line) {
	roles := map[int]string{}
	latest := map[int]int{} // the index of the last line of each machine
	violation := false
	for _, row := range s.Rows {
		continuesViolation := violation && row.continues
		violation = row.Kind == Violated || continuesViolation
		if violation {
			continue
		}
		if row.continues && len(lines) > 0 {
			lines[len(lines)-1].Text += " " + strings.TrimSpace(strings.TrimPrefix(row.Text, "|"))
			continue
		}
		if s.hasSteps && row.Event >= 0 {
			row.Event = row.part // the cue and the action of a step are separate events
		}
		l := line{row, action}
		switch row.Kind {
		case Message, Log:
			l.weight = 0
		case Belief:
			role, _, _ := strings.Cut(row.state, ", ")
			l.weight = newState
			if role != roles[row.Machine] {
				l.weight += newRole
			}
			roles[row.Machine] = role
			i, ok := latest[row.Machine]
			joinsLatest := ok && lines[i].Event == row.Event && lines[i].state == ""
			if joinsLatest {
				lines[i].state = row.state
				lines[i].weight += l.weight
				continue
			}
			l.Text = ""
		}
		latest[row.subject()] = len(lines)
		lines = append(lines, l)
	}
	return lines
}

// A fold is adjacent lines that are drawn as one.
type fold []line

func (f fold) event() int     { return f[0].Event }
func (f fold) lastEvent() int { return f[len(f)-1].Event }

// spansNumbers reports whether a fold has several events, or several steps of nodes.
func (s *Story) spansNumbers(f fold) bool { return s.numberOf(f.event()) != s.numberOf(f.lastEvent()) }

// commonRow returns the first row of a fold, and reports whether all rows are alike: of the same kind, and on the same
// machines. One arrow or mark in the lanes then stands for all of them.
func (f fold) commonRow() (Row, bool) {
	first := f[0].Row
	differs := func(l line) bool { return l.Kind != first.Kind || l.Machine != first.Machine || l.To != first.To }
	return first, !slices.ContainsFunc(f, differs)
}

// fold divides the lines into at most height folds, or one for each line if height is not positive.
// It folds within events before it folds several events, and early lines before late lines.
func (s *Story) fold(lines []line, height int) (folds []fold) {
	routine := s.routine(lines)
	var starts []int // the index at which each fold after the first begins
	for i := 1; i < len(lines); i++ {
		goesOn := routine[i-1] && routine[i] && lines[i-1].Event == lines[i].Event
		if height <= 0 || !goesOn {
			starts = append(starts, i)
		}
	}
	if height > 0 && len(starts) >= height {
		// There are too many folds. Keep the height-1 boundaries that would cost most to remove.
		recent := lines[len(lines)-1].Event - height*4/3 // a few more events than would fit
		slices.SortStableFunc(starts, func(i, j int) int {
			return cmp.Compare(foldingCost(lines, i, recent), foldingCost(lines, j, recent))
		})
		starts = starts[len(starts)-height+1:]
		slices.Sort(starts)
	}
	start := 0
	for _, end := range append(starts, len(lines)) {
		folds = append(folds, lines[start:end])
		start = end
	}
	return folds
}

// foldingCost returns how much a reader loses if line i is folded with the line before it. Events before the event
// recent are cheaper to fold than later events, because the end of a run is what leads to the failure.
func foldingCost(lines []line, i, recent int) weight {
	const (
		betweenEvents = 2*heaviest + 1    // more than any two lines of one event
		atEnds        = 2 * betweenEvents // keeps the set-up and the last event apart from the rest
	)
	a := lines[i-1]
	b := lines[i]
	switch {
	case a.Event == b.Event:
		return a.weight + b.weight
	case a.Event < 0 || b.Event == lines[len(lines)-1].Event:
		return atEnds
	case b.Event < recent:
		return betweenEvents
	}
	return betweenEvents + a.weight + b.weight
}

// The quiet phase follows the last event of an input, and is mostly folded.
const (
	shortQuiet  = 6 // a phase of up to this many lines is drawn whole
	quietTail   = 3 // of a longer phase, at most this many last lines are drawn
	mostRepeats = 3 // a line whose shape occurs more often than this is routine, as a heartbeat is
)

// routine reports for each line whether it is routine. Adjacent routine lines of an event are folded even if they fit.
func (s *Story) routine(lines []line) []bool {
	if s.hasSteps {
		return s.weighSteps(lines)
	}
	routine := make([]bool, len(lines))
	from, to := s.quietRoutine(lines)
	for i := from; i < to; i++ {
		routine[i] = true
	}
	return routine
}

// quietRoutine returns the range of the quiet phase's lines that is always folded.
func (s *Story) quietRoutine(lines []line) (from, to int) {
	from = slices.IndexFunc(lines, func(l line) bool { return s.events[l.Event].kind == quietPhase })
	if from < 0 || len(lines)-from <= shortQuiet {
		return 0, 0
	}
	counts := shapes(lines[from:])
	to = len(lines)
	for to > len(lines)-quietTail && counts[lines[to-1].shape()] <= mostRepeats {
		to--
	}
	return from, to
}

// shape returns the text of a line without its numbers.
func (l line) shape() string { return number.ReplaceAllString(l.Text, "N") }

// shapes counts the lines of each shape.
func shapes(lines []line) map[string]int {
	counts := map[string]int{}
	for _, l := range lines {
		counts[l.shape()]++
	}
	return counts
}

// summary says what happens in a fold.
func (s *Story) summary(f fold) string {
	// If a step's cue and action do not both fit in the caption, the label repeats them.
	actionIsCut := f.event() != f.lastEvent() && width(s.eventsOf(f)) > widestStep
	e := s.events[f.event()]
	onlyNamesEvent := f[0].Kind == Begin || f[0].Kind == Act && f[0].Text == e.kind
	switch {
	case s.spansNumbers(f), actionIsCut:
		return s.eventsOf(f)
	case len(f) > 1 && s.hasSteps:
		return s.stepSummary(f)
	case len(f) > 1 && e.kind == quietPhase:
		return s.quietSummary(f)
	case len(f) > 1:
		_, alike := f.commonRow()
		return s.rowsOf(f, alike)
	case onlyNamesEvent: // the caption already shows the kind
		return e.arguments
	}
	return f[0].Text
}

// eventsOf counts the events of a fold by their kinds.
func (s *Story) eventsOf(f fold) string {
	var kinds []string
	last := -1
	for _, l := range f {
		if l.Event != last {
			last = l.Event
			kinds = append(kinds, s.events[last].kind)
		}
	}
	if s.hasSteps {
		return stepsOf(kinds)
	}
	return tally(kinds)
}

// quietSummary lists the rows of a quiet phase, and begins with the last rare row near its end. That row is the
// likeliest to have led to the failure, and a long label is cut on the right.
func (s *Story) quietSummary(f fold) string {
	_, alike := f.commonRow()
	counts := shapes(f)
	for i := len(f) - 1; i > 0 && i >= len(f)-shortQuiet; i-- {
		if f[i].Text == "" || counts[f[i].shape()] > mostRepeats {
			continue
		}
		text := s.address(f[i].Row) + f[i].Text
		if before := s.rowsOf(f[:i], alike); before != "" {
			text += ", after " + before
		}
		if later := s.rowsOf(f[i+1:], alike); later != "" {
			text += "; then " + later
		}
		return text
	}
	return s.rowsOf(f, alike)
}

// rowsOf lists the rows of a fold within one event. Messages are counted by their first word. If the rows
// are alike, the lanes already name their machine.
func (s *Story) rowsOf(f fold, alike bool) string {
	var messages, others []string
	for _, l := range f {
		switch {
		case l.Kind == Message || l.Kind == Lost:
			messages = append(messages, l.messageName())
		case l.Text == "":
			continue
		case l.Machine >= 0 && !alike:
			others = append(others, "node "+s.Machines[l.Machine]+" "+l.Text)
		default:
			others = append(others, l.Text)
		}
	}
	var parts []string
	if len(messages) > 0 {
		parts = append(parts, plural.Of(len(messages), "message")+": "+tally(messages))
	}
	if len(others) > 0 {
		parts = append(parts, tally(others))
	}
	return strings.Join(parts, "; ")
}

// messageName returns the first word of a message, as in "Vote" or "lost Vote".
func (l line) messageName() string {
	word, _, _ := strings.Cut(l.Text, " ")
	if l.Kind == Lost {
		return "lost " + word
	}
	return word
}

// mostTallied is how many distinct texts a fold lists.
const mostTallied = 6

// tally lists the most frequent texts in the order of their first occurrence, as in "tick, deliver ×3".
func tally(texts []string) string {
	counts := map[string]int{}
	var distinct []string
	for _, text := range texts {
		counts[text]++
		if counts[text] == 1 {
			distinct = append(distinct, text)
		}
	}
	frequent := slices.SortedStableFunc(slices.Values(distinct), func(a, b string) int { return counts[b] - counts[a] })
	frequent = frequent[:min(len(frequent), mostTallied)]
	var items []string
	rest := 0
	for _, text := range distinct {
		switch n := counts[text]; {
		case !slices.Contains(frequent, text):
			rest += n
		case n > 1:
			items = append(items, fmt.Sprintf("%s ×%d", text, n))
		default:
			items = append(items, text)
		}
	}
	if rest > 0 {
		items = append(items, fmt.Sprintf("and %d more", rest))
	}
	return strings.Join(items, ", ")
}
