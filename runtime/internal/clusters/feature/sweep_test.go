//go:build go1.27

package feature

import (
	"fmt"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Of 500 gaps, the first is in changed code, and the second is the only gap of its function.
func TestTheOrderOfTheSweep(t *testing.T) {
	const gaps = 500
	rivals := []string{"put", "delete", "update"}
	sites := []probe.Site{{Kind: probe.SiteGap, Func: "p.edited"}, {Kind: probe.SiteGap, Func: "p.alone"}}
	for i := len(sites); i < gaps; i++ {
		sites = append(sites, probe.Site{Kind: probe.SiteGap, Func: fmt.Sprint("p.f", i/10), After: fmt.Sprint(i)})
	}
	table := New(Config{Code: true, Sites: sites, IsEdited: func(t *scenario.Trigger) bool { return t.Name == "p.edited" }})
	list := &Cross{Patience: 3}
	for i := range sites {
		f := table.site(i)
		f.Entry = &Entry{Waits: true}
		f.List(list, rivals, false)
	}

	rng := mutate.NewRNG(testseed.Of(1), 0, 0)
	next := func() *Feature { return table.PickOpen(rng, func(*Feature) bool { return true }) }
	var order []int
	for f := next(); f != nil; f = next() {
		order = append(order, f.id)
		f.Cases.Bins[f.Injections].Try(true)
		f.Injections++
		f.List(list, rivals, false)
	}
	if len(order) != gaps*len(rivals) || !slices.Equal(order[:3], []int{0, 0, 1}) {
		t.Fatalf("the sweep makes %d visits, and begins with the gaps %v", len(order), order[:3])
	}
	unchanged := slices.DeleteFunc(order, func(gap int) bool { return gap == 0 })
	firstRound := slices.Sorted(slices.Values(unchanged[:gaps-1]))
	if n := len(slices.Compact(firstRound)); n != gaps-1 {
		t.Errorf("the first %d visits of unchanged code are at only %d gaps", gaps-1, n)
	}
}
