package coverpage

import (
	"fmt"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/cover/table"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestLargeAutomaticCross has 100,000 bins with holes that cannot be folded, and names with markup.
func TestLargeAutomaticCross(t *testing.T) {
	c := cover.Cross{Name: "pairs"}
	for r := range 1000 {
		row := wire.CrossRow{Name: fmt.Sprintf("<b>%d\n", r)}
		for k := range 100 {
			b := wire.CrossBin{Column: fmt.Sprint("Op", k), Tries: 2}
			if k == r%100 {
				b.Hits = 1
			}
			row.Bins = append(row.Bins, b)
		}
		c.Rows = append(c.Rows, row)
	}
	c.Rows[999].Bins[0].GivenUp = true
	p := &cover.Profile{Crosses: []cover.Cross{c}}

	page := written(t, Data{Profile: p})
	for _, want := range []string{"Op0 has never succeeded after &lt;b&gt;999", "given up after 2 tries", "and 98,800 more"} {
		if !strings.Contains(page, want) {
			t.Errorf("the page does not have %q", want)
		}
	}
	if len(page) > 100<<10 {
		t.Errorf("the page has %d bytes", len(page))
	}
	var text strings.Builder
	if err := table.Crosses(&text, p, 3, "-all"); err != nil || strings.Count(text.String(), "\n") != 5 {
		t.Errorf("want five lines, got %v and\n%s", err, text.String())
	}
	if stored, err := p.Encode(); err != nil || len(stored) > 1<<20 {
		t.Errorf("the profile has %d bytes, %v", len(stored), err)
	}
}
