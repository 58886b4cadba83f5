package campaign

import (
	"context"
	"os"
	"runtime"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ijongo/ijongo/internal/base/worktime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func searchWith(c Config) *search {
	return &search{Config: c, refiner: new(refiner), triage: &triage{desc: new(wire.Description)}, jobs: jobs{repeats: map[string]int{}, symptoms: map[string]bool{}}, seen: map[string]bool{"old": true}}
}

// The pool is bounded, and every run that is not examined is counted.
func TestPool(t *testing.T) {
	for want, c := range map[int]Config{poolSize: {Time: time.Hour}, unthinned * 5 / 2: {Execs: 1 << 20}} {
		s := searchWith(c)
		s.aside.counts.Of(wire.Unexamined, "old") // its example has been kept
		s.aside.files = []string{"kept"}
		for i := range 8 * unthinned {
			s.addRepeat(suspect{order: i, Outcome: wire.Outcome{Key: "old"}})
		}
		s.jobs.ascribe(Ascription{To: "a"})
		s.jobs.ascribe(Ascription{To: "k", Known: true})
		s.jobs.ascribe(Ascription{To: "a"})
		var p Progress
		s.jobs.show(&p)
		s.aside.show(&p)
		if len(s.jobs.waiting) != want || p.Unexamined != 8*unthinned || p.Known != 1 || !slices.Equal(p.Ascribed, []Ascription{{"a", false, 2}, {"k", true, 1}}) {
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
		s.busy = test.confirming
		s.jobs.add(suspect{order: 2, failure: new(Failure)})
		s.jobs.add(suspect{order: 1, Outcome: wire.Outcome{Key: "old"}})
		if got := s.nextJob(); got != test.want {
			t.Errorf("%s: job %d, want %d", name, got, test.want)
		}
	}
}

func TestShortRunsGoFirst(t *testing.T) {
	for want, c := range []Config{{KeepGoing: true, Workers: 1, Execs: 10}, {KeepGoing: true, Workers: 1}} {
		s := searchWith(c)
		for i, input := range []string{"long", "ab", "cd"} {
			s.addRepeat(suspect{order: i, Outcome: wire.Outcome{Key: "old", Input: []byte(input)}})
		}
		if got := s.nextJob(); got != want {
			t.Errorf("with -execs %d: job %d, want %d", c.Execs, got, want)
		}
	}
}

func TestBackoff(t *testing.T) {
	var b backoff
	var shrunk []int
	for n := range 130 {
		if b.due() {
			shrunk = append(shrunk, n)
		}
	}
	if want := []int{0, 1, 3, 7, 15, 31, 63, 95, 127}; !slices.Equal(shrunk, want) {
		t.Errorf("runs %v are shrunk, want %v", shrunk, want)
	}
}

// Four workers have searched for 40 seconds after 10, so 20 seconds are a third of all.
func TestPace(t *testing.T) {
	over := make(chan struct{})
	p := &pace{begin: time.Now(), workers: 4, over: over}
	p.spent.Store(int64(20 * time.Second))
	if wait := p.due(p.begin.Add(7 * time.Second)); wait != 3*time.Second {
		t.Errorf("a run waits for %v, want 3s", wait)
	}
	p.spent.Store(int64(24 * time.Hour))
	close(over)
	p.start(t.Context())() // nothing is left to starve
}

// Another failure is confirmed while the first waits to be shrunk.
func TestConfirmingDoesNotWaitForShrinking(t *testing.T) {
	c, _ := config(t, "fails")
	c.KeepGoing, c.Execs = true, 1
	c.Suspects = []wire.Outcome{{Fault: wire.Violated, Key: "first", Input: []byte("X")}, {Fault: wire.Violated, Key: "second", Input: []byte("harmless")}}
	both, confirmed := make(chan struct{}), 0
	c.Failed = func(*Failure) {
		if confirmed++; confirmed == 2 {
			close(both)
		}
	}
	c.MayShrink = func(context.Context, *Failure) bool {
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

// The time in which runs are held back does not count against a limit.
func TestLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &pace{begin: time.Now(), workers: 1}
		ctx, stop := p.limit(t.Context(), time.Minute)
		defer stop()
		ran := time.Duration(0)
		for ; ctx.Err() == nil; ran += 7 * time.Second {
			done := p.start(ctx)
			time.Sleep(7 * time.Second)
			done()
		}
		if ran != 63*time.Second || time.Since(p.begin) != 119*time.Second {
			t.Errorf("runs of %v in %v", ran, time.Since(p.begin))
		}
	})
}

// Runs that are much shorter than a period of the clock use up a limit too, although each is held back.
func TestLimitOfShortRuns(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("CPU time is not measured")
	}
	slow(t)
	const limit = 500 * time.Millisecond
	p := &pace{begin: time.Now(), workers: 1}
	ctx, stop := p.limit(t.Context(), limit)
	defer stop()
	before, _ := worktime.CPU(os.Getpid())
	for ctx.Err() == nil {
		done := p.start(ctx)
		for begin := time.Now(); time.Since(begin) < time.Millisecond; {
		}
		done()
		if now, _ := worktime.CPU(os.Getpid()); now-before > 2*limit {
			t.Fatalf("the runs have taken %v of CPU time, and the limit of %v has not expired", now-before, limit)
		}
	}
}
