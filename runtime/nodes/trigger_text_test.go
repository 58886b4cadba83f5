//go:build go1.27

package nodes

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The states of a diarist.
var (
	speaks = probe.Declare(probe.VerbCover, "speaks")
	mood   = probe.Declare(probe.VerbState, "mood")
	heard  = probe.Declare(probe.VerbSet, "heard")
)

func TestTextRepeatsADrawnRun(t *testing.T) {
	h, err := environment.NewHarness(diarists(false), nil)
	if err != nil {
		t.Fatal(err)
	}
	w := environment.New(h)
	n := runner.New("FuzzDiary", w)
	n.BeginSearch(wire.Config{Seed: 1}, nil)
	var all strings.Builder
	for range 200 {
		annotated(func() { err = n.Draw(new(run.Outcome)) })
		if err != nil {
			t.Fatal(err)
		}
		want := w.Tally.Hash
		text := n.Drawn()
		annotated(func() { err = n.Run(text, new(run.Outcome)) })
		if err != nil || w.Tally.Hash != want {
			t.Fatalf("another run (error: %v) for\n%s", err, text)
		}
		all.Write(text)
	}
	for _, words := range []string{"when speaks", "when mood becomes", "when heard =", " it ", " every "} {
		if !strings.Contains(all.String(), words) {
			t.Errorf("no scenario has %q", words)
		}
	}
}

// annotated calls f as the engine makes a run, in which annotations report their visits.
func annotated(f func()) {
	probe.Enable()
	probe.Begin(0)
	defer probe.End()
	f()
}

func TestReportOfTriggers(t *testing.T) {
	_, play := diaryPlayer(t, false, "")
	got := play(`ijongo scenario 3 for nodes
			after 1s: do say on b
			when speaks: lose every uint46 from it to peers
			when speaks: kill it
			pause it`)
	const want = `map[1:b] [1s 1s 21s 21s] 4:9
1 "lose every uint46 from it to peers" had no effect: no such message is sent there meanwhile (did you mean uint64? the nodes send uint64)
2 the trigger "speaks" never came within 20s`
	text := fmt.Sprintf("%v %v %d:%d", got.Came, got.Acted, got.Missed.Line, got.Missed.Col)
	for _, idle := range got.Idle {
		text += fmt.Sprintf("\n%d %s", idle.Step, idle.Why)
	}
	if text != want {
		t.Errorf("got %s", text)
	}
}

// Shrinking relies on both: the wait is shorter, and the next run of the same text waits as usual.
func TestPatienceOfATrigger(t *testing.T) {
	h, err := environment.NewHarness(diarists(false), nil)
	if err != nil {
		t.Fatal(err)
	}
	n := runner.New("FuzzDiary", environment.New(h))
	input := []byte("ijongo scenario 3 for nodes\nafter 1s: heal\nwhen speaks: heal\n")
	for _, test := range []struct{ patience, acts time.Duration }{
		{2 * time.Second, 3 * time.Second},
		{0, 21 * time.Second},
		{time.Hour, 21 * time.Second},
	} {
		_, played, err := n.Read(input)
		if err != nil {
			t.Fatal(err)
		}
		n.SetPatience(map[int]time.Duration{1: test.patience})
		annotated(func() { err = n.Run(input, new(run.Outcome)) })
		n.Report(played)
		isRecoveryNext := test.acts <= played.Lasted && played.Lasted < test.acts+10*time.Second
		if err != nil || played.Acted[1] != test.acts || !isRecoveryNext {
			t.Errorf("with %v, the steps act at %v of %v (error: %v)", test.patience, played.Acted, played.Lasted, err)
		}
	}
}
