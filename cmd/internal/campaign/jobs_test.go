package campaign

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/campaign/refine"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func searchWith(c Config) *search {
	return &search{Config: c, refiner: new(refine.Refiner), desc: new(wire.Description), triage: new(triage.Triage), jobs: jobs{repeats: map[string]int{}, symptoms: map[string]bool{}}, seen: map[string]bool{"old": true}}
}

// The pool is bounded, and every run that is not examined is counted.
func TestPool(t *testing.T) {
	for want, c := range map[int]Config{poolSize: {Time: time.Hour}, unthinned * 5 / 2: {Execs: 1 << 20}} {
		s := searchWith(c)
		s.aside.counts.Of(wire.Unexamined, "old") // its example has been kept
		s.aside.files = []string{"kept"}
		for i := range 8 * unthinned {
			s.addRepeat(triage.Suspect{Order: i, Key: "old"})
		}
		s.jobs.ascribe(progress.Ascription{To: "a"})
		s.jobs.ascribe(progress.Ascription{To: "k", Known: true})
		s.jobs.ascribe(progress.Ascription{To: "a"})
		var p progress.Progress
		s.jobs.show(&p)
		s.aside.show(&p)
		if len(s.jobs.waiting) != want || p.Unexamined != 8*unthinned || p.Known != 1 || !slices.Equal(p.Ascribed, []progress.Ascription{{To: "a", Runs: 2}, {To: "k", Known: true, Runs: 1}}) {
			t.Errorf("%d runs wait, want %d; %d unexamined, %d known, %v", len(s.jobs.waiting), want, p.Unexamined, p.Known, p.Ascribed)
		}
	}
}

func TestNextJob(t *testing.T) {
	for name, test := range map[string]struct {
		c          Config
		confirming bool
		want       int
	}{
		"a new key goes first":            {Config{KeepGoing: true, Workers: 1}, true, 1},
		"unless the campaign must repeat": {Config{KeepGoing: true, Workers: 1, Execs: 10}, false, 0},
		"a run waits for a confirmation":  {Config{KeepGoing: true, Workers: 1, Execs: 10}, true, -1},
	} {
		s := searchWith(test.c)
		if test.confirming {
			s.confirming = new(triage.Suspect)
		}
		s.jobs.add(triage.Suspect{Order: 2, Failure: new(folder.Failure)})
		s.jobs.add(triage.Suspect{Order: 1, Key: "old"})
		if got := s.nextJob(); got != test.want {
			t.Errorf("%s: job %d, want %d", name, got, test.want)
		}
	}
}

func TestShortRunsGoFirst(t *testing.T) {
	for want, c := range []Config{{KeepGoing: true, Workers: 1, Execs: 10}, {KeepGoing: true, Workers: 1}} {
		s := searchWith(c)
		for i, input := range []string{"long", "ab", "cd"} {
			s.addRepeat(triage.Suspect{Order: i, Key: "old", Input: []byte(input)})
		}
		if got := s.nextJob(); got != want {
			t.Errorf("with -execs %d: job %d, want %d", c.Execs, got, want)
		}
	}
}

// Another failure is confirmed while the first waits to be shrunk.
func TestConfirmingDoesNotWaitForShrinking(t *testing.T) {
	c, _ := config(t, "fails")
	c.KeepGoing, c.Execs = true, 1
	c.Suspects = []wire.Outcome{{Ending: wire.Violated, Key: "first", Input: []byte("X")}, {Ending: wire.Violated, Key: "second", Input: []byte("harmless")}}
	both, confirmed := make(chan struct{}), 0
	c.Failed = func(*folder.Failure) {
		if confirmed++; confirmed == 2 {
			close(both)
		}
	}
	c.MayShrink = func(context.Context, *folder.Failure) bool {
		<-both
		return true
	}
	if r := mustRun(t, c); len(r.Found) != 2 {
		t.Errorf("found %+v", r.Found)
	}
}

func TestWithoutShrinking(t *testing.T) {
	c, _ := config(t, "fails")
	c.Unminimized = true
	if r := mustRun(t, c); len(r.Found) != 1 || r.Found[0].Size != 8 || !r.Found[0].Unfinished || len(r.Found[0].Timeline) == 0 {
		t.Errorf("found %+v, want a failure as it was found, with a timeline", r.Found)
	}
}
