//go:build go1.27

package search

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// The cross has these visits, and two holes:
//
//	10  20
//	20   .
//	30   .
func TestTheFrontierIsWhereHolesAre(t *testing.T) {
	g, r := declaredItems(testItems()[0]), mutate.NewRNG(testseed.Of(1), 0, 0)
	g.notes.aimed = true
	a := newArchive(g.notes, g)
	for bin, visits := range map[int]int{0: 10, 1: 20, 2: 20, 4: 30} {
		hit(g, uint64(bin), 1)
		a.learn(probe.Touch{ID: probe.FirstItem, Element: uint64(binElements + bin)}, nil)
		a.cells[len(a.cells)-1].visits = visits
	}
	if c, _, hole := a.frontier(r); c.element != binElements+1 || hole != 3 && hole != 5 {
		t.Errorf("from %d to %d, want from the cell with two holes beside it", c.element-binElements, hole)
	}
	hit(g, 5, 1)
	if c, _, hole := a.frontier(r); c.element != binElements+2 || hole != 3 {
		t.Errorf("from %d to %d, want from the cell beside the last hole that was not tried", c.element-binElements, hole)
	}
	hit(g, 3, 1)
	if c, _, _ := a.frontier(r); c != nil {
		t.Errorf("a frontier without holes: %+v", c)
	}
}
