//go:build go1.27

package nodes

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func needGoroutines(t testing.TB) {
	if !goroutines.Available() {
		t.Skip("needs the overlay; TestWorkingNodes_Slow of package simulator runs it")
	}
}

// A talker is one of two nodes with a connection.
type talker struct {
	NoMessages
	*Env[any]
	conn   net.Conn
	stream *Stream
}

type talkers = Cluster[*talker, any]

// playTalkers returns what two nodes read from a connection, and the errors of their writes.
func playTalkers(t *testing.T, network, steps string) string {
	var notes []string
	note := func(n *talker, what any) {
		if err, ok := what.(*net.OpError); ok {
			what = err.Err
		}
		notes = append(notes, fmt.Sprint(n.Name(), " ", what))
	}
	playOn(t, func(c *talkers) {
		c.Nodes = 2
		c.Goroutines = true
		c.Window = 4
		c.Start = func(env *Env[any]) *talker { return &talker{Env: env, conn: env.Connect(network, 1-env.ID)} }
		c.Op("write", func(n *talker, r Request) {
			n.conn.SetWriteDeadline(time.Now().Add(time.Minute))
			if count, err := io.WriteString(n.conn, r.Text("text")); err != nil {
				note(n, fmt.Sprint("wrote ", count))
				note(n, err)
			}
		}, OneOf("text", "x", "y", "abcdefgh"))
		c.Op("read", func(n *talker, _ Request) {
			for buffer := make([]byte, 100); ; {
				count, err := n.conn.Read(buffer)
				if err != nil {
					note(n, err)
					return
				}
				note(n, string(buffer[:count]))
			}
		})
		c.Op("close", func(n *talker, _ Request) { n.conn.Close() })
		c.Op("mark", func(n *talker, _ Request) { note(n, "marks") })
	}, "work 1us; after 200ms: "+steps+"; after 2m: wait")
	return strings.Join(notes, "; ")
}

func TestConnectionsOfGoroutines(t *testing.T) {
	needGoroutines(t)
	const two, reset = "do read on b; do write text=x on a; do write text=y on a; ", "read: connection reset by peer"
	const writeTwice, brokenPipe = "after 1s: do write on a; after 1s: do write on a", "write: broken pipe"
	for _, c := range []struct{ network, steps, want string }{
		{"udp", two + "lose a to b", "b y"},
		{"udp", two + "duplicate a to b", "b x; b x; b y"},
		{"udp", two + "reorder a to b", "b y; b x"},
		{"udp", two + "lose every datagram from a to b", ""},
		{"udp", two + "do close on b", "b use of closed network connection"},
		{"udp", "do close on b; " + writeTwice + "; do write on a", "a wrote 0; a write: connection refused"},
		{"udp", "kill b; do write on a; do read on a", "a read: connection refused"},
		{"udp", "do close on b; lose every unreachable from b to a; " + writeTwice, ""},
		{"udp", "powercut b; " + writeTwice, ""},
		{"tcp", two + "lose a to b; after 200ms: do mark on b", "b marks; b xy"},
		{"tcp", two + "duplicate a to b", "b x; b y"},
		{"tcp", two + "reorder a to b", "b xy"},
		{"tcp", "partition a from b for 1m; " + two + "do close on a; after 59s: do mark on b", "b marks; b x; b y; b EOF"},
		{"tcp", "do read on b; do write text=abcdefgh on a", "b abcd; b efgh"},
		{"tcp", "do write text=abcdefgh on a", "a wrote 4; a i/o timeout"},
		{"tcp", two + "after 1s: reset a to b; do write on a", "b x; b y; b " + reset + "; a wrote 0; a write: connection reset by peer"},
		{"tcp", "reset a to b; do read on a; do read on a; do write on a", "a " + reset + "; a EOF; a wrote 0; a " + brokenPipe},
		{"tcp", "do close on b; " + writeTwice, "a wrote 0; a " + brokenPipe},
		{"tcp", "kill b; " + writeTwice, "a wrote 0; a " + brokenPipe},
		{"tcp", "do close on b; lose every RST from b to a for 2s; " + writeTwice + "; after 3s: do mark on a; do write on a", "a marks; a wrote 0; a " + brokenPipe},
		{"tcp", two + "kill a", "b x; b y; b EOF"},
		{"tcp", "do read on b; powercut a; after 14s: do mark on b", "b marks; b " + reset},
		{"tcp", "do read on b; powercut a for 0s; do write on b; after 1s: do mark on b", "b " + reset + "; b marks"},
		{"tcp", "do write on a; after 1s: do close on b; do read on a", "a " + reset},
		{"tcp", "block a to b for 1s; " + two + "do close on a; do write on b; after 5s: do write on b", "b " + reset + "; b wrote 0; b " + brokenPipe},
		{"tcp", "do write on b; after 1s: block a to b for 1s; " + two + "do close on a", "b " + reset},
	} {
		if got := playTalkers(t, c.network, c.steps); got != c.want {
			t.Errorf("%s: %s\n got: %s\nwant: %s", c.network, c.steps, got, c.want)
		}
	}
}

