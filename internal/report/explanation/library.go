package explanation

import (
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/internal/report/doc"
	"github.com/ijongo/ijongo/story"
)

// DrawEvents adds the diagram of a library's run. See [story.Story.Diagram] for height and margin.
func DrawEvents(d *doc.Document, timeline []string, height int, margin func(event int) string) {
	// Positions get their final form first, so that no label grows beyond its column later.
	sources := d.Sources
	var local []string
	for _, line := range timeline {
		local = append(local, sources.Abbreviate(line))
	}
	if text := story.Read(local).Diagram(height, margin); text != "" {
		d.Sources = nil
		d.Draw("%s", doc.Verbatim(text))
		d.Sources = sources
	}
}

// longHeight is the most lines of a library's diagram in a long explanation.
const longHeight = 200

// events draws a library's run in the room that the other sections leave on a screen.
func (r sections) events(d *doc.Document) {
	const (
		frame = 4 // the names of the machines, a gap, and the screen's last two lines
		least = 12
	)
	others := doc.Text(func(rest *doc.Document) {
		rest.Detail = d.Detail
		r.join(r.briefFailure, r.unfinished, r.conclusion)(rest)
	})
	wrapped := 2 * (doc.MostDetail - d.Detail) // the screen lowers the detail if other lines wrap
	DrawEvents(d, r.Timeline, max(doc.ScreenLines-frame-strings.Count(others, "\n")-wrapped, least), r.margin)
}

// NodesTitle returns the title of a failure of nodes. Alone, a key such as "no decision is lost" reads as good news.
func NodesTitle(key, text string) string {
	if title := "violated: " + key; strings.HasPrefix(text, title) {
		return title
	}
	return key
}

// headline returns the title of the failure.
func (r sections) headline() string {
	if r.Scenario != nil && r.Scenario.OfNodes {
		return NodesTitle(r.Key, r.Text)
	}
	return r.Headline()
}

// eventLead matches what package sim writes before the key of a violation.
var eventLead = regexp.MustCompile(`(?m)^(?:\S+\.go:[0-9]+: )?event [0-9]+: `)

// annotationPos matches the position that follows the key of a violated annotation.
var annotationPos = regexp.MustCompile(`^ \((.*?:[0-9]+)\)`)

// loneCall matches a stack of one call, which only repeats the position of an annotation.
var loneCall = regexp.MustCompile(`\ngoroutine N \[running\]:\n.*\n\t.*\n*$`)

// WithoutKey returns the text of a library's failure for a place below its key, which it then does not repeat.
func WithoutKey(key, text string) string {
	text = strings.TrimPrefix(text, "violated: "+key+"\n")
	if at := eventLead.FindStringIndex(text); at != nil {
		if detail, ok := strings.CutPrefix(text[at[1]:], key+":"); ok {
			return text[:at[1]] + strings.TrimPrefix(detail, " ")
		}
	}
	if rest, ok := strings.CutPrefix(text, "panic: ijon: violated: "+key); ok {
		rest = loneCall.ReplaceAllString(rest, "")
		return "violated" + annotationPos.ReplaceAllString(rest, " at $1")
	}
	return text
}
