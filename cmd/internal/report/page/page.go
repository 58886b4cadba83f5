package page

import (
	"embed"
	"fmt"
	"html/template"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/report/explanation"
	"github.com/ijongo/ijongo/cmd/internal/report/web"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

//go:embed assets
var assets embed.FS

// scripts are those of a page with a timeline. Each may use what those before it declare, and once
// the page runs, all.
var scripts = []string{"run.js", "paint.js", "chart.js", "lanes.js", "operations.js", "timeline.js", "filter.js", "pointer.js", "keys.js"}

var templates = template.Must(template.New("").Funcs(template.FuncMap{
	"line":    quote.Line,
	"text":    quote.Terminal,
	"base":    path.Base,
	"join":    strings.Join,
	"seconds": func(d time.Duration) string { return fmt.Sprintf("%.6f", d.Truncate(time.Microsecond).Seconds()) },
	"percent": func(r lab.Rate) int { return 100 * r.Hits / max(r.Runs, 1) },
}).ParseFS(assets, "assets/*.html"))

// A page is what the template shows.
type page struct {
	*explain.Report
	Evidence []explain.Evidence
	Run      *run // nil if there is no timeline

	Style  template.CSS
	Script template.JS
	Policy string
}

// Write writes the page of a report that has its details.
func Write(w io.Writer, r *explain.Report) error {
	p := &page{Report: r, Evidence: r.Evidence(), Style: template.CSS(web.Style + web.Concat(assets, "assets", "page.css"))}
	own := []string{"copy.js"}
	p.Run = runOf(r, p.Evidence)
	if p.Run != nil {
		own = append(own, scripts...)
	}
	p.Script = template.JS(web.Script + web.Concat(assets, "assets", own...))
	p.Policy = "default-src 'none'; base-uri 'none'; form-action 'none'; style-src " + web.Hash(p.Style) + "; script-src " + web.Hash(p.Script)
	return web.Write(w, templates, p, r.Paths.Hide)
}

// Failure returns the text of the failure without what the title says, and who waits for whom.
func (p *page) Failure() string {
	s := p.Symptom()
	text := strings.TrimPrefix(s.Detail()+"\n", p.Key+"\n")
	text = p.Engine.Abridge(p.Outcome(), text)
	text = p.Sources.Localize(strings.TrimRight(text+strings.Join(p.Waits(), "\n"), "\n"))
	return new(source.Finder).Abbreviate(p.Paths.Hide(text)) // a directory that is cut could no longer be hidden
}

// Sentences returns what is said of the cause.
func (p *page) Sentences() []string {
	sentences := p.Conclusion()
	if len(sentences) > 0 { // the first is on the margin of a diagram
		sentences[0] = fmt.Sprintf("The chance of failure at each %s is that of %s.", p.Unit(), plural.Of(p.Runs, "random continuation"))
	}
	return slices.Concat(p.Unfinished.Sentences(), p.Shortened(), p.Verdict(), p.Summary, sentences)
}

// A need is a row of the table of steps and settings.
type need struct {
	Step, Row     int // -1 if it has none
	Text          string
	Needed        bool
	With, Without lab.Rate
}

// Needs returns the steps and settings that were removed in turn.
func (p *page) Needs() (all []need) {
	if p.Study == nil {
		return nil
	}
	for _, n := range p.Study.Needs {
		row := need{Step: n.Step, Row: -1, Text: "set " + scenario.Choices{n.Setting}.String(), Needed: n.Needed, With: n.With, Without: n.Without}
		if n.Step >= 0 {
			row.Text = p.Scenario.Steps[n.Step].String()
		}
		if len(n.Repeats) > 0 {
			row.Text += ", with its " + plural.Of(len(n.Repeats), "repetition")
		}
		if p.Run != nil {
			if i := slices.IndexFunc(p.Run.Steps, func(s step) bool { return s.Event == n.Step }); i >= 0 {
				row.Row = p.Run.Steps[i].Row
			}
		}
		all = append(all, row)
	}
	return all
}

// RowOf returns the row of the timeline that shows a finding, or else the one at its time, or -1.
func (p *page) RowOf(f *explain.Finding) int {
	if p.Run == nil {
		return -1
	}
	row, shown := p.Run.findings[f]
	if !shown {
		row, _ = slices.BinarySearch(p.Run.Rows.At, microsOf(f.At))
	}
	return min(row, len(p.Run.Rows.At)-1)
}

// Harness returns the sentences on what a replay needs.
func (p *page) Harness() string { return explanation.Needs(p.Replay).String() }
