package explanation

import (
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/report/story"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// DrawEvents adds the diagram of a run of bytes or nodes. See [story.Story.Diagram] for height and margin.
func DrawEvents(d *doc.Document, records []wire.Record, timeline []string, height int, margin func(event int) string) {
	// The document would rewrite source positions after the layout, and a label could then outgrow its column. So the
	// positions are rewritten first, and the diagram is added while the document has no Sources.
	sources := d.Sources
	abbreviated := ordered.Map(timeline, sources.Abbreviate)
	records = slices.Clone(records)
	for i := range records {
		records[i].Text = sources.Abbreviate(records[i].Text)
	}
	if text := story.Of(records, abbreviated).Diagram(height, margin); text != "" {
		d.Sources = nil
		d.Draw("%s", doc.Verbatim(text))
		d.Sources = sources
	}
}

// longHeight is the most lines of a diagram of events in a long explanation.
const longHeight = 200

// events draws a run of bytes or nodes in the room that the other sections leave on a screen.
func (r sections) events(d *doc.Document) {
	const (
		frame       = 4 // lines for the names of the machines, a gap, and the end of the screen
		leastHeight = 12
	)
	others := doc.Text(func(rest *doc.Document) {
		rest.Detail = d.Detail
		r.join(r.briefFailure, r.unfinished, r.conclusion)(rest)
	})
	// If the text does not fit because lines wrap, it is laid out again with less detail. Each level frees two lines.
	wrapped := 2 * (doc.MostDetail - d.Detail)
	room := doc.ScreenLines - frame - strings.Count(others, "\n") - wrapped
	DrawEvents(d, r.Records, r.Timeline, max(room, leastHeight), r.margin)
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
	if r.Scenario != nil && !r.Engine.Servers {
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

// WithoutKey removes the key from the text of a failure, because a report has already printed the key as its
// title. It knows the texts of package nodes, of package sim, and of a violated annotation, in that order.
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