func TestGoroutinesGetBothEndsOfAConnection(t *testing.T) {
	needGoroutines(t)
	for _, steps := range []string{"hold a to b for 5m; after 6m: wait", "after 50ms: reset a to b", "after 100ms: reset a to b"} {
		if got := playOn(t, describeStreams("none"), "work 1us; "+steps+"; after 1s: do write on a; do write on b"); got != "" {
			t.Errorf("%s: %s", steps, got)
		}
	}
}

func TestGoroutinesThatNeverStart(t *testing.T) {
	needGoroutines(t)
	mismatched := func(c *talkers) {
		c.Nodes = 2
		c.Goroutines = true
		c.Start = func(env *Env[any]) *talker {
			env.Decide(0, 0)
			return &talker{conn: env.Connect([]string{"udp", "tcp"}[env.ID], 1-env.ID)}
		}
	}
	if got := playOn(t, mismatched, ""); !strings.HasPrefix(got, "c.Start has not returned on b") {
		t.Error(got)
	}
	returning := func(c *talkers) {
		mismatched(c)
		c.Returns()
	}
	if got := playOn(t, returning, ""); !strings.Contains(got, "has not returned on b (it may wait for a goroutine") {
		t.Errorf("with c.Returns: %s", got)
	}
}

func TestAddressesOfGoroutines(t *testing.T) {
	trying := func(try func(p *puppet) (any, error)) func(*puppets) {
		return withGoroutines(t, func(p *puppet, _ Request) {
			if result, err := try(p); err != nil {
				p.note("%v", err)
			} else {
				p.note("%v", result)
			}
		})
	}
	dialing := func(address string) func(*puppets) {
		return trying(func(p *puppet) (any, error) {
			if p.ID == 1 {
				l, _ := p.Listen("tcp", "")
				conn, err := l.Accept()
				return conn.RemoteAddr(), err
			}
			conn, err := p.DialTimeout("tcp", address, time.Second)
			if err != nil {
				return nil, err
			}
			return conn.RemoteAddr(), nil
		})
	}
	listening := func(address string) func(*puppets) {
		return trying(func(p *puppet) (any, error) {
			conn, err := p.ListenPacket("udp", address)
			if err != nil {
				return nil, err
			}
			return conn.LocalAddr(), nil
		})
	}
	const both = "do x on b; do x on a; after 2s: wait"
	testRules(t, []rule{
		{"name", dialing("b"), both, "b 192.0.2.1:32769; a 192.0.2.2:7000"},
		{"lost SYN", dialing("192.0.2.2:7000"), "lose every SYN from a to b for 100ms; " + both, "b 192.0.2.1:32769; a 192.0.2.2:7000"},
		{"refused", dialing("b:80"), both, "a dial tcp 192.0.2.2:80: connect: connection refused"},
		{"killed", dialing("b"), "kill b; do x on a; after 2s: wait", "a dial tcp 192.0.2.2:7000: connect: connection refused"},
		{"without power", dialing("b"), "powercut b; do x on a; after 2s: wait", "a dial tcp 192.0.2.2:7000: i/o timeout"},
		{"no such node", dialing("192.0.2.9:80"), both, "a dial tcp 192.0.2.9:80: connect: network is unreachable"},
		{"timeout", dialing("b"), "partition a from b for 5s; " + both, "a dial tcp 192.0.2.2:7000: i/o timeout"},
		{"unknown", dialing("example.com:80"), both, "a dial tcp: lookup example.com: no such host"},
		{"in use", listening(":53"), "do x on a; do x on a", "a 192.0.2.1:53; a listen udp :53: bind: address already in use"},
		{"not its own", listening("b:53"), "do x on a", "a listen udp 192.0.2.2:53: bind: cannot assign requested address"},
	})
}

