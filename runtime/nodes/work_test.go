//go:build go1.27

package nodes

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
)

// elapsed returns the time since the node's start, without the microseconds of its work.
func (p *puppet) elapsed() time.Duration { return p.Now().Sub(p.began).Round(time.Millisecond) }

func store(p *puppet, _ Request) {
	err := p.MayFail("store")
	p.note("stores at %v: %v", p.elapsed(), err)
}

func TestRulesOfCallbacks(t *testing.T) {
	storing := withOp(store)
	polling := withOp(func(p *puppet, _ Request) { p.note("%v", p.Stalled("store")) })
	testRules(t, []rule{
		{"no fault", storing, "stall store on b; fail other on a; do x on a", "a stores at 0s: <nil>"},
		{"failure", storing, "fail store on a for 1s; do x on a; after 1s: do x on a", "a stores at 0s: injected failure of store; a stores at 1s: <nil>"},
		{"one failure", storing, "do x on a; do x on a; do x on a; when callback store, 2nd time: fail store on it for 0s; do x on a",
			"a stores at 0s: <nil>; a stores at 0s: injected failure of store; a stores at 0s: injected failure of store; a stores at 0s: <nil>"},
		{"no error unless allowed", withOp(func(p *puppet, _ Request) { p.MayStall("store"); p.note("returns") }), "fail store on a; do x on a", "a returns"},
		{"stall", storing, "stall store on a for 2s; do x on a; after 1s: do mark on b", "b marks; a stores at 2s: <nil>"},
		{"two stalls", storing, "stall store on a for 2s; stall store on a for 3s; do x on a", "a stores at 3s: <nil>"},
		{"heal", storing, "stall store on a; do x on a; after 1s: heal", "a stores at 1s: <nil>"},
		{"delay", storing, "do x on a; when callback store: delay it by 3s", "a stores at 3s: <nil>"},
		{"paused meanwhile", storing, "stall store on a for 1s; do x on a; pause a for 2s; after 3s: wait", "a stores at 2s: <nil>"},
		{"crash meanwhile", storing, "stall store on a for 1s; do x on a; kill a for 0s; do mark on a", "a marks"},
		{"backlog", storing, "stall store on b for 2s; do once n=1 on b; do x on b; do mark on b; after 1.5s: do send n=7 on a; after 1s: wait",
			"b stores at 2s: <nil>; b marks; b rings at 2s; b gets 7"},
		{"queue", polling, "stall store on a for 1s; do x on a; after 1s: do x on a", "a true; a false"},
	})
	for steps, want := range map[string]string{
		"delay a by 1s":                       "2:1: only the goroutine of a trigger can be delayed",
		"when callback store: delay it by 0s": "2:1: no time passes (write, for example: delay it by 1s)",
		"when lock in kv.put: heal":           "2:6: only nodes with goroutines stop at locks and channels",
		"faildisk a":                          `2:1: "faildisk a" needs nodes.DiskError`,
	} {
		if got := playPuppets(nil, steps); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", steps, got, want)
		}
	}
}

