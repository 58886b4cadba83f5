package coverpage

import (
	"embed"
	"html/template"
	"io"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/report/web"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Data is the content of a report. Everything but Profile is optional.
type Data struct {
	Title    string // what was run: the name of a target, or package patterns
	Profile  *cover.Profile
	Samples  []Sample  // of the campaign, in order of time
	Failures []Failure // that it found
	Fixed    []Failure // that earlier campaigns found, and that no longer happen

	Account []Fact           // what the last search has tested
	Missed  []cover.Function // of the code under test, the largest that have never run

	// Command returns the command that runs the first input or test of a bin again,
	// or "" if there is none.
	Command func(first string) string

	// Source returns the text of a file, by its name in the positions of the profile.
	// The report shows the error if there is one.
	Source func(file string) ([]byte, error)

	// Path returns the name under which the report shows such a file.
	Path func(file string) string
}

// A Fact is a row of the account of a search. Its label is empty if it is that of the row before.
type Fact struct{ Label, Text string }

// A Sample is the state of a campaign at one moment.
type Sample struct {
	Elapsed  time.Duration // since the campaign began
	Runs     uint64
	Failures int
	Counts   []Count // what grows: corpus, edges, values, …
	Best     []Best  // of each max-like annotation
	Arms     []wire.Arm
}

// A Count is the size of one thing.
type Count struct {
	Name string
	N    uint64
}

// Best is the best value of an annotation so far.
type Best struct {
	Verb, Name string
	Value      string // a number, or "gap " and a number
}

// A Failure is one way in which the target failed.
type Failure struct {
	Title    string        // one line: the oracle, or the fault and its place
	Key      string        // equal for equal failures
	Note     string        // how often it fails again, and the size of the input
	Text     string        // what was violated, or the stack
	Command  string        // replays it
	Timeline []string      // what happened, a line for each event
	Records  []wire.Record // what they stand for, in a simulated cluster
}

// Write writes the report to w.
func Write(w io.Writer, d Data) error {
	return web.Write(w, pages, newPage(&d), source.Machine().Hide)
}

//go:embed assets/page.html assets/parts.html assets/css/*.css assets/js/*.js assets/uplot/*
var assets embed.FS

var pages = template.Must(template.New("report").Funcs(template.FuncMap{
	"count":    count,
	"hits":     hits,
	"duration": duration,
	"percent":  percent,
	"covered":  coveredShare,
}).ParseFS(assets, "assets/*.html"))

// A bundle has the style and the scripts of a page.
type bundle struct {
	Style  template.CSS
	Charts template.JS // the library, empty if there is nothing to draw
	Script template.JS
	Policy string // of the page: no requests, no script but these
}

// newBundle reads the assets, with the library for charts only if the page has some.
func newBundle(charts bool) (b bundle) {
	read := func(names ...string) string { return web.Concat(assets, "assets", names...) }
	style := web.Style + read("css/layout.css", "css/parts.css", "css/charts.css")
	if charts {
		style += read("uplot/uPlot.min.css")
		b.Charts = template.JS("/*!\n" + read("uplot/LICENSE") + "*/\n" + read("uplot/uPlot.iife.min.js"))
	}
	b.Style = template.CSS(style)
	b.Script = template.JS(web.Script + read("js/dom.js", "js/search.js", "js/heat.js", "js/charts.js", "js/keys.js"))
	b.Policy = "default-src 'none'; style-src 'unsafe-inline'; script-src " + web.Hash(b.Charts) + " " + web.Hash(b.Script)
	return b
}