func TestLoopbackOfGoroutinesStaysLocal(t *testing.T) {
	// b listens on its loopback address, and then each node tries that address and b's own.
	trying := withGoroutines(t, func(p *puppet, _ Request) {
		var server net.PacketConn
		if p.ID == 1 {
			must(p.Listen("tcp", "127.0.0.1:80"))
			server = must(p.ListenPacket("udp", "127.0.0.1:80"))
			go func() {
				_, from, _ := server.ReadFrom(nil)
				server.WriteTo(nil, from)
				_, err := server.WriteTo(nil, net.UDPAddrFromAddrPort(Addr(0)))
				p.note("%v", errors.Is(err, syscall.EINVAL))
			}()
		}
		for _, address := range []string{"b:80", "127.0.0.1:80"} {
			_, dialErr := p.Dial("tcp", address)
			conn := must(p.Dial("udp", address))
			conn.Write(nil)
			_, readErr := conn.Read(make([]byte, 1))
			p.note("%v", []bool{errors.Is(dialErr, syscall.ECONNREFUSED), errors.Is(readErr, syscall.ECONNREFUSED)})
		}
	})
	const ofB = "b [true true]; b true; b [false false]"
	testRules(t, []rule{
		{"from another node", trying, "do x on b; after 1s: do x on a; after 1s: wait", ofB + "; a [true true]; a [true true]"},
		{"in a partition", trying, "partition b from peers; lose everything from b to all; do x on b; after 1s: do mark on b", ofB + "; b marks"},
	})
}

func TestGoroutinesAreRefusedBeforeTheFirstSocket(t *testing.T) {
	needGoroutines(t)
	var dialed, connected error
	playOn(t, func(c *talkers) {
		c.Nodes = 2
		c.Goroutines = true
		c.Start = func(env *Env[any]) *talker {
			if env.ID == 1 {
				time.Sleep(time.Minute)
				return &talker{conn: env.Connect("udp", 0)}
			}
			ping := func(conn net.Conn) error {
				conn.Write(nil)
				conn.SetDeadline(time.Now().Add(time.Second))
				_, err := conn.Read(make([]byte, 1))
				return err
			}
			must(must(env.ListenPacket("udp", "")).WriteTo(nil, net.UDPAddrFromAddrPort(Addr(1)))) // it must not hold up the next
			dialed, connected = ping(must(env.Dial("udp", "b"))), ping(env.Connect("udp", 1))
			return new(talker)
		}
	}, "after 2m: wait")
	if !errors.Is(dialed, syscall.ECONNREFUSED) || !errors.Is(connected, os.ErrDeadlineExceeded) {
		t.Errorf("after Dial: %v; after Connect: %v", dialed, connected)
	}
}

var (
	errBusy = errors.New("busy")
	errLate = errors.New("late")
)

func TestCallsOfGoroutines(t *testing.T) {
	calling := withGoroutines(t, func(p *puppet, _ Request) {
		if p.ID == 1 {
			p.Serve(func(from int, request any) (any, error) {
				p.note("serves %d", from)
				request.([]int)[0]++
				if from == 2 {
					return nil, fmt.Errorf("b is %w", errBusy)
				}
				return request, nil
			})
			return
		}
		request := []int{1}
		response, err := Call[[]int](p.Env, 1, request, time.Second)
		p.note("%v %v %v %v", request, response, errors.Is(err, errBusy), errors.Is(err, context.DeadlineExceeded))
	})
	const call = "do x on b; do x on a; "
	testRules(t, []rule{
		{"answer", calling, call + "wait", "b serves 0; a [1] [2] false false"},
		{"error", calling, "do x on b; do x on c", "b serves 2; c [1] [] true false"},
		{"lost", calling, call + "deliver a to b; lose b to a; after 1s: wait", "b serves 0; a [1] [] false true"},
		{"twice", calling, call + "duplicate a to b", "b serves 0; b serves 0; a [1] [2] false false"},
		{"caller has crashed", calling, call + "kill a for 0s", "b serves 0"},
	})
}

