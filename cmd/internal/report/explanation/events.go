package explanation

import (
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