func TestRulesOfWork(t *testing.T) {
	timed := func(call func(p *puppet)) func(*puppets) {
		return withOp(func(p *puppet, _ Request) {
			before := p.Now()
			call(p)
			took := p.Now().Sub(before)
			p.note("%v %v", took > 0, took.Truncate(time.Second))
		})
	}
	sending := timed(func(p *puppet) { p.Send(0, []int{1}) })
	syncing := timed(func(p *puppet) { p.file.Sync() })
	latency := func(timeout, latency time.Duration) func(*puppets) {
		return func(c *puppets) {
			c.Timeout = timeout
			c.Latency = latency
		}
	}
	const probe = "do send on a; after 99ms: do mark on b; after 1ms: do mark on b"
	testRules(t, []rule{
		{"no line", syncing, "do x on a", "a false 0s"},
		{"send", sending, "work 1us; do x on a", "a true 0s; a gets 1"},
		{"write", timed(func(p *puppet) { p.file.Append(1) }), "work 1us; do x on a", "a true 0s"},
		{"quick sync", syncing, "work 1us; do x on a; do mark on b", "a true 0s; b marks"},
		{"slow sync", syncing, "work 10ms; do x on a; do mark on b; after 10ms: do mark on c", "b marks; a true 0s; c marks"},
		{"slow disk", syncing, "slowdisk a by 2s for 1s; do x on a; after 3s: do x on a", "a true 2s; a false 0s"},
		{"power cut during a sync", nil, "slowdisk a by 1s; do write n=1 on a; do sync on a; powercut a for 0s", ""},
		{"restart", nil, "work 10ms; kill a for 0s; do mark on a; after 10ms: do mark on a", "a marks"},
		{"latency", latency(time.Second, 100*time.Millisecond), probe, "b marks; b gets 0; b marks"},
		{"bounded latency", latency(time.Minute, 0), "work 1us; " + probe, "b marks; b gets 0; b marks"},
		{"latency without the line", latency(time.Minute, 0), probe, "b marks; b marks; b gets 0"},
		{"exit", withOp(func(p *puppet, _ Request) { p.Exit(); p.note("goes on") }),
			"do write n=1 on a; do x on a; after 999ms: do mark on a; after 1ms: do mark on a", "a loads [1]; a marks"},
		{"exit after the trigger of a crash", withOp(func(p *puppet, _ Request) { p.MayStall("store"); p.Exit() }),
			"do x on a; when callback store: kill it for 2s; after 1.5s: do mark on a; after 500ms: do mark on a", "a marks"},
	})
}

func TestLongestFaultBoundsFaultsInARow(t *testing.T) {
	bounded := func(c *puppets) {
		withOp(store)(c)
		c.LongestFault = 10 * time.Second
	}
	testRules(t, []rule{
		{"one fault", bounded, "stall store on a for 1m; do x on a", "a stores at 10s: <nil>"},
		{"no end", bounded, "kill a; after 9s: do mark on a; after 1s: do mark on a", "a marks"},
		{"in a row", bounded, "pause b for 6s; after 9s: stall store on a for 5s; do x on a", "a stores at 10s: <nil>"},
		{"calm between", bounded, "pause b for 5s; after 9s: stall store on a for 5s; do x on a", "a stores at 14s: <nil>"},
		{"too early", bounded, "pause b; after 13s: fail store on a; do x on a", "a stores at 13s: <nil>"},
		{"late enough", bounded, "pause b; after 14s: fail store on a; do x on a", "a stores at 14s: injected failure of store"},
		{"no deliveries", bounded, "advance all by 6s; advance all by 6s; advance all by 6s; do x on a", "a stores at 10s: <nil>"},
		{"by default", withOp(store), "stall store on a for 20m; do x on a", "a stores at 20m0s: <nil>"},
	})
}

func TestRulesOfLosses(t *testing.T) {
	twoFiles := func(c *puppets) {
		start := c.Start
		c.Start = func(env *Env[[]int]) *puppet {
			p := start(env)
			if records := Open[int](env, "other").Records(); len(records) > 0 {
				p.note("loads other %v", records)
			}
			return p
		}
		c.Op("x", func(p *puppet, _ Request) { Open[int](p.Env, "other").Append(5) })
	}
	const writes = "do write n=1 on a; do write n=2 on a; do x on a; powercut a for 0s, losing "
	testRules(t, []rule{
		{"one file", twoFiles, writes + "writes of file", "a loads other [5]"},
		{"its tail", twoFiles, writes + "tail of file", "a loads [1]; a loads other [5]"},
	})
	outcomes := map[string]bool{}
	for seed := range 100 {
		outcomes[playPuppets(twoFiles, fmt.Sprint("seed ", seed, "; ", writes, "some"))] = true
	}
	if len(outcomes) != 3*2 {
		t.Errorf("got %v, want each prefix of one file with each of the other", outcomes)
	}
}