func TestStockChecksOfGoroutines(t *testing.T) {
	blocking := with(withGoroutines(t, func(*puppet, Request) { <-make(chan int) }), func(c *puppets) { c.Recovery = 10 * time.Second })
	returning := func(ops ...string) func(*puppets) { return with(blocking, func(c *puppets) { c.Returns(ops...) }) }
	stopping := func(stop func(*puppet)) func(*puppets) { return with(blocking, func(c *puppets) { c.Stops(stop) }) }
	testRules(t, []rule{
		{"hangs", returning(), "do mark on a; do x on b", "a marks; every call returns, x: x #2 has not returned on b, after 10s without faults"},
		{"other operation", returning("mark"), "do x on b", ""},
		{"crash", returning(), "do x on b; kill b", ""},
		{"stops", stopping(func(p *puppet) { time.Sleep(time.Second); p.note("stops") }), "do every n=1 on c; kill c", "a stops; b stops; c stops"},
	})
	got := playPuppets(stopping(func(*puppet) {}), "do x on b")
	key, text, _ := strings.Cut(got, ": ")
	if !strings.HasPrefix(key, "a stopped node leaves no goroutine, in nodes.") || !strings.HasPrefix(text, "b has been stopped, but goroutines are left") {
		t.Errorf("a leak on b fails with %q", got)
	}
}

// A flawed connection stands for a library with a bug.
type flawed struct {
	net.Conn
	flaw string
	kept []byte
}

func (f *flawed) Write(b []byte) (int, error) {
	switch f.flaw {
	case "corrupts":
		b = append([]byte{^b[0]}, b[1:]...)
	case "repeats":
		f.Conn.Write(b)
	case "holds back":
		return len(b), nil
	case "retains":
		time.AfterFunc(time.Millisecond, func() { f.Conn.Write(b) })
		return len(b), nil
	case "miscounts":
		if f.kept == nil {
			f.kept = b
			f.Conn.Write(b)
			return 0, context.DeadlineExceeded
		}
	case "fails once":
		if f.kept == nil {
			f.kept = b
			f.Conn.Write(b)
			return 0, errBusy
		}
	case "is late":
		return 0, errLate
	case "fails":
		return 0, errBusy
	}
	return f.Conn.Write(b)
}

func (f *flawed) Read(b []byte) (int, error) {
	switch {
	case f.flaw == "stops reading" && f.LocalAddr().(*net.TCPAddr).Port > 60000:
		f.Conn.Read(b)
		return 0, errBusy
	case f.flaw == "is idle":
		return 0, errLate
	case f.flaw == "has a deadline" && f.kept == nil:
		f.kept = b
		f.SetReadDeadline(time.Now())
	}
	n, err := f.Conn.Read(b)
	if f.flaw == "ends with an error" && err != nil {
		err = errBusy
	}
	return n, err
}

func (f *flawed) Close() error {
	switch {
	case f.flaw == "cannot close", f.flaw == "stays open" && f.kept != nil:
		return errBusy
	case f.flaw == "stays open":
		f.kept = []byte{}
		return nil
	}
	return f.Conn.Close()
}

func (f *flawed) CloseWrite() error {
	if f.flaw == "closes both" {
		return f.Conn.Close()
	}
	return f.Conn.(interface{ CloseWrite() error }).CloseWrite()
}

func describeStreams(flaw string) func(*talkers) {
	return func(c *talkers) {
		c.Nodes = 2
		c.Goroutines = true
		c.Window = c.ChooseInt("window", 1000, 7)
		c.Start = func(env *Env[any]) *talker {
			n := &talker{Env: env}
			connect := func() {
				conn := env.Connect("tcp", 1-env.ID)
				dialer := []net.Addr{conn.LocalAddr(), conn.RemoteAddr()}[env.ID]
				n.stream = env.Stream(1-env.ID, dialer.(*net.TCPAddr).Port-32769, &flawed{Conn: conn, flaw: flaw})
				n.stream.TimeoutIs(errLate)
			}
			connect()
			go func() {
				for n.stream.Drain(); flaw == ""; n.stream.Drain() {
					n.stream.Close()
					connect()
				}
			}()
			return n
		}
		c.Op("write", func(n *talker, r Request) { n.stream.Write(r.Bytes(r.Int("size"))) }, Between("size", 1, 40), AtMost(40))
		c.Op("close", func(n *talker, _ Request) { n.stream.Close() }, AtMost(3))
		c.Op("finish", func(n *talker, _ Request) { n.stream.CloseWrite() }, AtMost(3))
		c.Returns()
	}
}

