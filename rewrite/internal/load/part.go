package load

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/rewrite/dictionary"
	"github.com/ijongo/ijongo/rewrite/internal/determine"
	"github.com/ijongo/ijongo/rewrite/internal/glue"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Part is all that one package adds to the copy and to the program, apart from annotations. A package whose part
// is restored from an earlier plan has no files, so the passes over files leave it alone.
type Part struct {
	Files  []PartFile
	Tables []*glue.Table

	FirstCounter int
	Counters     []*cover.Edge
	Sites        map[string][]probe.Site // by series
	Outline      outline.Program         // without counters and sites

	Causes    []manifest.Cause
	TypeUses  determine.TypeUses
	Words     []string
	Constants dictionary.Constants

	Skipped []manifest.Skipped
	Skips   []string // the patterns of Config.Skip that match
}

// A PartFile is an edited or added file in the directory of a package.
type PartFile struct {
	Name    string
	Data    []byte
	IsAdded bool
}

// Renumber moves a series of a restored package's numbers, and reports whether a table has them.
func (p *Package) Renumber(series string, first int) bool {
	return slices.ContainsFunc(p.Part.Tables, func(t *glue.Table) bool { return t.Move(series, first) })
}

// CounterSeries names the counters of a package in its tables. Their numbers are consecutive.
const CounterSeries = "counters"

// linkNumbers lets a package have its numbers in tables; see package glue.
func (p *Package) linkNumbers() {
	suffix := ""
	if p.ForTest != "" { // test files share the names of their package
		suffix = "t"
	}
	p.Link(fmt.Sprintf("%s.of%.8x_", module.Injected, sha256.Sum256([]byte(p.ID))), suffix)
}
