package report

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/report/explanation"
	"github.com/ijongo/ijongo/cmd/internal/report/story"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file reports a failure of bytes. Such a search prints a failure once, and little else, so that all of its output
// fits on a screen. So does a search of nodes, whose report uses the diagram and the message from here.

// The height of the diagram in the report of a failure, in lines.
const (
	diagramHeight = 16
	leastHeight   = 8
)

// drawEvents adds the diagram of a failing run. The screen has room for one line of progress above the report, and
// each further line shortens the diagram.
func (o *Search) drawEvents(d *doc.Document, f *folder.Failure) {
	extraLines := max(o.ProgressLines-1, 0)
	height := max(diagramHeight-extraLines, leastHeight)
	explanation.DrawEvents(d, f.Records, f.Timeline, height, eventNumber)
	d.Gap()
}

// eventNumber formats the number of an event for the left margin of a diagram. A negative number leaves it blank.
func eventNumber(event int) string {
	if event < 0 {
		return "        "
	}
	return fmt.Sprintf("%6d  ", event)
}

// inputMessage returns the text of a failure without its key, which the title has shown. It shortens the paths in
// a stack.
func inputMessage(key, text string, sources *source.Finder) string {
	text = symptom.WithoutKey(key, text)
	if len(crash.Frames(text)) > 0 || strings.HasPrefix(key, wire.NodeDeadlockCheck) || strings.HasPrefix(key, wire.NodeHangCheck) {
		return sources.Abbreviate(text)
	}
	return text
}

// NameEvents makes a timeline without records readable. It merges the line that begins an event with the next line, if that
// line says what the event did, as in "5 deliver  1->0 Vote Term:2". Any other event shows its nonzero arguments.
func NameEvents(timeline []string) (lines []string) {
	s := story.AllOf(nil, timeline)
	merged := -1 // the index of the last line that was merged into its event
	for i, line := range timeline {
		if i == merged {
			continue
		}
		row := s.Rows[i]
		if row.Kind != story.Begin {
			lines = append(lines, line)
			continue
		}
		kind, arguments := s.Event(row.Event)
		detail := arguments
		if i+1 < len(timeline) && describesEvent(s.Rows[i+1]) {
			merged = i + 1
			detail = strings.TrimSpace(timeline[merged])
			if s.Rows[merged].Text == kind { // a line such as "node 1 tick" says too little by itself
				detail += " " + arguments
			}
		}
		lines = append(lines, strings.TrimRight(fmt.Sprintf("%4d %s  %s", row.Event, kind, detail), " "))
	}
	return lines
}

// describesEvent reports whether a row says what its event does, as opposed to a consequence of the event.
func describesEvent(r story.Row) bool {
	return r.Kind == story.Message || r.Kind == story.Lost || r.Kind == story.Act || r.Kind == story.Note
}
