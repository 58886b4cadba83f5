package story

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file writes the label of a fold, which is one or more adjacent lines that a diagram draws as one line.

// summary says what happens in a fold.
func (s *Story) summary(f fold) string {
	// If a step's cue and action do not both fit in the caption, the label repeats them.
	actionIsCut := f.event() != f.lastEvent() && width(s.eventsOf(f)) > widestStep && !s.hasLongTrigger(f)
	if s.spansNumbers(f) || actionIsCut {
		return s.eventsOf(f)
	}
	switch {
	case len(f) == 1:
		return s.lineSummary(f[0])
	case s.hasSteps:
		return s.stepSummary(f)
	case s.events[f.event()].kind == quietPhase:
		return s.quietSummary(f)
	}
	_, alike := f.commonRow()
	return s.rowsOf(f, alike)
}

// lineSummary returns the text of a line. If that would only repeat the kind of the event, which the caption shows, it
// returns the event's arguments.
func (s *Story) lineSummary(l line) string {
	e := s.events[l.Event]
	repeatsKind := l.Kind == Act && l.Text == e.kind
	if l.Kind == Begin || repeatsKind {
		return e.arguments
	}
	return sideMarks[l.sides] + l.Text
}

// eventsOf counts the events of a fold by their kinds, as in "tick, deliver ×3". Steps are listed in order.
func (s *Story) eventsOf(f fold) string {
	var kinds []string
	last := noEvent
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
		isRoutine := counts[f[i].shape()] > mostRepeats
		if f[i].Text == "" || isRoutine {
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
	if m := taggedMessage.FindStringSubmatch(l.Text); m != nil {
		word = m[1]
	}
	if l.Kind == Lost {
		return "lost " + word
	}
	return word
}

// taggedMessage matches a message whose first field is its kind, as in "Msg Kind:Vote Term:2".
var taggedMessage = regexp.MustCompile(`^\w+ (?:Kind|Type):([A-Za-z]\w*)`)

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
	frequent = ordered.Head(frequent, mostTallied)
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
