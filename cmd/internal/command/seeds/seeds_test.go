package seeds

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/baseline"
)

// finding returns a failure of a test that needs a delay.
func finding(test string, delay time.Duration) *flake.Flake {
	return &flake.Flake{
		Kind: flake.Racy, Package: "m", Test: test, Needed: []flake.Disturbance{{For: delay}},
		Failure: flake.Failure{Outcome: flake.Fail, Message: "lost"},
	}
}

func trial(name string, found ...*flake.Flake) *flake.Trial {
	return &flake.Trial{Test: &flake.Test{Binary: &flake.Binary{Package: "m"}, Name: name}, Flakes: found}
}

func TestGate(t *testing.T) {
	g := &Gate{MaxDelay: time.Millisecond, File: filepath.Join(t.TempDir(), "known.txt")}
	race, stall, limit, dated := finding("TestA", time.Millisecond), finding("TestB", time.Second), finding("TestC", 0), finding("TestD", 0)
	limit.Kind, dated.Conditions = flake.Limit, []flake.Condition{{Name: "date"}}
	all := []*flake.Flake{race, stall, limit, dated}
	for i, want := range []string{"", "needs a stall of more than 1ms", "", "fails on a later date"} {
		if g.Bounded = false; g.note(all[i]) != "" {
			t.Errorf("%s is a note without a bound", all[i].Test)
		}
		g.Bounded = true
		if all[i].Note = g.note(all[i]); all[i].Note != want {
			t.Errorf("%s: note %q, want %q", all[i].Test, all[i].Note, want)
		}
	}
	killed := finding("TestE", time.Second)
	killed.Kind, killed.Failure.Outcome = flake.Loose, flake.Killed
	spinning := finding("TestF", time.Second)
	spinning.Spins = true
	for _, f := range []*flake.Flake{killed, spinning} {
		if note := g.note(f); note != "" {
			t.Errorf("%s, whose run was killed, has the note %q", f.Test, note)
		}
	}
	if added, err := g.Accept(all); added != 2 || err != nil || race.Note != "known, listed in "+g.File {
		t.Fatalf("Accept: %d, %v, note %q", added, err, race.Note)
	}
	known, err := baseline.Read(g.File)
	if err != nil || !known.Has(g.Entry(race)) || known.Has(g.Entry(stall)) {
		t.Errorf("the baseline is %v, %v", known, err)
	}
}

func TestExitCode(t *testing.T) {
	race, note, limit := finding("TestA", 0), finding("TestA", 0), finding("TestA", 0)
	note.Note, limit.Kind = "known", flake.Limit
	with := func(found ...*flake.Flake) []*flake.Trial { return []*flake.Trial{trial("TestA", found...)} }
	for i, c := range []struct {
		Result
		want int
	}{
		{Result{Trials: with()}, 0},
		{Result{Trials: with(note)}, 0},
		{Result{Trials: with(note, limit)}, 2},
		{Result{Untested: []string{"TestB"}}, 2},
		{Result{Unbuilt: []string{"n"}}, 2},
		{Result{Trials: with(limit, race), Unbuilt: []string{"n"}}, 1},
	} {
		if got := c.ExitCode(); got != c.want {
			t.Errorf("case %d: exit code %d, want %d", i, got, c.want)
		}
	}
}

func TestAddKeepsEachFindingOnce(t *testing.T) {
	r := &Result{Trials: []*flake.Trial{trial("TestA", finding("TestA", 0))}}
	stall, other := finding("TestA", time.Second), finding("TestB", 0)
	r.Add([]*flake.Trial{trial("TestA", finding("TestA", 1), stall), trial("TestB", other)}, &Gate{MaxDelay: time.Millisecond})
	if got := r.Flakes(); len(r.Trials) != 2 || len(got) != 3 || got[1] != stall || got[2] != other {
		t.Errorf("%d trials with the findings %v", len(r.Trials), got)
	}
}