func TestStreamsOfGoroutines(t *testing.T) {
	needGoroutines(t)
	const check, write = "a stream delivers what was written, ", "do write size=2 on a; "
	for _, c := range []struct{ flaw, steps, want string }{
		{"none", write + "do close on a", ""},
		{"none", "do close on b; do write on a; after 1s: do finish on a", ""},
		{"none", "stall reader on b for 10s; " + write + "after 1s: block a to b for 5s; " + write + "do close on a; reset a to b; do write on b", ""},
		{"none", write + "do finish on a; after 1s: do write on b; " + write + "do finish on b", ""},
		{"holds back", "do finish on b; " + write + "wait", check + "stalled: only 0 of 2 bytes of stream 0 from a to b are read"},
		{"holds back", write + "do finish on a", check + "early EOF: "},
		{"closes both", "do finish on a", "nothing gives up after mild faults: a cannot read stream 0 from b to a without any fault: "},
		{"corrupts", write + "wait", check + "content: stream 0 from a to b has "},
		{"repeats", write + "wait", check + "content: stream 0 from a to b has "},
		{"retains", write + "wait", check + "content: stream 0 from a to b has 0000 at offset 0"},
		{"miscounts", write + "wait", ""},
		{"miscounts", write + write + "wait", check + "content after a timeout: "},
		{"holds back", write + "wait", check + "stalled: only 0 of 2 bytes of stream 0 from a to b are read"},
		{"holds back", write + "do close on a", check + "early EOF: stream 0 from a to b ends with EOF after 0 of 2 bytes"},
		{"ends with an error", write + "do close on a", "nothing gives up after mild faults: b cannot read stream 0 from a to b without any fault: "},
		{"ends with an error", "do close on a; do write on b", ""},
		{"cannot close", write + "do close on a", "nothing gives up after mild faults: a cannot close stream 0 from a to b without any fault: "},
		{"stays open", write + "do close on a; do close on a", check + "no EOF: "},
		{"stays open", write + "do close on a", check + "no EOF: stream 0 from a to b is closed, but its reader gets no EOF"},
		{"fails once", "pause a for 1s; after 1s: " + write + write + "wait", ""},
		{"has a deadline", write + "wait", ""},
		{"is idle", "wait", "nothing gives up after mild faults: a cannot read stream 0 from b to a without any fault: late"},
		{"stops reading", "pause a for 1s; after 1s: " + strings.Repeat("do write size=40 on a; ", 40) + "wait", ""},
		{"is late", write + "wait", ""},
		{"fails", write + "wait", "nothing gives up after mild faults: a cannot write stream 0 from a to b without any fault: busy"},
	} {
		got := playOn(t, describeStreams(c.flaw), "work 1us; after 200ms: "+c.steps)
		if !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: %s\n got: %s\nwant: %s", c.flaw, c.steps, got, c.want)
		}
	}
}

// A quitter is a session whose stream can end with an EOF that the peer has not sent.
type quitter struct {
	net.Conn
	*io.PipeReader
	pipe   *io.PipeWriter
	isDeaf bool // it reads its connection only once more
}

func (q *quitter) Read(b []byte) (int, error) { return q.PipeReader.Read(b) }
func (q *quitter) Close() error               { return q.Conn.Close() }

func (q *quitter) receive() {
	defer q.pipe.Close()
	for b := make([]byte, 100); !q.isDeaf; {
		n, err := q.Conn.Read(b)
		if err != nil {
			return
		}
		q.pipe.Write(b[:n])
	}
}

func describeQuitters(network string) func(*talkers) {
	return func(c *talkers) {
		var sessions [2]*quitter
		c.Nodes = 2
		c.Goroutines = true
		c.Start = func(env *Env[any]) *talker {
			q := &quitter{Conn: env.Connect(network, 1-env.ID)}
			q.PipeReader, q.pipe = io.Pipe()
			sessions[env.ID] = q
			n := &talker{Env: env, stream: env.Stream(1-env.ID, 0, q)}
			go q.receive()
			go n.stream.Drain()
			return n
		}
		c.Op("write", func(n *talker, r Request) { n.stream.Write(r.Bytes(2)) })
		c.Op("eof", func(n *talker, _ Request) { sessions[n.ID].pipe.Close() })
		c.Op("error", func(n *talker, _ Request) { sessions[n.ID].pipe.CloseWithError(errBusy) })
		c.Op("deafen", func(n *talker, _ Request) { sessions[n.ID].isDeaf = true })
		c.Op("linger", func(n *talker, _ Request) { time.AfterFunc(time.Minute, func() { sessions[n.ID].Close() }) })
		c.Op("giveup", func(n *talker, _ Request) { n.GaveUp(errBusy) })
		c.Op("close", func(n *talker, _ Request) { n.stream.Close() })
		c.Op("connect", func(n *talker, _ Request) {
			conn := n.Connect("tcp", 1-n.ID)
			conn.Write([]byte{0})
			io.Copy(io.Discard, conn)
		})
	}
}

