//go:build go1.27

package goroutines

import (
	"context"
	"crypto/sha256"
	"fmt"
	"iter"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
)

func newScheduler(t testing.TB) *Scheduler {
	if !Available() {
		t.Skip("needs the overlay; TestNodes of package simulator runs it")
	}
	return new(Scheduler)
}

var (
	garbage []*int
	pool    sync.Pool
)

// busyNode starts goroutines that wait in every way, and that note what they see.
func busyNode(note func(...any), crash func()) {
	var mu sync.RWMutex
	cond := sync.NewCond(&mu)
	work := make(chan int, 2)
	ticker := time.NewTicker(time.Millisecond)
	next, _ := iter.Pull(func(yield func(int) bool) {
		for yield(rand.Int()) {
			time.Sleep(time.Millisecond)
		}
	})
	jobs := []func(){
		func() { work <- rand.IntN(100) },
		func() { mu.Lock(); time.Sleep(2 * time.Millisecond); mu.Unlock() },
		func() { mu.RLock(); runtime.Gosched(); mu.RUnlock() },
		func() { mu.Lock(); time.AfterFunc(time.Millisecond, cond.Broadcast); cond.Wait(); mu.Unlock() },
		func() { mu.Lock(); note(next()); mu.Unlock() },
		func() { note(pool.Get()); pool.Put(new(time.Duration(rand.Int()))) },
		func() { garbage = make([]*int, 10_000) },
		func() { note(os.Chdir(".")) },
		func() {
			for key := range map[int]bool{1: true, 2: true, 3: true} {
				note(key)
			}
		},
		func() {
			ctx, cancel := context.WithTimeout(context.Background(), time.Millisecond)
			defer cancel()
			select {
			case n := <-work:
				note(n)
			case at := <-ticker.C:
				note(at)
			case <-ctx.Done():
			}
		},
	}
	for {
		var wg sync.WaitGroup
		for i, job := range slices.Repeat(jobs, 2) {
			wg.Go(func() { job(); note(i, time.Now()) })
		}
		go func() {
			if time.Sleep(rand.N[time.Duration](4) * time.Millisecond); rand.IntN(4) == 0 {
				crash()
			}
		}()
		wg.Wait()
	}
}

// playBusy returns a hash of all that three busy nodes see.
func playBusy(s *Scheduler, seed uint64) string {
	seen := sha256.New()
	note := func(values ...any) { fmt.Fprintln(seen, values...) }
	s.Run(seed, func() {
		for i := range 90 {
			id := i % 3
			var start func()
			if s.nodes[id].group == nil {
				start = func() { busyNode(note, func() { s.Kill(id) }) }
			}
			s.Go(id, time.Duration(i/3)*time.Millisecond, start)
		}
	})
	return fmt.Sprintf("%x", seen.Sum(nil))
}

func TestReplays(t *testing.T) {
	s := newScheduler(t)
	var runs []string
	for seed := range uint64(40) {
		runs = append(runs, playBusy(s, seed))
	}
	defer debug.SetGCPercent(debug.SetGCPercent(1))
	for seed, want := range slices.Backward(runs) {
		if playBusy(s, uint64(seed)) != want {
			t.Errorf("seed %d has another run while the collector is busy", seed)
		}
	}
	fmt.Println(runs) // for a comparison of processes
}

func TestSeedDecides(t *testing.T) {
	s := newScheduler(t)
	closed := make(chan int)
	close(closed)
	orders := map[string]bool{}
	for seed := range uint64(100) {
		order := ""
		s.Run(seed, func() {
			s.Go(0, 0, func() {
				go func() { order += "a" }()
				go func() { order += "b" }()
				select {
				case <-closed:
					order += "1"
				case <-closed:
					order += "2"
				}
			})
		})
		orders[order] = true
	}
	if len(orders) != 4 {
		t.Errorf("got %v, want both cases with both orders", orders)
	}
}

func TestClocks(t *testing.T) {
	s := newScheduler(t)
	s.Run(1, func() {
		var slept [2]time.Duration
		for id := range slept {
			s.Go(id, 0, func() {
				start := time.Now()
				time.AfterFunc(time.Second, func() {}).Stop()
				time.Sleep(time.Hour)
				slept[id] = time.Since(start)
			})
		}
		s.Go(0, 2*time.Hour, nil)
		if slept != [2]time.Duration{2 * time.Hour, 0} {
			t.Errorf("the nodes have slept for %v", slept)
		}
		if when, ok := s.NextTimer(0); ok {
			t.Errorf("node 0 has a timer at %v", when)
		}
		if when, _ := s.NextTimer(1); when != time.Hour {
			t.Errorf("node 1 has a timer at %v", when)
		}
	})
}

