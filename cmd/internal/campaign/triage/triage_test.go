package triage

import (
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/meter"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestOneRunConfirmsACostlyFailure(t *testing.T) {
	s := &Suspect{Ending: wire.Violated, Key: "lost"}
	for _, test := range []struct {
		key   string
		hits  int
		turns uint64
		want  bool
	}{
		{"lost", 1, costlyTurns, true},
		{"lost", 1, costlyTurns - 1, false},
		{"lost", 0, costlyTurns, false},
		{"another", 1, costlyTurns, false},
	} {
		again := wire.Outcome{Ending: wire.Violated, Key: test.key, Played: &wire.Played{Digest: wire.Digest{Turns: test.turns}}}
		if got := (&Triage{Engine: engines.Nodes}).enough(s, &confirmation{Outcome: again, Hits: test.hits, Runs: 1}); got != test.want {
			t.Errorf("%+v: got %v", test, got)
		}
	}
}

// Confirming ends at its limit of CPU time, unless only further runs can show that the suspect is a failure.
func TestConfirmingHasALimit(t *testing.T) {
	confirmCPU := engines.Nodes.Budget().Confirm
	for _, test := range []struct {
		hits, runs int
		cpu        time.Duration
		usual      time.Duration // the CPU time of a cluster's runs; 0 for nodes
		died, want bool
	}{
		{1, 1, confirmCPU, 0, false, true},
		{1, 1, confirmCPU / 4, 0, false, false},
		{0, 1, confirmCPU, 0, false, false},
		{0, confirmFirst, confirmCPU, 0, false, true},
		{0, confirmFirst, confirmCPU, 0, true, false},
		{1, 1, 15 * time.Second, time.Second, false, true},
		{1, 1, 15 * time.Second, 4 * time.Second, false, false},
		{2, 2, 4 * time.Second, time.Millisecond, false, false},
		{2, 2, 6 * time.Second, time.Millisecond, false, true},
	} {
		by := new(Triage)
		if by.Engine = engines.Nodes; test.usual > 0 {
			by.Engine = engines.Cluster
		}
		by.Target.SetMeter(meter.New())
		stated := &wire.Account{Kinds: []wire.Part{{Runs: 1, CPU: test.usual}}}
		by.Target.Meter().Open(0, wire.TaskSearch).Receive(&wire.Message{Statement: &wire.Statement{Account: stated}})
		s := &Suspect{Ending: wire.Violated, Key: "lost", Died: test.died}
		c := &confirmation{Outcome: s.Outcome, Hits: test.hits, Runs: test.runs, cpu: test.cpu}
		if got := by.enough(s, c); got != test.want {
			t.Errorf("%+v: got %v", test, got)
		}
	}
}

func TestProgressNamesAFailingRun(t *testing.T) {
	s := Suspect{FoundIn: repro.RunNumber{Run: 2}}
	if line := (progress.Progress{Confirming: s.Title()}).String(); !strings.HasSuffix(line, "edges: 0, run 2 has failed and is being confirmed") {
		t.Errorf("the line is %q", line)
	}
}
