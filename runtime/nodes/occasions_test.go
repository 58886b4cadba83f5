//go:build go1.27

package nodes

import (
	"errors"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// These tests are of the checks that apply only in some runs.

// searchOccasions makes runs until one fails. It returns that failure, and in how many runs a check has applied.
func searchOccasions[N Node[M], M any](t *testing.T, describe func(*Cluster[N, M]), runs int) (failure string, applied int) {
	w := newWorld(t, describerOf(describe))
	search := strike.New(w, wire.Config{Seed: 1, Steer: wire.SteerOn})
	for range runs {
		v, err := search.Run()
		if err != nil {
			t.Fatal(err)
		}
		if v != nil {
			s, _ := search.Course.Write(&w.Spec().Setup)
			t.Logf("%s\n%s", v.Text, s.Format())
			return ijon.ViolationKey(v.Check, v.State), applied
		}
		for _, o := range w.Evidence().Occasions {
			if o.Nearness == check.Applied {
				applied++
			}
		}
	}
	return "", applied
}

// Hangups must stay a minority of the runs that count, also if many runs give up.
func TestShareOfExcusedRuns(t *testing.T) {
	w := newWorld(t, describerOf(func(c *talkers) {
		givesUp := c.ChooseInt("luck", 0, 1, 2, 3) > 0
		c.Start = func(env *Env[any]) *talker { return &talker{Env: env} }
		c.Op("use", func(n *talker, r Request) {
			if givesUp && !n.Mild() {
				n.GaveUp(io.EOF)
			}
			n.Answer(r.ID, 0)
		})
		c.Op("close", func(n *talker, _ Request) { n.Excuse("it is closed") }, AtMost(1))
	}))
	search := strike.New(w, wire.Config{Seed: 1, Steer: wire.SteerOn})
	reasons := map[string]int{}
	for range 400 {
		if v, err := search.Run(); v != nil || err != nil {
			t.Fatal(v, err)
		}
		reasons[w.Tally.Waived]++
	}
	if closed := reasons["it is closed"]; closed == 0 || 2*closed > reasons[""] || reasons[wire.GaveUp] < closed {
		t.Errorf("runs by their excuse: %v", reasons)
	}
}

// testTwins checks that a search finds a bug, and that without the bug the check applies and holds.
func testTwins[N Node[M], M any](t *testing.T, describe func(hasBug bool) func(*Cluster[N, M]), want string) {
	t.Helper()
	if got, _ := searchOccasions(t, describe(true), 1000); got != want {
		t.Errorf("with the bug, the search finds %q, want %q", got, want)
	}
	if got, applied := searchOccasions(t, describe(false), 500); got != "" || applied < 5 {
		t.Errorf("without the bug, the search finds %q, and the check has applied in %d runs", got, applied)
	}
}

// A detector suspects a peer that has sent no heartbeat for some time.
type detector struct {
	*Env[int]
	timers    []Timer
	suspected []bool
	patience  time.Duration
}

func (d *detector) Receive(from, _ int) {
	d.suspected[from] = false
	d.timers[from].Reset(d.patience)
}

// describeDetectors has the bug that a request makes a node wait for its peers anew.
func describeDetectors(patience time.Duration, hasBug bool) func(*Cluster[*detector, int]) {
	return func(c *Cluster[*detector, int]) {
		c.Start = func(env *Env[int]) *detector {
			d := &detector{Env: env, suspected: make([]bool, env.Nodes), patience: patience}
			for peer := range env.Nodes {
				d.timers = append(d.timers, env.After(patience, func() {
					env.MayStall("suspect")
					d.suspected[peer] = true
				}))
			}
			env.Every(time.Second, func() { env.Broadcast(0) })
			return d
		}
		c.Op("x", func(d *detector, r Request) {
			d.Answer(r.ID, 0)
			for _, timer := range d.timers {
				if hasBug {
					timer.Reset(patience)
				}
			}
		})
		c.WhileSilent("a peer is suspected", patience, func(d *detector, peer int) bool { return d.suspected[peer] })
	}
}

// The usual faults are far shorter than a minute.
func TestSearchOutlastsSilence(t *testing.T) {
	testTwins(t, func(hasBug bool) func(*Cluster[*detector, int]) { return describeDetectors(time.Minute, hasBug) }, "a peer is suspected")
}

func TestShortSilencesUnderAllFaults(t *testing.T) {
	testTwins(t, func(hasBug bool) func(*Cluster[*detector, int]) { return describeDetectors(2*time.Second, hasBug) }, "a peer is suspected")
}

func TestRulesOfSilence(t *testing.T) {
	// Only the node b has anything to do. The operation x makes that true for n seconds.
	harness := func(declare func(c *puppets, holds func(*puppet) bool)) func(*puppets) {
		return func(c *puppets) {
			isDone := false
			c.Start = func(env *Env[[]int]) *puppet { return &puppet{Env: env, notes: new([]string)} }
			withNumber(func(p *puppet, n int) {
				isDone = true
				p.After(time.Duration(n)*time.Second, func() { isDone = false })
			})(c)
			c.Op("undo", func(*puppet, Request) { isDone = false })
			c.Op("work", func(p *puppet, _ Request) { p.MayStall("work") })
			declare(c, func(p *puppet) bool { return p.ID != 1 || isDone })
		}
	}
	isolated := harness(func(c *puppets, holds func(*puppet) bool) { c.WhileIsolated("done", 5*time.Second, holds) })
	silent := harness(func(c *puppets, holds func(*puppet) bool) {
		c.WhileSilent("done", 5*time.Second, func(p *puppet, _ int) bool { return holds(p) })
	})
	// The recovery takes 1.25s.
	halves := func(between string) string { return "after 3s: " + between + "; after 3s: wait" }
	const rest = " for more than 5s, and the condition has been false all that time"
	testRules(t, []rule{
		{"short", isolated, "after 3s: wait", ""},
		{"long", isolated, halves("wait"), "done: b has heard nothing from a c" + rest},
		{"in time", isolated, halves("do x n=9 on b"), ""},
		{"for a moment", isolated, halves("do x n=1 on b"), ""},
		{"for no time", isolated, halves("do x n=9 on b; do undo on b"), ""},
		{"no longer", isolated, "do x n=1 on b; after 7s: wait", "done: b has heard nothing from a c" + rest},
		{"a message", isolated, halves("do send on a"), ""},
		{"a lost message", isolated, "partition a from b; " + halves("do send on a"), "done: b has heard nothing from a c" + rest},
		{"its own message", isolated, halves("do send on b"), "done: b has heard nothing from a c" + rest},
		{"another peer", silent, halves("do send on a"), "done: b has heard nothing from c" + rest},
		{"paused", isolated, "pause b for 9s; after 9s: wait", ""},
		{"a paused peer", isolated, "pause a for 9s; after 9s: wait", "done: b has heard nothing from a c" + rest},
		{"restarted", isolated, halves("kill b for 0s"), ""},
		{"stalled", isolated, "stall work on b for 9s; do work on b; after 9s: wait", ""},
		{"its clock is ahead", isolated, halves("advance b by 9s"), ""},
		{"its clock is behind", isolated, "advance a c by 9s", ""},
	})
}

// A node that reads old data cannot tell that its peer has fallen silent.
func TestLateReadOfGoroutinesEndsSilence(t *testing.T) {
	needGoroutines(t)
	describe := func(c *talkers) {
		c.Nodes = 2
		c.Goroutines = true
		c.Start = func(env *Env[any]) *talker {
			n := &talker{Env: env, conn: env.Connect("tcp", 1-env.ID)}
			env.Agree("the start of", env.ID, 0)
			n.conn.Write([]byte{0})
			return n
		}
		c.Op("read", func(n *talker, _ Request) { n.conn.Read(make([]byte, 1)) })
		c.WhileIsolated("done", 5*time.Second, func(n *talker) bool { return n.ID == 0 })
	}
	for reader, wantsFailure := range map[string]bool{"a": true, "b": false} {
		if got := playOn(t, describe, "work 1us; after 3s: do read on "+reader+"; after 3s: wait"); (got != "") != wantsFailure {
			t.Errorf("after a read on %s: got %q", reader, got)
		}
	}
}

// describeStores has the bug that a node which has restarted rejects its first request.
func describeStores(hasBug bool) func(*puppets) {
	return func(c *puppets) {
		var isCold [3]bool
		c.Start = func(env *Env[[]int]) *puppet {
			p := &puppet{Env: env, file: Open[int](env, "file")}
			isCold[p.ID] = len(p.file.Records()) > 0
			p.file.Append(1)
			p.file.Sync()
			if !hasBug {
				p.After(20*time.Second, func() { isCold[p.ID] = false })
			}
			return p
		}
		c.Op("x", func(p *puppet, r Request) {
			if isCold[p.ID] {
				p.Reject(r.ID)
			}
			p.Answer(r.ID, 0)
			isCold[p.ID] = false
		})
		c.Answers("x")
		c.Accepts("x", 21*time.Second, nil)
	}
}

func TestSearchEndsWithHealthyNodes(t *testing.T) {
	testTwins(t, describeStores, "a healthy node accepts requests, x")
}

func TestRulesOfHealth(t *testing.T) {
	rejecting := func(c *puppets) {
		c.Op("x", func(p *puppet, r Request) { p.After(time.Second/2, func() { p.Reject(r.ID) }) })
		c.Op("excuse", func(p *puppet, _ Request) { p.Excuse("it had ended") })
		c.Op("exit", func(p *puppet, _ Request) { p.Exit() })
		c.Accepts("x", 2*time.Second, func(p *puppet) bool { return p.ID == 0 })
	}
	const rejects = "a healthy node accepts requests, x: a rejects x #1, although there has been no fault since 2s before that request"
	testRules(t, []rule{
		{"healthy", rejecting, "after 2s: do x on a", rejects},
		{"just started", rejecting, "after 1s: do x on a", ""},
		{"need not", rejecting, "after 2s: do x on b", ""},
		{"another operation", rejecting, "after 2s: do reject on a", ""},
		{"a fault elsewhere", rejecting, "partition b from c; after 9s: do x on a", ""},
		{"soon after a fault", rejecting, "kill b for 5s; after 6s: do x on a", ""},
		{"long after a fault", rejecting, "kill b for 5s; after 7s: do x on a", rejects},
		{"a fault before the rejection", rejecting, "after 2s: do x on a; kill b for 0s", ""},
		{"an exit", rejecting, "after 2s: do exit on b; do x on a", ""},
		{"after drift", rejecting, "advance b by 1s; after 9s: do x on a", ""},
		{"excused", rejecting, "do excuse on b; after 2s: do x on a", ""},
	})
}

// A session reads ahead of its application, as a multiplexer does. Its flaws show only after the peer's close.
type session struct {
	net.Conn
	flaw   string
	bytes  chan byte
	closed bool
}

func (s *session) readAhead() {
	for b := make([]byte, 1); !s.closed; {
		if _, err := s.Conn.Read(b); err != nil {
			s.closed = true
		} else {
			s.bytes <- b[0]
		}
	}
	if s.flaw != "never ends" {
		close(s.bytes)
	}
}

func (s *session) Read(b []byte) (int, error) {
	if s.closed && s.flaw == "drops data" {
		return 0, io.EOF
	}
	next, ok := <-s.bytes
	switch {
	case ok:
		b[0] = next
		return 1, nil
	case s.flaw == "wrong error":
		return 0, errBusy
	}
	return 0, io.EOF
}

func (s *session) hangUp() error {
	if s.flaw == "cannot close" {
		return errBusy
	}
	return s.Close()
}

func describeHangUps(flaw string) func(*talkers) {
	return func(c *talkers) {
		var sessions [2]*session
		c.Nodes = 2
		c.Goroutines = true
		c.Faults &^= Crash
		c.Start = func(env *Env[any]) *talker {
			s := &session{Conn: env.Connect("tcp", 1-env.ID), flaw: flaw, bytes: make(chan byte, 100)}
			sessions[env.ID] = s
			n := &talker{Env: env, stream: env.Stream(1-env.ID, 0, s)}
			go s.readAhead()
			go n.stream.Drain()
			return n
		}
		c.Op("write", func(n *talker, r Request) { n.stream.Write(r.Bytes(2)) }, AtMost(10))
		c.Op("hangup", func(n *talker, _ Request) {
			if err := n.HangUp(1-n.ID, sessions[n.ID].hangUp, io.EOF); errors.Is(err, errBusy) != (flaw == "cannot close") {
				n.Violated("HangUp returns the error", "%v", err)
			}
		}, AtMost(2))
	}
}

func TestHangUpsOfGoroutines(t *testing.T) {
	needGoroutines(t)
	const (
		check  = "a close delivers what was written, "
		lost   = check + `lost data: stream 0 from a to b ends with "EOF" after 1 of the 2 bytes that were written before the close`
		hangUp = "do write on a; do hangup on a"
		slowly = "stall reader on b for 900ms; " + hangUp
	)
	for _, c := range []struct{ flaw, steps, want string }{
		{"none", slowly, ""},
		{"drops data", slowly, lost},
		{"drops data", "partition a from b for 9s; after 14s: " + slowly, lost},
		{"drops data", "partition a from b for 9s; after 10s: " + slowly, ""},
		{"drops data", "stall reader on b for 5s; " + hangUp, ""},
		{"drops data", slowly + "; do write on b", ""}, // which resets the connection
		{"drops data", "do write on a; after 1s: " + slowly + "; do hangup on b", ""},
		{"wrong error", hangUp, check + `wrong error: stream 0 from a to b ends with "busy" in place of "EOF"`},
		{"wrong error", "partition a from b for 100ms; " + hangUp, check + "wrong error: "},
		{"never ends", hangUp, check + "no error: a has hung up, but the reader of stream 0 from a to b gets no error"},
		{"cannot close", hangUp, ""},
	} {
		got := playOn(t, describeHangUps(c.flaw), "work 1us; after 200ms: "+c.steps)
		if !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: %s\n got: %s\nwant: %s", c.flaw, c.steps, got, c.want)
		}
	}
}

