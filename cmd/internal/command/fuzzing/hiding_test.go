package fuzzing

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/known"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/testseed"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// The values of the settings "bug" and "added" in testdata/drawn.
var (
	plantedBugs = append(slices.Repeat([]string{"sends-once", "sends-once", "no-sync", "ignores-slot", "stale-lock", "read-waits"}, 8), "storm") // which is costly

	additions = []addition{
		{name: "progress", isHarmless: true},
		{name: "answers", isHarmless: true},
		{name: "both", isHarmless: true},
		{name: "durable", isHarmless: true},
		{name: "finally", isHarmless: true},
		{name: "quiet", isHarmless: true},
		{name: "slots", isHarmless: true},

		{name: "gauge", pattern: "the gauge", isHarmless: true},
		{name: "gauge-always", pattern: "the gauge", isHarmless: true},
		{name: "gauge-finally", pattern: "it is -1", isHarmless: true},
		{name: "agree", pattern: "the gauge", isHarmless: true},
		{name: "no-progress", pattern: "makes progress", isHarmless: true},
		{name: "panic", pattern: "the gauge", spoilsWrites: true},

		{name: "gauge", scenario: "expect \"the gauge is positive\"\n\ndo write on a\n", spoilsWrites: true},
		{name: "poke", scenario: "expect \"all replicas converge\"\n\ndo poke on a\n"},

		{name: "hangup"},
		{name: "excuse", spoilsWrites: true},
		{name: "give-up"},
		{name: "skip", spoilsWrites: true},
		{name: "burst", spoilsWrites: true},
		{name: "no-quorum", spoilsWrites: true},
	}
)

// An addition is a further check, a further bug that is declared as known, or an excuse.
type addition struct {
	name              string
	pattern, scenario string // for -known
	isHarmless        bool   // runs go on to all their checks, so it must change no verdict at all
	spoilsWrites      bool   // no run with a write gets its verdict, so more runs would not find the bug
}

// TestNothingHidesABug_Slow draws protocols with a planted bug, and adds something to their harness. The search may
// become inconclusive by that, but it must not pass. Without the bug it passes.
func TestNothingHidesABug_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	const (
		protocols  = 200
		runsToFind = 200 // most searches end in their first runs
		runsToPass = 25

		correctOneIn = 4 // of the protocols is also searched without its bug, which takes all its runs
	)
	d := buildDrawn(t)
	random := rand.New(rand.NewPCG(testseed.Of(1), 0))
	for protocol := range protocols {
		bug, added := plantedBugs[random.IntN(len(plantedBugs))], additions[protocol%len(additions)]
		seed := random.Uint64()
		t.Run(fmt.Sprintf("%d/%s/%s", protocol, bug, added.name), func(t *testing.T) {
			runs := uint64(runsToFind)
			if added.spoilsWrites {
				runs = runsToPass
			}
			if r := d.search(t, protocol, bug, added, seed, runs); r.Verdict != string(verdict.Failed) {
				if r.Verdict == string(verdict.Passed) || added.isHarmless {
					t.Errorf("the addition hides the bug: %s %q", r.Verdict, r.Doubts)
				}
				if r := d.search(t, protocol, bug, addition{name: "nothing"}, seed, runsToFind); r.Verdict != string(verdict.Failed) {
					t.Errorf("the bug is not found without the addition either: %s %q", r.Verdict, r.Doubts)
				}
			}
			if protocol%correctOneIn != 0 {
				return
			}
			if !added.isHarmless {
				added = addition{name: "nothing"}
			}
			if r := d.search(t, protocol, "none", added, seed, runsToPass); r.Verdict != string(verdict.Passed) {
				t.Errorf("the correct protocol is %s %q", r.Verdict, r.Doubts)
				for _, f := range r.Found {
					t.Log(f.Text, f.Scenario)
				}
			}
		})
	}
}

// A drawn is the campaign of testdata/drawn, whose binary serves all searches.
type drawn struct{ *Campaign }

func buildDrawn(t *testing.T) drawn {
	t.Setenv("GOWORK", "off")
	t.Chdir(filepath.Join("testdata", "drawn"))
	s := New(target.Source{Logf: t.Logf})
	s.Spec.Package, s.Spec.Dir = ".", t.TempDir()
	s.Config.Length = 40 // short runs are enough for these bugs, and cheap to shrink
	s.Config.Workers, s.Config.Shrink, s.Config.Unminimized = 1, 0, true
	if err := s.Prepare(t.Context()); err != nil {
		t.Fatal(err)
	}
	c, err := s.Open(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Config.Folder.Close() })
	return drawn{c}
}

// search does what ijongo fuzz does with -set and -known, in a new campaign directory.
func (d drawn) search(t *testing.T, protocol int, bug string, added addition, seed, runs uint64) *campaign.Result {
	c, with := d.Config, *d.Target
	with.Info.Set = []string{fmt.Sprint("protocol=", protocol), "bug=" + bug, "added=" + added.name}
	with.Info.Passes, c.Which.Known = added.pattern, added.pattern
	c.Target, c.Logf, c.Seed, c.Execs = with.Process(d.Binary), t.Logf, seed, runs
	if added.scenario != "" {
		s, err := scenario.Parse([]byte("ijongo scenario 3 for nodes\n" + added.scenario))
		if err != nil {
			t.Fatal(err)
		}
		c.Known = []*known.Bug{{Scenario: &judge.Scenario{Path: "known.scenario", Scenario: s}}}
		c.Shrink, c.Unminimized = campaign.DefaultShrink, false // or any run that is not recognized at once would be a failure
	}
	var err error
	if c.Folder, err = folder.Open(t.TempDir(), "", with.Info); err != nil {
		t.Fatal(err)
	}
	defer c.Folder.Close()
	r, err := campaign.Run(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	return r
}
