package explanation

import (
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/report/story"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file has the sections that only a failure of nodes has.

// repeats says what goes on in a recovery that stalls.
func (r sections) repeats(d *doc.Document) {
	if text := Repeats(r.Symptom(), r.Records, r.Timeline); text != "" {
		d.Line("What repeats until the end: %s", text)
	}
}

// branches lists the code that tells the failing runs from the passing ones, the strongest first.
func (r sections) branches(d *doc.Document) {
	for i, s := range ordered.Head(r.Shared, 4+d.Detail*2/3) {
		if i == 0 {
			d.Line("Suspects, from %s and %d passing ones near them:", plural.Of(r.Failing, "failing run"), r.Passing)
		}
		phase := doc.If(s.Phase != trait.Always, " %s", s.Phase)
		failing := doc.If(s.Failing == s.OfFailing, "all").If(s.Failing < s.OfFailing, "%d", s.Failing)
		d.Code(doc.F("%s", withCallers(s.Frames())))
		line, _ := r.Sources.Lines(s.Pos, 0)
		source := doc.If(s.Text != trait.Entered && len(line) > 0, ": %.40s", strings.TrimSpace(strings.Join(line, "")))
		d.Code(doc.F("  %s %s%s (%s failing, %d passing)%s", s.Machine, s.Deed(), phase, failing, s.Passing, source))
	}
}

// runHeight is the most lines of the diagram below the first screen, beside the histories of a disagreement.
const runHeight = 20

// run draws the failing run of nodes.
func (r sections) run(d *doc.Document) {
	r.shortened(d)
	DrawEvents(d, r.Records, r.Timeline, runHeight, r.margin)
}

func (r sections) shortened(d *doc.Document) {
	for _, sentence := range r.Shortened() {
		d.Line("%s", sentence)
	}
}

// Repeats lists what goes on until the end of a stall of nodes. It returns "" for any other failure.
func Repeats(s symptom.Symptom, records []wire.Record, timeline []string) string {
	if !s.Stalled || s.Chained {
		return ""
	}
	return story.Of(records, timeline).Repeats()
}