func TestToleratedBoundsCrashesWithoutFiles(t *testing.T) {
	starts := 0
	forgetful := func(c *puppets) {
		c.Tolerated = 1
		c.Start = func(env *Env[[]int]) *puppet {
			starts++
			return &puppet{Env: env}
		}
	}
	for steps, want := range map[string]int{"work 1us; kill all for 0s; kill all for 0s": 3 + 2, "kill all for 0s": 3 + 3} {
		starts = 0
		if got := playPuppets(forgetful, steps); got != "" || starts != want {
			t.Errorf("%s: %d starts and %q, want %d starts", steps, starts, got, want)
		}
	}
}

func TestCrashIsNoPanic(t *testing.T) {
	before := runtime.NumGoroutine()
	recovering := withOp(func(p *puppet, _ Request) {
		defer func() {
			if value := recover(); value != nil {
				p.note("recovers %v", value)
			}
		}()
		p.MayStall("work")
		p.Send(1, []int{1})
		p.note("goes on")
	})
	testRules(t, []rule{
		{"before a send", recovering, "kill a, before send; do x on a", ""},
		{"in a callback", recovering, "stall work on a; do x on a; kill a", ""},
		{"at the end of the run", recovering, "stall work on a; do x on a; do decide n=1 on b; do decide n=2 on c",
			"all nodes decide the same: in slot 0, c decides [2], but b has decided [1]\nthey differ in [0]: 2 against 1"},
	})
	for try := 0; runtime.NumGoroutine() > before; try++ { // the last one may still be ending
		if try == 1000 {
			t.Fatalf("%d goroutines are left", runtime.NumGoroutine()-before)
		}
		time.Sleep(time.Millisecond)
	}
}

func TestRecoveryOutlastsGrowingTimeouts(t *testing.T) {
	// Node a sends until it gets an answer, and doubles its pause each time.
	backingOff := func(recovery time.Duration) func(*puppets) {
		return func(c *puppets) {
			c.Recovery = recovery
			var notes []string
			c.Start = func(env *Env[[]int]) *puppet {
				var retry func(pause time.Duration)
				retry = func(pause time.Duration) {
					env.Send(1, []int{1})
					env.After(pause, func() { retry(2 * pause) })
				}
				if env.ID == 0 {
					env.After(time.Second, func() { retry(time.Second) })
				}
				return &puppet{Env: env, notes: &notes}
			}
			c.Finally("arrives", func([]*puppet) error {
				if len(notes) == 0 {
					return errors.New("nothing")
				}
				return nil
			})
		}
	}
	testRules(t, []rule{
		{"default", backingOff(0), "work 1us; partition a from b for 10m", ""},
		{"set by the harness", backingOff(100 * time.Second), "work 1us; partition a from b for 10m", "arrives: nothing, after 1m40s without faults"},
	})
}

// withGoroutines is withOp for nodes with goroutines.
func withGoroutines(t *testing.T, do func(*puppet, Request)) func(*puppets) {
	if !goroutines.Available() {
		t.Skip("needs the overlay; TestWorkingNodes_Slow of package simulator runs it")
	}
	return func(c *puppets) {
		c.Goroutines = true
		c.Faults |= DiskError
		c.Op("x", do)
	}
}

var (
	sharedLock sync.Mutex
	ownLock    = new(sync.Mutex)
)

func lockOwn(p *puppet, r Request) {
	ownLock.Lock()
	defer ownLock.Unlock()
	p.note("has %d at %v", r.ID, p.elapsed())
}

func lockBoth(p *puppet, r Request) {
	sharedLock.Lock()
	defer sharedLock.Unlock()
	lockOwn(p, r)
}

