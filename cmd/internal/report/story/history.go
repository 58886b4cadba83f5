package story

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file finds the rows of a run of nodes that explain its failure: the histories of two decisions that disagree,
// the messages that the stages of a suspicion need, and what goes on in a recovery that stalls.

// longestHistory is how many rows lead to a decision at most, with the decision.
const longestHistory = 6

// withoutAgreeing leaves out the statements of agree annotations, apart from two that contradict each other. An
// annotation may have a statement for each entry of a log.
func withoutAgreeing(records []wire.Record) []wire.Record {
	var violation wire.Record
	if i := slices.IndexFunc(records, func(r wire.Record) bool { return r.Rival != 0 }); i >= 0 {
		violation = records[i]
	}
	return slices.DeleteFunc(slices.Clone(records), func(r wire.Record) bool {
		return r.Kind == wire.NodeAction && r.Name == "agree" && r.ID != violation.After && r.ID != violation.Rival
	})
}

// markHistories marks the rows that have led to each of two statements, given their IDs.
func (s *Story) markHistories(earlier, later int) {
	for side, id := range []int{earlier, later} {
		for _, i := range s.history(id) {
			s.Rows[i].sides |= 1 << side
		}
	}
}

// history returns the index of a statement's row, and then those of the arrivals and the request that have led there.
// If a node has sent a message on a timer, the history goes on with the same decision of that node. If it has decided
// on a timer, the history goes on with its latest message.
func (s *Story) history(id int) (rows []int) {
	for i := s.rowOf(id); i >= 0 && len(rows) < longestHistory; {
		rows = append(rows, i)
		row := s.Rows[i]
		statement := s.Rows[rows[0]].Text
		isRequest := row.Kind == Act && row.Text != statement
		if row.after != 0 || isRequest {
			i = s.rowOf(row.after)
			continue
		}
		earlier := s.Rows[:i]
		i = lastIndex(earlier, func(r Row) bool { return r.Kind == Act && r.Machine == row.Machine && r.Text == statement })
		if i < 0 && row.Kind == Act {
			i = lastIndex(earlier, func(r Row) bool { return r.Kind == Message && r.To == row.Machine })
		}
	}
	return rows
}

// rowOf returns the index of the row with an ID, or -1.
func (s *Story) rowOf(id int) int {
	return slices.IndexFunc(s.Rows, func(r Row) bool { return id != 0 && r.id == id })
}

// markStage marks the last row, which is a stage. It also marks the message or request whose handling has passed the
// stage, and the one whose handling has sent that message.
func (s *Story) markStage() {
	const rows = 3
	for i, n := len(s.Rows)-1, 0; i >= 0 && n < rows; i, n = s.rowOf(s.Rows[i].after), n+1 {
		s.Rows[i].staged = true
	}
}

// markLies marks the first row of each of the last lies, and the last row of all, so that a diagram shows their values.
func (s *Story) markLies() {
	const mostLies = 6
	var firsts []int
	for i, row := range s.Rows {
		isFirst := !slices.ContainsFunc(firsts, func(first int) bool { return s.Rows[first].lie == row.lie })
		if row.lie != 0 && isFirst {
			firsts = append(firsts, i)
		}
	}
	if firsts == nil {
		return
	}
	last := lastIndex(s.Rows, func(r Row) bool { return r.lie != 0 })
	for _, i := range append(firsts[max(len(firsts)-mostLies, 0):], last) {
		s.Rows[i].vital = true
	}
}

// standsAlone reports whether a diagram never folds the row.
func (r Row) standsAlone() bool { return r.sides != 0 || r.isWhole() }

// isWhole reports whether a diagram neither folds the row nor cuts its text.
func (r Row) isWhole() bool { return r.staged || r.lie != 0 && r.vital }

func lastIndex(rows []Row, f func(Row) bool) int {
	for i, r := range slices.Backward(rows) {
		if f(r) {
			return i
		}
	}
	return -1
}

// sideMarks precede the label of a row, by the histories that it belongs to.
var sideMarks = [...]string{"", "[1] ", "[2] ", "[1,2] "}

// Repeats lists the messages that still arrive again and again in the last quarter of a run of nodes' recovery, as in
// "a->b Vote ×12, b->a Refusal ×12". It returns "" if the run has no recovery.
func (s *Story) Repeats() string {
	begin := slices.IndexFunc(s.Rows, func(r Row) bool { return s.hasSteps && r.Event >= 0 && s.events[r.part].isRecovery() })
	if begin < 0 {
		return ""
	}
	end := s.Rows[len(s.Rows)-1].at
	since := end - (end-s.Rows[begin].at)/4
	var texts []string
	counts := map[string]int{}
	for _, r := range s.Rows[begin:] {
		if r.at < since {
			continue
		}
		var text string
		switch r.Kind {
		case Message:
			text = fmt.Sprintf("%s->%s %s", s.Machines[r.Machine], s.Machines[r.To], line{Row: r}.messageName())
		case Act:
			what, _, _ := strings.Cut(r.Text, " #") // the number of a request
			what, _, _ = strings.Cut(what, ": ")
			text = s.Machines[r.Machine] + " " + number.ReplaceAllString(what, "N")
		default:
			continue
		}
		texts = append(texts, text)
		counts[text]++
	}
	texts = slices.DeleteFunc(texts, func(text string) bool { return counts[text] < 2 || strings.Contains(text, " gets ") })
	if len(texts) == 0 {
		return "no message"
	}
	return tally(texts)
}
