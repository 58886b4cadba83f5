package page

import (
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/report/story"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// storyKinds has the kind of row for each kind in a story.
var storyKinds = map[story.Kind]string{
	story.Note: "note", story.Log: "log", story.Act: "action", story.Belief: "state", story.Annotation: "state",
	story.Message: "message", story.Lost: "lost", story.Violated: "failure", story.Begin: "step",
}

// eventTime is what an event takes on the axis. Its rows are spread over that.
const eventTime = micros(time.Second / time.Microsecond)

// addEvents adds a run of bytes or nodes. The first part of what a machine believes is its state.
func (x *run) addEvents(r *explain.Report) {
	told := story.AllOf(r.Records, r.Timeline)
	for _, name := range told.Machines {
		x.machine(name)
	}
	times := spread(told.Rows)
	if len(times) == 0 {
		return
	}
	last := times[len(times)-1]
	x.Events, x.Start, x.End = true, min(times[0], 0), (last+eventTime)/eventTime*eventTime
	for i, at := range times {
		row, to := told.Rows[i], -1
		if row.Kind == story.Message || row.Kind == story.Lost {
			to = row.To
		}
		if row.Kind == story.Violated {
			row.Text = "violated: " + row.Text
			x.Violation = &step{At: at, Text: quote.Line(r.Key), Row: len(x.Rows.At)}
		}
		if row.Kind == story.Belief {
			first, _, _ := strings.Cut(row.Text, ", ")
			x.addValue("belief", row.Machine, at, x.End, first)
		}
		x.addRows(at, storyKinds[row.Kind], row.Machine, to, row.Text)
	}
	x.chooseStates(nil)
	var events []micros
	for at := micros(0); at < x.End && len(events) < len(r.Chances); at += eventTime {
		events = append(events, at)
	}
	x.addChances(r.Chances, events)
	x.First = len(x.Rows.At) - 1
	if x.Violation != nil {
		x.First = x.Violation.Row
	}
	x.markEnd()
}

// spread returns a time for each row. None is earlier than the one before, whatever a harness logs.
func spread(rows []story.Row) (times []micros) {
	least := -eventTime
	for len(rows) > 0 {
		n := slices.IndexFunc(rows, func(r story.Row) bool { return r.Event != rows[0].Event })
		if n < 0 {
			n = len(rows)
		}
		for i := range n {
			least = max(least, micros(min(rows[0].Event, wire.MaxInput))*eventTime+micros(i)*eventTime/micros(n))
			times = append(times, least)
		}
		rows = rows[n:]
	}
	return times
}

// markEnd makes the last rows that the diagram draws the key lines.
func (x *run) markEnd() {
	for row := len(x.Rows.At) - 1; row >= 0 && len(x.Key) < explain.KeyLines; row-- {
		if x.Rows.Machine[row] >= 0 || row == x.First {
			x.Key = slices.Insert(x.Key, 0, row)
		}
	}
}