func TestKillLeavesNothing(t *testing.T) {
	s := newScheduler(t)
	s.Run(1, func() {
		s.Go(0, 0, func() {
			defer t.Error("a deferred call has run")
			go t.Error("a goroutine has run")
			time.AfterFunc(time.Second, func() { t.Error("a timer has fired") })
			s.Kill(0)
		})
		s.Go(0, time.Hour, nil)
	})
	memoryAfterRuns := func() uint64 {
		for seed := range uint64(100) {
			playBusy(s, seed)
		}
		runtime.GC()
		var stats runtime.MemStats
		runtime.ReadMemStats(&stats)
		return stats.HeapAlloc
	}
	goroutines := runtime.NumGoroutine()
	before := memoryAfterRuns()
	if after := memoryAfterRuns(); after > before+200<<10 {
		t.Errorf("the heap has grown from %d to %d bytes", before, after)
	}
	if n := runtime.NumGoroutine(); n > goroutines {
		t.Errorf("there are %d goroutines, and were %d", n, goroutines)
	}
}

func TestAsk(t *testing.T) {
	s := newScheduler(t)
	s.Run(1, func() {
		questions := make(chan chan int)
		s.Go(0, 0, func() {
			for answer := range questions {
				close(answer)
			}
		})
		question := func() {
			answer := make(chan int)
			questions <- answer
			<-answer
		}
		got := [...]bool{s.Ask(question), s.Ask(func() { select {} }), s.Peek(func() {}), s.Peek(question)}
		if want := [...]bool{true, false, true, false}; got != want {
			t.Errorf("got %v, want %v", got, want)
		}
	})
}

func failureOf(s *Scheduler, f func()) (value any) {
	defer func() { value = recover() }()
	s.Run(1, func() { s.Go(0, 0, f) })
	return nil
}

func giveUp() { panic(os.ErrClosed) }

func TestFailures(t *testing.T) {
	s := newScheduler(t)
	p, _ := failureOf(s, func() { time.AfterFunc(0, giveUp) }).(*run.Panic)
	if p == nil || p.Value != os.ErrClosed || !strings.Contains(string(p.Stack), "giveUp") {
		t.Errorf("a panic gives %v", p)
	}
	spin := func() {
		for {
			runtime.Gosched()
		}
	}
	if got := fmt.Sprint(failureOf(s, spin)); !strings.Contains(got, "still busy") {
		t.Errorf("an endless loop gives %v", got)
	}
	if got := failureOf(s, func() {}); got != nil {
		t.Errorf("the next run gives %v", got)
	}
}

// A real timer fires a little late, so libraries wait until the time is after a deadline.
func TestTimersGetPastADeadline(t *testing.T) {
	s := newScheduler(t)
	// advance runs a node until it has no timer, and returns its clock.
	advance := func(f func()) (clock time.Duration) {
		s.Run(1, func() {
			s.Go(0, 0, f)
			for next, ok := s.NextTimer(0); ok; next, ok = s.NextTimer(0) {
				clock = next
				s.Go(0, clock, nil)
			}
		})
		return clock
	}
	for name, wait := range map[string]func(*time.Timer, time.Duration){
		"Reset": func(timer *time.Timer, d time.Duration) { timer.Reset(d); <-timer.C },
		"After": func(_ *time.Timer, d time.Duration) { <-time.After(d) },
	} {
		const rounds = 50
		clock := advance(func() {
			timer := time.NewTimer(time.Hour)
			defer timer.Stop()
			for range rounds {
				for deadline := time.Now().Add(time.Second); !time.Now().After(deadline); {
					wait(timer, time.Until(deadline))
				}
			}
		})
		if want := rounds * (time.Second + 1); clock != want {
			t.Errorf("with %s, the loop ends at %v, want %v", name, clock, want)
		}
	}

	var endless func()
	endless = func() { time.AfterFunc(0, endless) }
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, "still busy") {
			t.Errorf("timers without an end give %v", got)
		}
	}()
	advance(endless)
}
