package rewrite

import (
	"slices"

	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/rewrite/dictionary"
	"github.com/ijongo/ijongo/rewrite/internal/determine"
	"github.com/ijongo/ijongo/rewrite/internal/glue"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A part is all that one package adds to the copy and to the program, apart from annotations. A package whose part
// is restored from an earlier plan has no files, so the passes over files leave it alone.
type part struct {
	Files  []partFile
	Tables []*glue.Table

	FirstCounter int
	Counters     []*cover.Edge
	Sites        map[string][]probe.Site // by series
	Outline      outline.Program         // without counters and sites

	Causes    []Cause
	TypeUses  determine.TypeUses
	Words     []string
	Constants dictionary.Constants

	Skipped []Skipped
	Skips   []string // the patterns of Config.Skip that match
}

// A partFile is an edited or added file in the directory of a package.
type partFile struct {
	Name    string
	Data    []byte
	IsAdded bool
}

// renumber moves a series of a restored package's numbers, and reports whether a table has them.
func (p *pkg) renumber(series string, first int) bool {
	return slices.ContainsFunc(p.part.Tables, func(t *glue.Table) bool { return t.Move(series, first) })
}

// restoreCounters gives the counters of a restored package the next numbers.
func (prog *program) restoreCounters(p *pkg) {
	if !p.isRestored || len(p.part.Counters) == 0 {
		return
	}
	first := len(prog.counters)
	if !p.renumber(counterSeries, first) && first != p.part.FirstCounter {
		prog.couple(p) // its text has the old numbers
	}
	p.part.FirstCounter = first
	prog.counters = append(prog.counters, p.part.Counters...)
}

// restoreSites does the same for a series of sites. Only a build with tables has sites.
func (prog *program) restoreSites(p *pkg, series string) {
	if p.isRestored {
		p.renumber(series, len(prog.sites))
		prog.sites = append(prog.sites, p.part.Sites[series]...)
	}
}