func TestSearchForHangUpsOfGoroutines(t *testing.T) {
	needGoroutines(t)
	flaws := map[bool]string{true: "drops data", false: "none"}
	testTwins(t, func(hasBug bool) func(*talkers) { return describeHangUps(flaws[hasBug]) }, "a close delivers what was written, lost data")
}

func TestMisuseOfHangUpOfGoroutines(t *testing.T) {
	needGoroutines(t)
	closeNothing := func() error { return nil }
	for want, misuse := range map[string]func(*talker, Request){
		"env.HangUp with node 0 (write another node": func(n *talker, _ Request) { n.HangUp(0, closeNothing) },
		"env.HangUp with nil (pass the method":       func(n *talker, _ Request) { n.HangUp(1, nil) },
		"and errors such as io.EOF)":                 func(n *talker, _ Request) { n.HangUp(1, closeNothing, nil) },
	} {
		describe := func(c *talkers) { describeHangUps("none")(c); c.Op("x", misuse) }
		if got := playOn(t, describe, "work 1us; after 1s: do x on a"); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestMisuseOfOccasionalChecks(t *testing.T) {
	holds := func(*puppet) bool { return true }
	for want, change := range map[string]func(*puppets){
		`c.WhileIsolated("", 1s, ...) (give the check a name`:    func(c *puppets) { c.WhileIsolated("", time.Second, holds) },
		`c.WhileIsolated("x", 5ns, ...) (give the check a name`:  func(c *puppets) { c.WhileIsolated("x", 5, holds) },
		`c.WhileSilent("x", 1s, ...) (give the check a name`:     func(c *puppets) { c.WhileSilent("x", time.Second, nil) },
		"but a fault lasts at most 10m0s (raise c.LongestFault)": func(c *puppets) { c.WhileIsolated("x", time.Hour, holds) },
		`unknown operation "put"`:                                func(c *puppets) { c.Accepts("put", time.Second, nil) },
		`c.Accepts("mark", 0s, ...) (call it once`:               func(c *puppets) { c.Accepts("mark", 0, nil) },
		`c.Accepts("mark", 1s, ...) (call it once`:               func(c *puppets) { c.Accepts("mark", time.Second, nil); c.Accepts("mark", time.Second, holds) },
		"env.HangUp needs goroutines":                            withOp(func(p *puppet, _ Request) { p.HangUp(1, nil) }),
	} {
		if _, _, err := runPuppets(change, "do x on a"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
