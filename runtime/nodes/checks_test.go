//go:build go1.27

package nodes

import (
	"errors"
	"strings"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// playOn plays steps that are separated by semicolons. It returns the run's error, its failure, or why it has no verdict.
func playOn[N Node[M], M any](t testing.TB, describe func(*Cluster[N, M]), steps string) string {
	h, err := environment.NewHarness(describerOf(describe), nil)
	var o run.Outcome
	if err == nil {
		text := "ijongo scenario 3 for nodes\n" + strings.ReplaceAll(steps, "; ", "\n")
		err = runner.New(t.Name(), environment.New(h)).Run([]byte(text), &o)
	}
	switch {
	case err != nil:
		return "error: " + err.Error()
	case o.Failure != nil:
		return ijon.ViolationKey(o.Failure.Check, o.Failure.State) + ": " + o.Failure.Text
	case o.Workloads != nil:
		return o.Workloads.Why
	}
	return ""
}

// withNumber adds the operation x, which has the argument n.
func withNumber(do func(p *puppet, n int)) func(*puppets) {
	return func(c *puppets) { c.Op("x", func(p *puppet, r Request) { do(p, r.Int("n")) }, Between("n", 0, 9)) }
}

// with joins changes of a harness.
func with(changes ...func(*puppets)) func(*puppets) {
	return func(c *puppets) {
		for _, change := range changes {
			change(c)
		}
	}
}

type (
	committed uint64
	aborted   uint64
)

func TestValuesOfDifferentTypesDiffer(t *testing.T) {
	type outcome struct{ Value any }
	values := []any{committed(1), aborted(1), 1, uint8(1), true, outcome{committed(1)}, outcome{aborted(1)}, new(committed(1)), -1, ^uint64(0)}
	deciding := withNumber(func(p *puppet, n int) { p.Decide(0, values[n]) })
	const differ = "all nodes decide the same: in slot 0, b decides 1, but a has decided 1\nthey differ in their types: "
	testRules(t, []rule{
		{"named", deciding, "do x n=0 on a; do x n=1 on b", differ + "nodes.aborted against nodes.committed"},
		{"named and plain", deciding, "do x n=0 on a; do x n=2 on b", differ + "int against nodes.committed"},
		{"widths", deciding, "do x n=2 on a; do x n=3 on b", ""},
		{"pointer", deciding, "do x n=0 on a; do x n=7 on b", ""},
		{"keys", withNumber(func(p *puppet, n int) { p.Agree("vote", values[n], n) }), "do x n=0 on a; do x n=1 on b", ""},
	})
	for _, steps := range []string{"do x n=2 on a; do x n=4 on b", "do x n=5 on a; do x n=6 on b", "do x n=8 on a; do x n=9 on b"} {
		if got := playPuppets(deciding, steps); !strings.HasPrefix(got, "all nodes decide the same") {
			t.Errorf("%s: got %q", steps, got)
		}
	}
}

func TestRulesOfOrder(t *testing.T) {
	ordered := with((*puppets).InOrder, withNumber(func(p *puppet, n int) { p.Decide(uint64(n), n) }))
	const again, skipped = "slots are decided in order and once, again: ", "slots are decided in order and once, skipped: "
	testRules(t, []rule{
		{"gaps of all", ordered, "do x n=0 on a; do x n=2 on a; do x n=0 on b; do x n=2 on b", ""},
		{"twice", ordered, "do x n=0 on a; do x n=0 on a", again + "a decides slot 0 twice"},
		{"backwards", ordered, "do x n=2 on a; do x n=1 on a", again + "a decides slot 1 after slot 2"},
		{"skipped", ordered, "do x n=0 on a b; do x n=1 on b; do x n=2 on a", skipped + "a decides slot 2, and skips slot 1, which b has decided"},
		{"skipped first", ordered, "do x n=0 on a b; do x n=2 on a; do x n=1 on b", skipped + "b decides slot 1, which a has skipped"},
		{"first slot skipped", ordered, "do x n=1 on b; do x n=2 on a", skipped + "a decides slot 2, and skips slot 1, which b has decided"},
		{"after a crash", ordered, "do x n=1 on a; do x n=2 on a; kill a for 0s; do x n=2 on a", ""},
		{"after a snapshot", ordered, "do x n=0 on a; do x n=0 on b; do x n=1 on b; do restore n=1 on a; do x n=2 on a", ""},
		{"within a snapshot", ordered, "do restore n=3 on a; do x n=3 on a", again + "a decides slot 3 after it has restored the slots up to 3"},
	})
}

func TestRulesOfProposals(t *testing.T) {
	valid := func(c *puppets) {
		c.OnlyProposed(9)
		withNumber(func(p *puppet, n int) { p.Decide(0, n) })(c)
		c.Op("propose", func(p *puppet, _ Request) { p.Proposed(7) })
	}
	testRules(t, []rule{
		{"a request", valid, "do x n=1 on a", ""},
		{"proposed", valid, "do propose on b; do x n=7 on a", ""},
		{"exempt", valid, "do x n=9 on a", ""},
		{"invented", valid, "do x n=7 on a",
			"only proposed values are decided: in slot 0, a decides 7 (of type int), which is neither the ID of a request nor was passed to env.Proposed"},
	})
}

func TestRulesOfQuiet(t *testing.T) {
	chatting := func(seconds time.Duration) func(*puppets) {
		return func(c *puppets) {
			c.Recovery = 20 * time.Second
			c.Quiet(2, 4*time.Second)
			c.Start = func(env *Env[[]int]) *puppet { return &puppet{Env: env, notes: new([]string)} }
			withNumber(func(p *puppet, n int) {
				timer := p.Every(time.Duration(n)*time.Second, func() { p.Send(0, []int{1}) })
				p.After(seconds*time.Second, timer.Stop)
			})(c)
		}
	}
	testRules(t, []rule{
		{"heartbeats", chatting(1000), "do x n=2 on b", ""},
		{"for a while", chatting(15), "do x n=1 on b", ""},
		{"for ever", chatting(1000), "do x n=1 on b",
			"an idle cluster goes quiet: b still sends 4 messages in 4s, most of them []int, where c.Quiet allows 2, after 20s without faults"},
	})
}

// An echo answers each number above 0 with two messages of the next lower number.
type echo struct{ *Env[int] }

func (e echo) Receive(from, n int) {
	if n > 0 {
		e.Send(from, n-1)
		e.Send(from, n-1)
	}
}

// A repeater answers each message with so many copies.
type repeater struct {
	*Env[[]byte]
	copies int
}

func (r repeater) Receive(from int, m []byte) {
	for range r.copies {
		r.Send(from, m)
	}
}

func playStorm(t *testing.T, messages, copies int, isLarge bool) string {
	var message []byte
	if isLarge {
		message = make([]byte, 1<<20)
	}
	return playOn(t, func(c *Cluster[repeater, []byte]) {
		c.Start = func(env *Env[[]byte]) repeater { return repeater{env, copies} }
		c.Op("x", func(r repeater, _ Request) {
			for range messages {
				r.Send(1, message)
			}
		})
	}, "work 1us; do x on a; after 2s: wait")
}

func TestFullLinkDoesNotExcuseNoise(t *testing.T) {
	got := playOn(t, func(c *Cluster[echo, int]) {
		c.Recovery = 10 * time.Second
		c.Quiet(10, 5*time.Second)
		c.Start = func(env *Env[int]) echo {
			env.Every(2*time.Second, func() {
				for range 5000 {
					env.Send(0, 0)
				}
			})
			return echo{env}
		}
	}, "after 3s: wait")
	if !strings.HasPrefix(got, "an idle cluster goes quiet: ") {
		t.Error(got)
	}
}

func TestStorms(t *testing.T) {
	play := func(messages, n int, steps string) string {
		return playOn(t, func(c *Cluster[echo, int]) {
			c.Faults &^= Loss
			c.Start = func(env *Env[int]) echo { return echo{env} }
			c.Op("x", func(e echo, r Request) {
				e.Decide(r.ID, 0)
				for range messages {
					e.Send(1, n)
				}
			})
		}, steps+"; after 2s: wait")
	}
	const excused = "the run has ended early, because more than 4,096 messages waited on a link"
	for _, c := range []struct{ name, got, want string }{
		{"storm", play(1, 100, "do x on a"), "messages do not multiply: a storm of messages: they have multiplied in "},
		{"burst", play(5000, 0, "do x on a"), excused},
		{"answers to a burst", play(3000, 2, "do x on a"), excused},
		{"tree", play(1, 13, "do x on a"), excused},
		{"steady", playStorm(t, 5000, 1, false), "messages do not multiply: a storm of messages: they have kept a link full for 32 deliveries"},
		{"sudden", playStorm(t, 1, 1000, false), "messages do not multiply: a storm of messages: they have grown from "},
		{"large", playStorm(t, 1, 2, true), "messages do not multiply: a storm of messages: they have multiplied in "},
		{"backlog", play(3000, 1, "partition a from b; do x on a; do x on a"), excused},
	} {
		if !strings.HasPrefix(c.got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, c.got, c.want)
		}
	}
}