func TestRulesOfGoroutines(t *testing.T) {
	testRules(t, []rule{
		{"delay", withGoroutines(t, lockOwn), "do x on b; when lock in nodes.lockOwn: delay it by 1s; do x on b; do send on a",
			"b has 2 at 0s; b gets 0; b has 1 at 1s"},
		{"lock of a package", withGoroutines(t, lockBoth), "do x on a; when lock in nodes.lockOwn: delay it by 1s; do x on b",
			"a has 1 at 0s; b has 2 at 20s"},
		{"stall", withGoroutines(t, store), "stall store on a for 1s; do x on a; do mark on a", "a marks; a stores at 1s: <nil>"},
		{"sync", withGoroutines(t, func(p *puppet, _ Request) { p.file.Sync(); p.note("has synced") }),
			"slowdisk a by 1s; do write n=1 on a; do x on a; do write n=2 on a; after 1s: powercut a for 0s", "a has synced; a loads [1]"},
	})
}

// spinUntilClosed polls a channel that another goroutine closes.
func spinUntilClosed(p *puppet, _ Request) {
	done := make(chan struct{})
	go func() {
		p.MayStall("close")
		close(done)
	}()
	for isOpen := true; isOpen; {
		select {
		case <-done:
			isOpen = false
		default:
		}
	}
	p.note("goes on at %v", p.elapsed())
}

func TestGoroutinesMaySpin(t *testing.T) {
	testRules(t, []rule{
		{"for another", withGoroutines(t, spinUntilClosed), "work 1us; do x on a", "a goes on at 0s"},
		{"two", withGoroutines(t, func(p *puppet, r Request) { go spinUntilClosed(p, r); spinUntilClosed(p, r) }),
			"work 1us; stall close on a for 2s; do x on a", "a goes on at 2s; a goes on at 2s"},
		{"for a delayed one", withGoroutines(t, spinUntilClosed), "work 1us; stall close on a for 2s; do x on a", "a goes on at 2s"},
	})
}

func TestGoroutinesShareOneClock(t *testing.T) {
	var sent time.Time
	change := func(c *puppets) {
		withGoroutines(t, func(p *puppet, _ Request) {
			if now := time.Now(); !now.After(sent) || !now.Equal(p.Now()) {
				p.note("has %v and %v after %v", now, p.Now(), sent)
			}
			sent = time.Now()
		})(c)
		c.Finally("clocks", func(up []*puppet) error {
			if ahead := up[1].Now().Sub(up[0].Now()); ahead != time.Second || !time.Now().Equal(up[1].Now()) {
				return fmt.Errorf("b is %v ahead, and time.Now is %v ahead of it", ahead, time.Since(up[1].Now()))
			}
			return nil
		})
	}
	testRules(t, []rule{{"clocks", change, "work 1us; do x on c; do x on b; do x on a; advance b by 1s", ""}})
}

func TestGoroutinesHaveADirectory(t *testing.T) {
	appending := withGoroutines(t, func(p *puppet, _ Request) {
		name := filepath.Join(p.Dir(), "log")
		old, _ := os.ReadFile(name) // it may not exist
		file, err := os.OpenFile(name, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
		if err == nil {
			_, err = file.WriteString("x")
			err = errors.Join(err, file.Sync(), file.Close())
		}
		p.note("had %q, error %v", old, err != nil && strings.Contains(err.Error(), "input/output error"))
	})
	const first, second = `a had "", error false`, `a had "x", error false`
	testRules(t, []rule{
		{"one for each node", appending, "do x on a; do x on b; powercut a for 0s; do x on a", first + `; b had "", error false; ` + second},
		{"power cut", appending, "powercut a for 0s, before sync; do x on a; do x on a", first},
		{"kill", appending, "kill a for 0s, before sync; do x on a; do x on a", second},
		{"error", appending, "do x on a; faildisk a for 1s; do x on a", first + `; a had "x", error true`},
	})
}
