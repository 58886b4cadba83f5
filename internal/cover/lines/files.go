package lines

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A file has the edges of one source file.
type file struct {
	path     string
	pkg      string
	funcs    []*function // in the order of their lines
	lines    []*line
	byNumber map[int]*line
}

// A function was entered hits times: as often as the edge of its entry was taken,
// or its most taken edge if the entry has none.
type function struct {
	name  string
	line  int // of the entry, or of the first edge
	hits  uint64
	exact bool // the entry has an edge
	lines []*line
}

// add adds an edge of the function, which is on line l.
func (fn *function) add(e *cover.Edge, l *line) {
	switch {
	case e.Kind == "func":
		fn.line, fn.hits, fn.exact = l.number, e.Hits, true
	case !fn.exact:
		fn.line, fn.hits = min(fn.line, l.number), max(fn.hits, e.Hits)
	}
	fn.lines = ordered.Add(fn.lines, l)
}

// A line was reached hits times.
type line struct {
	number   int
	hits     uint64
	branches []uint64 // hits of each
}

// files groups the edges of a profile by file. The function where returns the path
// of a file.
func files(p *cover.Profile, where func(name string) string) ([]*file, error) {
	var list []*file
	byPath := make(map[string]*file)
	funcs := make(map[string]*function)
	for _, e := range p.Edges {
		path, number, _ := cover.SplitPos(e.Pos)
		if number < 1 {
			return nil, fmt.Errorf("an edge is at %q, which is not file:line:col", e.Pos)
		}
		f := byPath[path]
		if f == nil {
			f = &file{path: path, pkg: e.Package, byNumber: make(map[int]*line)}
			byPath[path] = f
			list = append(list, f)
		}
		l := f.line(number)
		if e.Kind != "func" {
			l.branches = append(l.branches, e.Hits)
		}
		l.hits = max(l.hits, e.Hits)
		key := path + "\x00" + e.Func
		fn := funcs[key]
		if fn == nil || e.Kind == "func" && fn.exact { // another literal of the same function
			fn = &function{name: e.Func, line: number}
			funcs[key] = fn
			f.funcs = append(f.funcs, fn)
		}
		fn.add(e, l)
	}
	for _, f := range list {
		f.sort()
		if where != nil {
			f.path = where(f.path)
		}
	}
	slices.SortFunc(list, func(a, b *file) int {
		return cmp.Or(strings.Compare(a.pkg, b.pkg), strings.Compare(a.path, b.path))
	})
	return list, nil
}

func (f *file) line(number int) *line {
	l := f.byNumber[number]
	if l == nil {
		l = &line{number: number}
		f.byNumber[number] = l
		f.lines = append(f.lines, l)
	}
	return l
}

// sort sorts lines and functions, and makes the names of functions unique: that of
// a literal ends in its line.
func (f *file) sort() {
	byNumber := func(a, b *line) int { return a.number - b.number }
	slices.SortFunc(f.lines, byNumber)
	slices.SortStableFunc(f.funcs, func(a, b *function) int { return a.line - b.line })
	taken := make(map[string]int)
	for _, fn := range f.funcs {
		slices.SortFunc(fn.lines, byNumber)
		if strings.HasSuffix(fn.name, ".func") {
			fn.name += strconv.Itoa(fn.line)
		}
		if taken[fn.name]++; taken[fn.name] > 1 {
			fn.name += "." + strconv.Itoa(taken[fn.name])
		}
	}
}

// A tally counts lines and branches, and how many were reached.
type tally struct{ lines, linesHit, branches, branchesHit int }

func tallyOf(lines []*line) (t tally) {
	for _, l := range lines {
		t.lines++
		if l.hits > 0 {
			t.linesHit++
		}
		t.branches += len(l.branches)
		t.branchesHit += l.branchesHit()
	}
	return t
}

func (l *line) branchesHit() int {
	return ordered.Count(l.branches, func(hits uint64) bool { return hits > 0 })
}
