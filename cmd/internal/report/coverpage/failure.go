package coverpage

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/report/story"
)

// A failure is a Failure as the template shows it.
type failure struct {
	Failure
	Events []event
	Story  *spacetime // nil if no message is known
}

// An event is a line of a timeline.
type event struct {
	Text  string
	Class string // "event" begins one, "ijon" is an annotation, "violated" the end; else empty
}

// eventsOf classifies the lines of a timeline by their beginning.
func eventsOf(timeline []string) []event {
	events := make([]event, len(timeline))
	for k, line := range timeline {
		events[k] = event{Text: line}
		word, _, _ := strings.Cut(strings.TrimLeft(line, " "), " ")
		switch {
		case word == "ijon":
			events[k].Class = "ijon"
		case word == "violated:":
			events[k].Class = "violated"
		case word != "" && strings.Trim(word, "0123456789") == "":
			events[k].Class = "event"
		}
	}
	return events
}

// A spacetime draws a story from top to bottom: machines are lines, messages are arrows.
type spacetime struct {
	Width int
	Lanes []lane
	Rows  []happening
}

type lane struct {
	Name string
	X    int
}

type happening struct {
	story.Row
	From, To, Tip int // of an arrow
	Dot           int // or where something happens; 0 for nowhere
	Class         string
}

const (
	rowHeight = 18
	firstRows = 50 // that are shown of each event
	lastRows  = 200
)

// spacetimeOf draws a story in which messages are between machines.
func spacetimeOf(whole *story.Story) *spacetime {
	s := whole.Brief(firstRows, lastRows)
	d := &spacetime{Width: 8}
	for _, name := range s.Machines {
		room := max(34, 8*len(name)+12)
		d.Lanes = append(d.Lanes, lane{name, d.Width + room/2})
		d.Width += room
	}
	messages := false
	for _, row := range s.Rows {
		h := happening{Row: row, Class: classes[row.Kind]}
		switch {
		case row.Machine < 0:
		case row.Kind == story.Message || row.Kind == story.Lost:
			messages = true
			h.From, h.To = d.Lanes[row.Machine].X, d.Lanes[row.To].X
			if h.Tip = h.To - 6; h.To < h.From {
				h.Tip = h.To + 6
			}
		default:
			h.Dot = d.Lanes[row.Machine].X
		}
		d.Rows = append(d.Rows, h)
	}
	if !messages {
		return nil
	}
	return d
}

var classes = map[story.Kind]string{story.Note: "note", story.Belief: "belief", story.Lost: "lost", story.Violated: "violated"}

// Head is the tip of the arrow.
func (h *happening) Head() string {
	const y = rowHeight / 2
	return fmt.Sprintf("%d,%d %d,%d %d,%d", h.To, y, h.Tip, y-3, h.Tip, y+3)
}
