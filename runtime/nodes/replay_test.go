//go:build go1.27

package nodes

import (
	"encoding/json"
	"flag"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var (
	recordTo   = flag.String("record", "", "TestDrawnRunsReplay writes its runs to `FILE`")
	replayFrom = flag.String("replay", "", "TestDrawnRunsReplay replays the runs of `FILE`, and draws none")
)

// A recordedRun is a scenario, with the hash of what its nodes have done at which nanosecond.
type recordedRun struct {
	Seed     uint64 // of the variant
	Scenario string
	Hash     uint64
}

func TestDrawnRunsReplay(t *testing.T) {
	var runs []recordedRun
	if *replayFrom == "" {
		runs = drawRuns(t)
	} else if text, err := os.ReadFile(*replayFrom); err != nil || json.Unmarshal(text, &runs) != nil || len(runs) == 0 {
		t.Fatalf("no runs in %s: %v", *replayFrom, err)
	}
	if *recordTo != "" {
		text, err := json.Marshal(runs)
		if err != nil || os.WriteFile(*recordTo, text, 0o666) != nil {
			t.Fatalf("cannot write %s: %v", *recordTo, err)
		}
		return
	}
	runners := map[uint64]*runner.Runner{}
	for _, want := range slices.Backward(runs) {
		if runners[want.Seed] == nil {
			runners[want.Seed] = runner.New("FuzzServer", newWorld(t, serverFamily.describe(serverFamily.draw(want.Seed, bug{name: noBug}))))
		}
		r := runners[want.Seed]
		var o run.Outcome
		if err := r.Run([]byte(want.Scenario), &o); err != nil || o.Failure != nil || r.Hash() != want.Hash {
			t.Fatalf("got %v, %v and the hash %x in place of %x for\n%s", err, o.Failure, r.Hash(), want.Hash, want.Scenario)
		}
	}
}

// drawRuns returns 1,000 runs of the correct server, with and without a directory and the order of links.
func drawRuns(t *testing.T) (runs []recordedRun) {
	for variant := range uint64(4) {
		seed := testseed.Of(0) + variant
		w := newWorld(t, serverFamily.describe(serverFamily.draw(seed, bug{name: noBug})))
		search := strike.New(w, wire.Config{Seed: seed, Steer: wire.SteerOn})
		for range 250 {
			if v, err := search.Run(); v != nil || err != nil {
				t.Fatal(v, err)
			}
			s, _ := search.Course.Write(&w.Spec().Setup)
			runs = append(runs, recordedRun{seed, string(s.Format()), w.Tally.Hash})
		}
	}
	for _, words := range []string{"preempt ", "ms\n", "when lock in", "when select in", "when callback", "delay it", "stall ", "fail ", "slowdisk", "faildisk", "losing some"} {
		if !slices.ContainsFunc(runs, func(r recordedRun) bool { return strings.Contains(r.Scenario, words) }) {
			t.Errorf("no scenario has %q", words)
		}
	}
	return runs
}