func TestRulesOfMildRuns(t *testing.T) {
	asking := withOp(func(p *puppet, _ Request) { p.note("%v", p.Mild()) })
	bounded := with(asking, func(c *puppets) { c.Mild = Mild{Count: 1, Longest: 2 * time.Second, Faults: Crash} })
	givingUp := with(withOp(func(p *puppet, _ Request) { p.GaveUp(errors.New("timeout")) }), func(c *puppets) {
		c.Op("hangup", func(p *puppet, _ Request) { p.Excuse("it had hung up") })
		c.Finally("never", func([]*puppet) error { return errors.New("false") })
	})
	const brief = "partition a from b for 250ms; after 300ms: "
	testRules(t, []rule{
		{"no fault", asking, "do x on a", "a true"},
		{"three", asking, brief + brief + brief + "do x on a", "a true"},
		{"four", asking, brief + brief + brief + brief + "do x on a", "a false"},
		{"long", asking, "pause b for 1s; after 250ms: do x on a; after 1ms: do x on a; after 1m: do x on a", "a true; a false; a false"},
		{"without a break", asking, "pause b for 200ms; after 100ms: pause c for 200ms; after 1s: do x on a", "a false"},
		{"no deliveries", asking, "advance all by 1s; do x on a", "a false"},
		{"crash", asking, "kill b for 0s; do x on a", "a false"},
		{"stated", bounded, "kill b for 2s; after 3s: do x on a; kill b for 0s; do x on a", "a true; a false"},
		{"other kind", bounded, "pause b for 1ms; do x on a", "a false"},
		{"gives up", givingUp, brief + "do x on a", "nothing gives up after mild faults: a gives up after only one brief fault: timeout"},
		{"may give up", givingUp, "pause b for 1s; after 1s: do x on a", ""},
		{"no node", func(c *puppets) {
			c.Start = func(env *Env[[]int]) *puppet {
				env.Excuse("it had failed to start")
				return nil
			}
		}, "do mark on a", ""},
		{"excused", givingUp, "do hangup on b; do x on a", ""},
	})
}

