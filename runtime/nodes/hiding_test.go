//go:build go1.27

package nodes

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// These tests show that no check, excuse or known failure hides what another check finds.

// A lazy node catches up only when a writes: a sends its whole log with each write, and never again.
type lazy struct {
	*Env[[]uint64]
	log     []uint64
	waiting []uint64 // the reads, which it answers at the next write
}

type lazies = Cluster[*lazy, []uint64]

func (n *lazy) Receive(_ int, log []uint64) {
	for i := len(n.log); i < len(log); i++ {
		n.log = append(n.log, log[i])
		n.Decide(uint64(i), log[i])
	}
	for _, id := range n.waiting {
		n.Answer(id, 0)
	}
	n.waiting = nil
}

func describeLazies(c *lazies) {
	c.Nodes = 2
	c.Faults &^= Crash
	c.Start = func(env *Env[[]uint64]) *lazy { return &lazy{Env: env} }
	c.Op("write", func(n *lazy, r Request) {
		n.Receive(0, append(n.log[:len(n.log):len(n.log)], r.ID))
		n.Broadcast(n.log)
		n.Answer(r.ID, 0)
	}, On(0), AtMost(10))
	c.Op("read", func(n *lazy, r Request) { n.waiting = append(n.waiting, r.ID) })
}

func TestRequestsHideNothing(t *testing.T) {
	progress := func(c *lazies) { c.Progress("write") }
	answers := func(c *lazies) { c.Answers("write") }
	sameLength := func(up []*lazy) error {
		if len(up[0].log) != len(up[1].log) {
			return errors.New("b is behind")
		}
		return nil
	}
	for _, c := range []struct {
		want         string
		check, added func(*lazies)
	}{
		{"no decision is lost", (*lazies).Durable, progress},
		{"no decision is lost", (*lazies).Durable, answers},
		{"all replicas converge", func(c *lazies) { c.Converge(func(n *lazy) string { return fmt.Sprint(n.log) }) }, progress},
		{"b catches up", func(c *lazies) { c.Finally("b catches up", sameLength) }, answers},
		{"requests are answered", func(c *lazies) { c.Answers("read") }, progress},
		{"requests are answered", func(c *lazies) { c.Answers("read") }, answers},
		{"every member makes progress", func(c *lazies) { c.Progress() }, answers},
	} {
		w := newWorld(t, describerOf(func(cluster *lazies) {
			describeLazies(cluster)
			c.check(cluster)
			c.added(cluster)
		}))
		search := strike.New(w, wire.Config{Seed: 1, Steer: wire.SteerOn})
		got := "no failure"
		for range 500 {
			v, err := search.Run()
			if err != nil {
				t.Fatal(err)
			}
			if v != nil {
				got = v.Check
				break
			}
		}
		if got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestSettingOfFirstChecks(t *testing.T) {
	const lost = "partition a from b; do write on a"
	play := func(setting string, checks func(*lazies)) string {
		return playOn(t, func(c *lazies) { describeLazies(c); checks(c) }, setting+lost)
	}
	both := func(c *lazies) { c.Durable(); c.Progress("write") }
	if got := play("", both); got != "" {
		t.Errorf("a scenario without the setting has changed its meaning: %s", got)
	}
	for _, checks := range []func(*lazies){both, (*lazies).Durable} {
		if got := play("set checked-first=idle; ", checks); !strings.HasPrefix(got, "no decision is lost: ") {
			t.Errorf("got %q", got)
		}
	}
}

func TestMembersStartAgain(t *testing.T) {
	exiting := func(times int) func(*puppets) {
		return func(c *puppets) {
			start, starts := c.Start, 0
			c.Start = func(env *Env[[]int]) *puppet {
				if env.ID == 1 {
					if starts++; starts > 1 && starts <= 1+times {
						env.Exit()
					}
				}
				return start(env)
			}
			c.Finally("all is well", func([]*puppet) error { return nil })
		}
	}
	removed := func(c *puppets) { c.Member = func(_ *puppet, id int) bool { return id != 1 } }
	if got := playPuppets(exiting(1000), "kill b"); !strings.HasPrefix(got, "every member starts again: b does not stay up: it has called env.Exit ") {
		t.Errorf("got %q", got)
	}
	testRules(t, []rule{
		{"in the end", exiting(5), "kill b", ""},
		{"no member", with(exiting(1000), removed), "kill b", ""},
	})
}

func TestGoroutinesThatBlockInARestart(t *testing.T) {
	needGoroutines(t)
	got := playOn(t, func(c *Cluster[NoMessages, any]) {
		c.Goroutines = true
		c.Start = func(env *Env[any]) NoMessages {
			lock := Open[bool](env, "lock")
			for len(lock.Records()) > 0 {
				time.Sleep(time.Second)
			}
			lock.Append(true)
			lock.Sync()
			return NoMessages{}
		}
	}, "work 1us; after 1s: kill b")
	if !strings.HasPrefix(got, "every member starts again: c.Start has not returned on b") {
		t.Error(got)
	}
}

func TestGoroutinesStopWithoutAQuorum(t *testing.T) {
	needGoroutines(t)
	got := playOn(t, func(c *Cluster[NoMessages, any]) {
		c.Goroutines = true
		c.Start = func(*Env[any]) NoMessages {
			go time.Sleep(1000 * time.Hour)
			return NoMessages{}
		}
		c.Quorum = func(NoMessages, []int) bool { return false }
		c.Progress()
		c.Stops(func(NoMessages) {})
	}, "work 1us")
	if !strings.HasPrefix(got, "a stopped node leaves no goroutine") {
		t.Error(got)
	}
}

func TestRunsGoPastKnownFailures(t *testing.T) {
	fails := func(text string) func([]*puppet) error {
		return func([]*puppet) error { return errors.New(text) }
	}
	for _, c := range []struct {
		known, passed, steps string
		change               func(*puppets)
	}{
		{"is -1", "the gauge is positive", "do x on a", withOp(func(p *puppet, _ Request) { p.Violated("the gauge is positive", "it is -1") })},
		{"old", "old", "do mark on a", func(c *puppets) { c.Always("old", fails("no")) }},
		{"^old$", "old", "", func(c *puppets) { c.Finally("old", fails("no")) }},
		{"decide the same", "all nodes decide the same", "do decide n=1 on a; do decide n=2 on b", with()},
		{"no decision is lost", "no decision is lost", "do decide on a", (*puppets).Durable},
		{"makes progress", "every member makes progress", "", func(c *puppets) { c.Progress() }},
		{"are answered", "requests are answered", "", func(c *puppets) { c.Answers("mark", "sync") }},
		{"converge", "all replicas converge", "", func(c *puppets) { c.Converge((*puppet).Name) }},
	} {
		for _, isKnown := range []bool{false, true} {
			w := newWorld(t, describerOf(func(cluster *puppets) {
				describePuppets(cluster, new([]string))
				c.change(cluster)
				cluster.Finally("new", fails("lost"))
			}))
			want := c.passed
			if isKnown {
				w.Options.IsKnown = run.KnownBy(c.known)
				want = c.passed + "; new"
			}
			var o run.Outcome
			if err := runner.New(t.Name(), w).Run([]byte("ijongo scenario 3 for nodes\n"+strings.ReplaceAll(c.steps, "; ", "\n")), &o); err != nil || o.Failure == nil {
				t.Fatalf("%s: no failure; the error is %v", c.known, err)
			}
			var got []string
			for _, f := range append(o.Passed, *o.Failure) {
				got = append(got, ijon.ViolationKey(f.Check, f.State))
			}
			if got := strings.Join(got, "; "); got != want {
				t.Errorf("%s: got %q, want %q", c.known, got, want)
			}
		}
	}
}
