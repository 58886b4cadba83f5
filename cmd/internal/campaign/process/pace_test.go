package process

import (
	"os"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ijongo/ijongo/internal/base/worktime"
)

// Four workers have searched for 40 seconds after 10, so 20 seconds are a third of all.
func TestPace(t *testing.T) {
	over := make(chan struct{})
	p := &Pace{begin: time.Now(), workers: 4, over: over}
	p.spent.Store(int64(20 * time.Second))
	if wait := p.due(p.begin.Add(7 * time.Second)); wait != 3*time.Second {
		t.Errorf("a run waits for %v, want 3s", wait)
	}
	p.spent.Store(int64(24 * time.Hour))
	close(over)
	p.start(t.Context())() // nothing is left to starve
}

// The time in which runs are held back does not count against a limit.
func TestLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &Pace{begin: time.Now(), workers: 1}
		ctx, stop := NewRunner(Target{pace: p}, 0).Limit(t.Context(), time.Minute)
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
	if testing.Short() {
		t.Skip("takes seconds")
	}
	const limit = 500 * time.Millisecond
	p := &Pace{begin: time.Now(), workers: 1}
	ctx, stop := NewRunner(Target{pace: p}, 0).Limit(t.Context(), limit)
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
