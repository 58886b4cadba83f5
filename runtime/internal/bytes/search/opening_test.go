//go:build go1.27

package search

import (
	"hash/crc32"
	"reflect"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// inputsOf returns a search of the cluster, and a checksum of each input that it has run.
func inputsOf(t *testing.T, config wire.Config, l probe.Layout) (c *campaign, inputs []uint32) {
	t.Helper()
	config.Seed, config.MaxLen = 1, 8000
	c = conductWith(t, t, config, l, func(t *testing.T, in []byte) {
		inputs = append(inputs, crc32.ChecksumIEEE(in))
		guided(t, in)
	}, func(*search) {})
	return c, inputs
}

// TestTheOpeningIsARandomSearch: what random search finds early, a guided one finds with
// the same run. It knows the ways to situations by then.
func TestTheOpeningIsARandomSearch(t *testing.T) {
	_, random := inputsOf(t, wire.Config{Events: openingEvents}, clusterLayout)
	c, opening := inputsOf(t, wire.Config{Events: openingEvents, Feedback: everyChannel}, clusterLayout)
	if !reflect.DeepEqual(opening, random) {
		t.Errorf("%d runs are not the %d of random search", len(opening), len(random))
	}
	cells := c.search.seen.archive.cells
	if len(cells) == 0 || cells[0].input == nil {
		t.Errorf("%d situations are known, and no way to the first", len(cells))
	}
}

func TestRunsThatAHarnessAsksForAreRemembered(t *testing.T) {
	layout := clusterLayout
	layout.Random = 300
	c, _ := inputsOf(t, wire.Config{Execs: 300, Feedback: everyChannel}, layout)
	if cells := len(c.search.seen.archive.cells); c.Last.Checked != 0 || cells == 0 {
		t.Errorf("%d runs were made twice, and %d situations are known", c.Last.Checked, cells)
	}
}

func TestReportsHaveWhatTheOpeningHasReached(t *testing.T) {
	config := wire.Config{Seed: 1, Execs: 30, MaxLen: 400}
	random := conduct(t, t, config, clusterLayout, paired).Last
	config.Feedback = everyChannel
	opening := conductWith(t, t, config, clusterLayout, paired, func(*search) {}).Last
	if opening.Values == 0 || opening.Values != random.Values || opening.Cells != random.Cells {
		t.Errorf("%d values and %d cells, want %d and %d", opening.Values, opening.Cells, random.Values, random.Cells)
	}
}

func TestWhenGuidanceBegins(t *testing.T) {
	asking := clusterLayout
	asking.Random = 30
	for _, test := range []struct {
		name   string
		layout probe.Layout
		config wire.Config
		guided bool
	}{
		{"in the opening", clusterLayout, wire.Config{Execs: 30}, false},
		{"after it", clusterLayout, wire.Config{Events: 2 * openingEvents}, true},
		{"at once", clusterLayout, wire.Config{Execs: 30, AtOnce: true}, true},
		{"after a process has died", clusterLayout, wire.Config{Execs: 30, Restarts: 1}, true},
		{"on plain bytes", probe.Layout{}, wire.Config{Execs: 30}, true},
		{"in the runs that a harness asks for", asking, wire.Config{Execs: 30}, false},
		{"after those", asking, wire.Config{Execs: 60}, true},
	} {
		test.config.Feedback = everyChannel
		if c, _ := inputsOf(t, test.config, test.layout); c.Last.Checked > 0 != test.guided {
			t.Errorf("%s: %d runs were made twice", test.name, c.Last.Checked)
		}
	}
}