func TestFalseEOFOfGoroutines(t *testing.T) {
	needGoroutines(t)
	const (
		severe  = "work 1us; after 200ms: do write on a; after 300ms: partition a from b for 1s; after 3s: "
		eof     = "do eof on a; after 1s: "
		connect = "do connect on a; do connect on b"
		early   = "a stream delivers what was written, early EOF: stream 0 from b to a has ended with an EOF that b had not sent"
	)
	for _, c := range []struct{ name, network, steps, want string }{
		{"the peer writes on", "tcp", eof + "do write on b", early},
		{"during a fault", "tcp", "partition a from b for 1m; " + eof + "do write on b", early},
		{"the other direction works", "udp", eof + "do write on a", early},
		{"only an earlier write arrives", "udp", "do write on a; " + eof + "wait", ""},
		{"no later traffic", "tcp", "do write on b; after 1s: " + eof + "wait", ""},
		{"an honest error", "tcp", "do error on a; after 1s: do write on b", ""},
		{"after its own Close", "tcp", "do close on a; " + eof + "do write on b", ""},
		{"the session stops reading", "tcp", "do deafen on a; " + eof + "do write on b", ""},
		{"the session closes late", "tcp", "do linger on a; " + eof + "do write on b", ""},
		{"the harness reports the end", "tcp", eof + "do write on b; after 1s: do giveup on a", ""},
		{"a new connection", "tcp", eof + "reset a to b; " + connect, ""},
		{"an unrelated connection", "udp", eof + connect, ""},
	} {
		got := playOn(t, describeQuitters(c.network), severe+c.steps)
		if !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s:\n got: %s\nwant: %s", c.name, got, c.want)
		}
	}
}

// The connections and the check of streams test each other, under all faults.
func TestStreamsOfGoroutinesSurviveAllFaults(t *testing.T) {
	w := newWorld(t, describerOf(describeStreams("")))
	search := strike.New(w, wire.Config{Seed: 1, Steer: wire.SteerOn})
	streamed, mild := 0, 0
	for run := range 2000 {
		if v, err := search.Run(); v != nil || err != nil {
			s, _ := search.Course.Write(&w.Spec().Setup)
			t.Fatalf("run %d: %v, %v\n%s", run, v, err, s.Format())
		}
		streamed += w.Evidence().Streamed
		if w.WasMild() {
			mild++
		}
	}
	if streamed < 100_000 || mild < 200 {
		t.Errorf("the runs have read %d bytes, and %d were mild", streamed, mild)
	}
}

// A bouncer sends back what it gets.
type bouncer struct{ *Env[any] }

func (b bouncer) Receive(from int, m any) { b.Send(from, m) }

// BenchmarkPacket compares the cost of 1000 plain messages of 100 bytes with that of as many packets.
func BenchmarkPacket(b *testing.B) {
	needGoroutines(b)
	for _, network := range []string{"message", "udp", "tcp"} {
		b.Run(network, func(b *testing.B) {
			w := newWorld(b, describerOf(func(c *Cluster[bouncer, any]) {
				c.Nodes = 2
				c.Goroutines = true
				c.Start = func(env *Env[any]) bouncer {
					go bounce(env, network)
					return bouncer{env}
				}
			}))
			steps := []course.Step{{Verb: nemesis.Wait, Time: 500 * 50 * time.Millisecond}}
			for b.Loop() {
				if v, err := w.Lead(&course.Course{Pace: course.LeastPace(), Steps: steps}, idleGuide{}); v != nil || err != nil || w.Tally.Messages < 990 {
					b.Fatal(v, err, w.Tally.Messages)
				}
			}
			b.ReportMetric(float64(b.Elapsed())/float64(b.N*w.Tally.Messages), "ns/packet")
		})
	}
}

func bounce(env *Env[any], network string) {
	buffer := bytes.Repeat([]byte("x"), 100)
	if network == "message" {
		env.Send(1-env.ID, buffer)
		return
	}
	for conn := env.Connect(network, 1-env.ID); ; {
		conn.Write(buffer)
		io.ReadFull(conn, buffer)
	}
}

// An idleGuide adds no step. With it a run keeps no ledger, as in a search.
type idleGuide struct{ environment.Guide }

func (idleGuide) Next()         {}
func (idleGuide) Watches() bool { return false }
func (idleGuide) Delays() bool  { return false }