func TestRulesOfOperations(t *testing.T) {
	marking := func(limits ...Arg) func(*puppets) {
		return func(c *puppets) {
			c.Op("x", func(p *puppet, r Request) { p.note("marks"); p.Answer(r.ID, 0) }, limits...)
		}
	}
	answering := func(c *puppets) { c.Answers("x") }
	testRules(t, []rule{
		{"on", marking(On(0, 2)), "do x on all", "a marks; c marks"},
		{"at most", marking(AtMost(2)), "do x on b; do x on all", "b marks; a marks"},
		{"recovery", with(marking(On(2), AtMost(1)), answering), "do x on c", "c marks; c marks"},
		{"clients away", with(marking(On(2)), answering, func(c *puppets) { c.Tolerated = 1 }), "without c", "c marks"},
	})
	for want, limit := range map[string]Arg{
		"x is limited to d, but there are 3 nodes": On(3),
		"nodes.On has -1":                          On(-1),
		"nodes.On has no node":                     On(),
		"nodes.AtMost allows no call":              AtMost(0),
	} {
		if got := playPuppets(marking(limit), ""); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// Only one node accepts calls, and it sends another kind of message than the others.
func TestCallsGoWhereTheyAreAccepted(t *testing.T) {
	type token struct{}
	type heartbeat struct{}
	rejectedShare := func(without string) float64 {
		var calls, rejected float64
		w := newWorld(t, describerOf(func(c *Cluster[*gossiper, any]) {
			c.Nodes = 5
			c.Start = func(env *Env[any]) *gossiper {
				n := &gossiper{accepts: env.ID == 3}
				env.Every(c.Timeout/4, func() { env.Send(0, map[bool]any{true: token{}, false: heartbeat{}}[n.accepts]) })
				n.reject = env.Reject
				return n
			}
			c.Op("write", func(n *gossiper, r Request) {
				calls++
				if !n.accepts {
					rejected++
					n.reject(r.ID)
				}
			})
		}))
		search := strike.New(w, wire.Config{Seed: 1, Steer: wire.SteerOn, Without: without})
		for range 300 {
			if v, err := search.Run(); v != nil || err != nil {
				t.Fatal(v, err)
			}
		}
		return rejected / calls
	}
	if aimed, drawn := rejectedShare(""), rejectedShare("accepted"); aimed > 0.35 || drawn < 0.7 {
		t.Errorf("%.2f of the calls are rejected, and %.2f without the mechanism", aimed, drawn)
	}
}

func TestSearchGoesOnAfterAPanic(t *testing.T) {
	w := newWorld(t, describerOf(func(c *Cluster[*gossiper, any]) {
		c.Start = func(env *Env[any]) *gossiper { return &gossiper{reject: env.Reject} }
		c.Op("write", func(n *gossiper, r Request) {
			if n.reject(r.ID); r.ID == 5 {
				panic("planted")
			}
		})
	}))
	search := strike.New(w, wire.Config{Seed: 1, Steer: wire.SteerOn})
	for range 50 {
		func() {
			defer func() {
				if p, _ := recover().(*run.Panic); p != nil && p.Value != "planted" {
					t.Fatal(p)
				}
			}()
			search.Run()
		}()
	}
}

type gossiper struct {
	accepts bool
	reject  func(uint64)
}

func (*gossiper) Receive(int, any) {}

func TestRulesOfSmallThings(t *testing.T) {
	resetting := func(set func(*puppet, time.Duration, func()) Timer) func(*puppets) {
		return withOp(func(p *puppet, _ Request) {
			timer := set(p, 2*time.Second, p.ring)
			p.After(time.Second, func() { timer.Reset(2 * time.Second) })
			p.After(4*time.Second, func() { timer.Reset(3 * time.Second) })
			p.After(11*time.Second, timer.Stop)
		})
	}
	naming := withOp(func(p *puppet, _ Request) {
		p.note("%s %v %v", p.Name(), p.Addr(), []int{ID("c"), ID("c:80"), ID(p.Addr().String()), ID("192.0.2.1"), ID("z"), ID("")})
	})
	testRules(t, []rule{
		{"reset", resetting((*puppet).After), "do x on a; after 20s: wait", "a rings at 3s; a rings at 7s"},
		{"reset of a period", resetting((*puppet).Every), "do x on a; after 20s: wait", "a rings at 3s; a rings at 7s; a rings at 10s"},
		{"names", naming, "do x on b", "b b 192.0.2.2:7000 [2 2 1 0 -1 -1]"},
		{"violated", withOp(func(p *puppet, _ Request) { p.Violated("all is well", "%d", 7); p.note("goes on") }), "do x on a", "all is well: 7"},
	})
	connecting := withOp(func(p *puppet, _ Request) { p.Connect("tcp", 1).Close() })
	if got := playPuppets(connecting, "do x on a"); !strings.Contains(got, "env.Connect needs goroutines (write c.Goroutines = true)") {
		t.Errorf("a connection without goroutines gives %q", got)
	}
}

func TestReceiveIsNeededForMessages(t *testing.T) {
	got := playOn(t, func(c *Cluster[NoMessages, any]) {
		c.Start = func(env *Env[any]) NoMessages {
			env.Broadcast(1)
			return NoMessages{}
		}
	}, "")
	if !strings.HasPrefix(got, "error: a node gets a message of env.Send, but embeds nodes.NoMessages") {
		t.Error(got)
	}
}
