//go:build go1.27

package feature

import (
	"strconv"
	"testing"
)

func TestAHoleThatResistsIsGivenUp(t *testing.T) {
	c := Cross{Patience: 16}
	b := c.Row("Put").Bin("size=0")
	for need := 2.0; b.Open(); b.Try(false) {
		if b.Need() <= 0 || b.Need() >= need {
			t.Fatalf("the need of %+v is %v, after %v", b, b.Need(), need)
		}
		need = b.Need()
	}
	if got := c.Describe().Rows[0].Bins[0]; !got.GivenUp || got.Tries != 16 || b.Need() != 0 {
		t.Errorf("the bin is reported as %+v", got)
	}
	b.Try(true)
	if c.Describe().Rows[0].Bins[0].GivenUp {
		t.Error("a bin with a hit is given up")
	}
}

func TestAResumedCrossNeedsOnlyItsHoles(t *testing.T) {
	before, after := Cross{Patience: 1}, Cross{Patience: 1}
	before.Row("r").Bin("hit").Try(true)
	before.Row("r").Bin("given up").Try(false)
	before.Row("r").Bin("hole").Count(false)
	before.Row("gone").Bin("hole")
	after.Resume(before.Describe())
	for _, column := range []string{"hit", "given up", "hole", "new"} {
		if b := after.Row("r").Bin(column); b.Open() != (column == "hole" || column == "new") || b.Tries != 0 {
			t.Errorf("got %+v", b)
		}
	}
	after.GiveUpLeft()
	if !after.Row("r").Bin("hole").Open() || after.Row("gone").Bin("hole").Open() {
		t.Errorf("got %+v, want only the hole that has not come again to be given up", after.Describe())
	}
}

func TestALostRowIsGivenUpLastAndOnlyForOneSearch(t *testing.T) {
	c := Cross{Patience: 3}
	c.Row("lost").Bin("kill")
	c.Row("lost").lost = true
	other := c.Row("other").Bin("kill")
	if c.Describe().Rows[0].Bins[0].GivenUp {
		t.Error("the row is given up while another row is open")
	}
	other.Try(true)
	if !c.Describe().Rows[0].Bins[0].GivenUp {
		t.Error("the row keeps the sweep from ending")
	}
	later := Cross{Patience: 3}
	later.Resume(c.Describe())
	if !later.Row("lost").Bin("kill").Open() {
		t.Error("a later search does not try the row")
	}
}

func TestEachRowHasOneWorker(t *testing.T) {
	const rows = 600
	parts := map[Part]int{}
	for row := range rows {
		owners := 0
		for shard, workers := range []int{2, 1, 3} {
			for worker := range workers {
				if p := (Part{shard, 3, worker, workers}); p.has(strconv.Itoa(row)) {
					owners++
					parts[p]++
				}
			}
		}
		if owners != 1 {
			t.Fatalf("row %d has %d workers", row, owners)
		}
	}
	for p, n := range parts {
		if fair := rows / p.Shards / p.Workers; n < fair/2 || len(parts) != 6 {
			t.Errorf("%+v has %d rows", p, n)
		}
	}
}
