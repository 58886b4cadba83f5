package lines

import (
	"bufio"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/internal/cover"
)

// WriteLCOV writes the edges of a profile as an LCOV tracefile, see geninfo(1) of
// LCOV. The function where returns the path of a file in the profile; nil keeps the
// names, which are relative to the root of the module. Run genhtml there.
func WriteLCOV(w io.Writer, p *cover.Profile, where func(name string) string) error {
	list, err := files(p, where)
	if err != nil {
		return err
	}
	b := bufio.NewWriter(w)
	for _, f := range list {
		f.lcov(b)
	}
	return b.Flush() // and the first error before it
}

func (f *file) lcov(w *bufio.Writer) {
	t, entered := tallyOf(f.lines), 0
	fmt.Fprintf(w, "TN:\nSF:%s\n", f.path)
	for _, fn := range f.funcs {
		fmt.Fprintf(w, "FN:%d,%s\n", fn.line, fn.name)
	}
	for _, fn := range f.funcs {
		fmt.Fprintf(w, "FNDA:%d,%s\n", fn.hits, fn.name)
		if fn.hits > 0 {
			entered++
		}
	}
	fmt.Fprintf(w, "FNF:%d\nFNH:%d\n", len(f.funcs), entered)
	for _, l := range f.lines {
		for k, hits := range l.branches {
			fmt.Fprintf(w, "BRDA:%d,0,%d,%d\n", l.number, k, hits)
		}
	}
	fmt.Fprintf(w, "BRF:%d\nBRH:%d\n", t.branches, t.branchesHit)
	for _, l := range f.lines {
		fmt.Fprintf(w, "DA:%d,%d\n", l.number, l.hits)
	}
	fmt.Fprintf(w, "LF:%d\nLH:%d\nend_of_record\n", t.lines, t.linesHit)
}
