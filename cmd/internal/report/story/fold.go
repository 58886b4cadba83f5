package story

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file fits a long run into a diagram of limited height. It folds adjacent lines into one line that summarizes
// them, as in "tick, deliver ×3", and begins with the lines that matter least.

const (
	noEvent   = -1 // the Event of a row in the set-up, before the first event
	noMachine = -1
)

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

// subject returns the machine that a row affects, or noMachine.
func (r Row) subject() int {
	switch r.Kind {
	case Message:
		return r.To
	case Lost:
		return noMachine
	}
	return r.Machine
}

// lines returns the rows before the violation. A row of the kind Belief, which is a change of state, is merged into the
// last line of its event that affects its machine. A diagram then shows both as "Vote ⇒ leader".
func (s *Story) lines() (lines []line) {
	roles := map[int]string{} // by machine
	latest := map[int]int{}   // the index of the last line of each machine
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
		l := line{Row: row, weight: action}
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
			l.Text = "" // the line shows only its state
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

// spansNumbers reports whether the events of a fold have different numbers in the timeline. The cue and the action of a
// step are two events with the same number.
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
	hasLimit := height > 0
	var starts []int // the index at which each fold after the first begins
	for i := 1; i < len(lines); i++ {
		continuesRoutine := routine[i-1] && routine[i] && lines[i-1].Event == lines[i].Event
		if !hasLimit || !continuesRoutine {
			starts = append(starts, i)
		}
	}
	height = max(height, historyFolds(lines, starts)+max(height/3, 1)) // the steps need room too
	if hasLimit && len(starts) >= height {
		// There are too many folds. Keep the height-1 boundaries that would cost most to remove.
		firstRecent := lines[len(lines)-1].Event - height*4/3 // a few more events are recent than would fit
		slices.SortStableFunc(starts, ordered.By(func(i int) weight { return foldingCost(lines, i, firstRecent) }))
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

// historyFolds returns how many of the boundaries at starts keep rows apart that are never folded.
func historyFolds(lines []line, starts []int) int {
	return ordered.Count(starts, func(i int) bool { return lines[i-1].standsAlone() || lines[i].standsAlone() })
}

// foldingCost returns how much a reader loses if line i is folded with the line before it. Events before firstRecent
// are cheaper to fold than later events, because the end of a run is what leads to the failure.
func foldingCost(lines []line, i, firstRecent int) weight {
	const (
		betweenEvents = 2*heaviest + 1    // more than any two lines of one event
		atEnds        = 2 * betweenEvents // keeps the set-up and the last event apart from the rest
	)
	a := lines[i-1]
	b := lines[i]
	inSetUp := a.Event < 0
	inLastEvent := b.Event == lines[len(lines)-1].Event
	switch {
	case a.standsAlone() || b.standsAlone():
		return 2 * atEnds
	case a.Event == b.Event:
		return a.weight + b.weight
	case inSetUp || inLastEvent:
		return atEnds
	case b.Event < firstRecent:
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

// quietRoutine returns the range of the quiet phase's lines that is always folded. The range is empty for a short
// phase. Otherwise it is the whole phase, except for up to quietTail rare lines at its end.
func (s *Story) quietRoutine(lines []line) (from, to int) {
	from = slices.IndexFunc(lines, func(l line) bool { return s.events[l.Event].kind == quietPhase })
	if from < 0 || len(lines)-from <= shortQuiet {
		return 0, 0
	}
	counts := shapes(lines[from:])
	isRare := func(l line) bool { return counts[l.shape()] <= mostRepeats }
	to = len(lines)
	for to > len(lines)-quietTail && isRare(lines[to-1]) {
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
