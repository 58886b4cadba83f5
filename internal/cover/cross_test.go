package cover

import (
	"fmt"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// drawn returns a cross with the rows r0, r1, … and the columns c0, c1, …. In a row, # is a hit, a
// dot is a hole, x is a hole that is given up after 9 tries, and a space is no bin.
func drawn(rows ...string) Cross {
	counts := map[rune]wire.CrossBin{'#': {Hits: 1, Tries: 1}, '.': {}, 'x': {Tries: 9, GivenUp: true}}
	c := Cross{Name: "drawn"}
	for r, squares := range rows {
		row := wire.CrossRow{Name: fmt.Sprint("r", r)}
		for k, square := range squares {
			if b, ok := counts[square]; ok {
				b.Column = fmt.Sprint("c", k)
				row.Bins = append(row.Bins, b)
			}
		}
		c.Rows = append(c.Rows, row)
	}
	return c
}

func TestHolesOfAnAutomaticCross(t *testing.T) {
	for _, c := range []struct {
		cross Cross
		want  string
	}{
		{drawn(), ""},
		{drawn("##"), ""},
		{drawn("#.", ".#"), "r0*c1: not tried; r1*c0: not tried"},
		{drawn("##.", "...", "#x."), "r2*c1: given up after 9 tries; r1*: 3 bins, not tried; *c2: 2 bins, not tried"},
		{drawn("#.", " .", "# "), "*c1: 2 bins, not tried"},
		{drawn(".x", "xx"), "r1*: 2 bins, given up after 18 tries; r0*: 2 bins, 1 given up, 9 tries"},
	} {
		var got []string
		bins := 0
		for _, h := range HolesOf(c.cross) {
			got, bins = append(got, h.Row+"*"+h.Column+": "+h.Effort()), bins+h.Bins
		}
		if text := strings.Join(got, "; "); text != c.want || bins != TotalOf(c.cross).Holes() {
			t.Errorf("%v: got %d bins in %q, want %q", c.cross.Rows, bins, text, c.want)
		}
	}
}

func TestMergeOfAutomaticCrosses(t *testing.T) {
	a, b := Side{"a", &Profile{Crosses: []Cross{drawn("xx.")}}}, Side{"b", &Profile{Crosses: []Cross{drawn("#. #", "x")}}}
	for _, sides := range [][]Side{{a, b}, {b, a}} {
		sum, _ := Merge(sides...)
		if got := fmt.Sprint(sum.CrossTotals(), sum.Crosses[0].Rows[0].Bins[0]); got != "[{drawn 5 2 2}] {c0 1 10 false}" {
			t.Errorf("%s first: got %s", sides[0].Name, got)
		}
	}
	if got := fmt.Sprint(a.CrossTotals(), b.CrossTotals()); got != "[{drawn 3 0 2}] [{drawn 4 2 1}]" {
		t.Errorf("the sides have changed to %s", got)
	}
}

func TestDiffOfAutomaticCrosses(t *testing.T) {
	from, to := &Profile{Crosses: []Cross{drawn("#.# .")}}, &Profile{Crosses: []Cross{drawn("## # .")}}
	if got, want := fmt.Sprint(DiffCrosses(from, to)), "[{lost drawn r0 c2 1 0} {gained drawn r0 c1 0 1} {gained drawn r0 c3 0 1}]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
