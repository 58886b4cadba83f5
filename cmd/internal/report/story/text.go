package story

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
)

// longest is how much is shown of a row, in characters.
const longest = 140

// Write draws the story. Beside the first row of each event stands what margin returns for it,
// and beside the names of the machines what it returns for none, -1.
func (s *Story) Write(w io.Writer, margin func(event int) string) error {
	l := newLanes(s.Machines)
	var b strings.Builder
	head := margin(-1)
	if len(s.Machines) > 0 {
		fmt.Fprintln(&b, strings.TrimRight(head+l.names, " "))
	}
	blank, last := strings.Repeat(" ", len([]rune(head))), -1
	for i := range s.Rows {
		row, beside := &s.Rows[i], blank
		if row.Event != last {
			last = row.Event
			beside = margin(last)
		}
		fmt.Fprintf(&b, "%s%s%s\n", beside, l.draw(row), quote.Cut(row.Text, longest))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

var number = regexp.MustCompile(`[0-9]+`)

// Brief returns the story with only the first rows of each event, and the last ones of all.
// What is repeated is there once. Notes, such as faults, are all there, and so is what a machine
// prints for the first time, but for its numbers.
func (s *Story) Brief(first, last int) *Story {
	b := &Story{Machines: s.Machines}
	printed := map[string]bool{}
	event, at, missing := -2, 0, 0
	rows := folded(s.Rows)
	for i, row := range rows {
		if row.Event != event {
			event, at = row.Event, i
		}
		matters := row.Kind == Note && row.again == 0 || row.vital || row.staged
		if row.Kind == Log {
			like := number.ReplaceAllString(row.Text, "N")
			matters = !printed[like]
			printed[like] = true
		}
		if !matters && i-at >= first && i < len(rows)-last {
			missing += max(row.again, 1)
			continue
		}
		if missing > 0 {
			b.Rows = append(b.Rows, Row{Event: rows[i-1].Event, Machine: -1, Text: fmt.Sprintf("… and %d more", missing)})
			missing = 0
		}
		b.Rows = append(b.Rows, row)
	}
	return b
}

// longestRepetition is how many rows a repetition may have: a client that asks again and again.
const longestRepetition = 8

// folded returns the rows with each repetition once, and how often it comes again.
func folded(rows []Row) (all []Row) {
	for len(rows) > 0 {
		length, times := repetition(rows)
		all = append(all, rows[:length]...)
		if times > 1 {
			text := fmt.Sprintf("… the same %d more times", times-1)
			if !slices.Equal(rows[:length*(times-1)], rows[length:length*times]) {
				text = fmt.Sprintf("… %d more times, with other bytes", times-1)
			}
			all = append(all, Row{Event: rows[0].Event, Machine: -1, Text: text, again: length * (times - 1)})
		}
		rows = rows[length*times:]
	}
	return all
}

// repetition returns how many of the first rows come again at once, and how often they are there.
// Below three times is no repetition.
func repetition(rows []Row) (length, times int) {
	for length := 1; length <= longestRepetition; length++ {
		times := 1
		for end := length * (times + 1); end <= len(rows) && slices.EqualFunc(rows[:length], rows[end-length:end], lookAlike); end += length {
			times++
		}
		if times > 2 {
			return length, times
		}
	}
	return 1, 1
}

// lookAlike reports whether two rows are drawn alike. Their messages may differ in what is not shown.
func lookAlike(a, b Row) bool {
	a.hash = b.hash
	a.at = b.at
	a.id = b.id
	a.after = b.after
	return a == b
}
