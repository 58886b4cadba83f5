//go:build linux

package kernel

import (
	"bytes"
	"fmt"
	"math/rand"
	"net/netip"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// A cable carries packets to one machine, as the memory that processes share
// does: they wait there while the machine is off.
type cable struct {
	early time.Duration // before their time; negative: after it
	start time.Time

	mu      sync.Mutex
	from    []int
	packets [][]byte
	at      []time.Duration
	machine *Network // nil while it is off
	busy    sync.Mutex
}

func (c *cable) add(from int, at time.Duration, packet []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	i := len(c.at)
	for i > 0 && c.at[i-1] > at {
		i--
	}
	insert(&c.from, i, from)
	insert(&c.at, i, at)
	insert(&c.packets, i, bytes.Clone(packet))
	time.AfterFunc(at-c.early-time.Since(c.start), c.carry)
}

func insert[T any](all *[]T, i int, v T) {
	*all = append((*all)[:i:i], append([]T{v}, (*all)[i:]...)...)
}

func (c *cable) carry() {
	c.busy.Lock()
	defer c.busy.Unlock()
	for {
		c.mu.Lock()
		if c.machine == nil || len(c.at) == 0 || c.at[0]-c.early > time.Since(c.start) {
			c.mu.Unlock()
			return
		}
		from, at, packet, to := c.from[0], c.at[0], c.packets[0], c.machine
		c.from, c.at, c.packets = c.from[1:], c.at[1:], c.packets[1:]
		c.mu.Unlock()
		to.Deliver(from, at, packet)
	}
}

// A cluster has machines 0 and 1, which are "a" with 10.0.0.1 and "b" with 10.0.0.2.
type cluster struct {
	cables [2]*cable
	faults []Fault
}

func newCluster(early time.Duration, faults ...Fault) *cluster {
	c := &cluster{faults: faults}
	for i := range c.cables {
		c.cables[i] = &cable{early: early, start: time.Now()}
	}
	return c
}

func (c *cluster) boot(number int) *Kernel {
	name := []string{"a", "b"}
	ip := []netip.Addr{netip.MustParseAddr("10.0.0.1"), netip.MustParseAddr("10.0.0.2")}
	other := 1 - number
	n := NewNetwork(1)
	n.Start, n.Number, n.Faults = c.cables[number].start, number, c.faults
	n.Latency, n.Least = 200*time.Microsecond, 100*time.Microsecond
	n.Wire = func(to int, at time.Duration, packet []byte) {
		if to != other || at < time.Since(n.Start)+n.Least {
			panic(fmt.Sprint("to ", to, " at ", at))
		}
		c.cables[to].add(number, at, packet)
	}
	k := n.Machine(name[number], ip[number])
	n.Remote(other, name[other], ip[other])
	c.cables[number].plug(n)
	return k
}

// off ends a machine without a word.
func (c *cluster) off(number int) { c.cables[number].plug(nil) }

func (c *cable) plug(n *Network) {
	c.mu.Lock()
	c.machine = n
	c.mu.Unlock()
	c.carry()
}

// wired runs a test with packets that are delivered on time, early and late.
func wired(t *testing.T, name string, faults []Fault, f func(t *testing.T, c *cluster, a, b *Kernel)) {
	for _, early := range []time.Duration{0, time.Hour, 50 * time.Microsecond, -time.Millisecond} {
		t.Run(fmt.Sprint(name, "/", early), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newCluster(early, faults...)
				f(t, c, c.boot(0), c.boot(1))
			})
		})
	}
}

// connect is a connection from a to b.
func connect(t *testing.T, a, b *Kernel) (client, server int) {
	t.Helper()
	l := listen(t, b, "0.0.0.0:80", 9)
	client, err := dial(t, a, "10.0.0.2:80")
	if err != nil {
		t.Fatal(err)
	}
	if err := b.Wait(l, Read); err != nil {
		t.Fatal(err)
	}
	server, from, err := b.Accept(l)
	check(t, "accepts from", fmt.Sprint(from.IP, err), "10.0.0.1 <nil>")
	return client, server
}

// get waits and reads.
func get(k *Kernel, fd int) string {
	if err := k.Wait(fd, Read); err != nil {
		return err.Error()
	}
	return read(k, fd)
}

func TestWire(t *testing.T) {
	wired(t, "there and back", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		a.Write(client, []byte("ping"))
		check(t, "server reads", get(b, server), `"ping"`)
		b.Write(server, []byte("pong"))
		b.Close(server)
		check(t, "client reads", get(a, client), `"pong"`)
		check(t, "and the end", get(a, client), `""`)
		a.Close(client)
		time.Sleep(time.Second)
		for _, k := range []*Kernel{a, b} {
			k.net.mu.Lock()
			check(t, "streams that are left", len(k.net.wire.streams), 0)
			k.net.mu.Unlock()
		}
	})
	wired(t, "refused", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		_, err := dial(t, a, "10.0.0.2:80")
		check(t, "nobody listens", err, syscall.ECONNREFUSED)
		_, err = dial(t, a, "10.0.0.3:80")
		check(t, "no such machine", err, syscall.ENETUNREACH)
	})
	wired(t, "backlog", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		l := listen(t, b, "0.0.0.0:80", 0)
		dial(t, a, "10.0.0.2:80")
		go func() {
			time.Sleep(2 * time.Second)
			b.Accept(l)
		}()
		start := time.Now()
		_, err := dial(t, a, "10.0.0.2:80")
		check(t, "the second one", err, nil)
		check(t, "asks at 0, 1 and 3 seconds", time.Since(start).Round(10*time.Millisecond), 3*time.Second)
		_, err = dial(t, a, "10.0.0.2:80")
		check(t, "the third one", err, syscall.ETIMEDOUT)
	})
	wired(t, "5 MB to a slow reader", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		sent := make([]byte, 5<<20)
		rand.New(rand.NewSource(1)).Read(sent)
		go func() {
			for p := sent; len(p) > 0; {
				n, err := a.Write(client, p)
				if p = p[n:]; err == syscall.EAGAIN {
					err = a.Wait(client, Write)
				}
				if err != nil {
					t.Error(err)
					return
				}
			}
			a.Close(client)
		}()
		time.Sleep(time.Second)
		a.net.mu.Lock()
		check(t, "a writer waits after", a.open[client-firstFD].out.size, tcpSend+tcpReceive)
		a.net.mu.Unlock()
		var got []byte
		for p := make([]byte, 100000); ; {
			b.Wait(server, Read)
			n, err := b.Read(server, p)
			if n == 0 {
				check(t, "end", err, nil)
				break
			}
			got = append(got, p[:n]...)
			time.Sleep(time.Millisecond)
		}
		check(t, "all that was sent", bytes.Equal(got, sent), true)
	})
	wired(t, "datagrams", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		from := must[int](t)(a.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		to := must[int](t)(b.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		a.Connect(from, Inet("10.0.0.2:53"))
		a.Write(from, []byte("lost"))
		check(t, "nobody there", get(a, from), syscall.ECONNREFUSED)
		b.Bind(to, Inet("0.0.0.0:53"))
		a.Write(from, []byte("question"))
		b.Wait(to, Read)
		p := make([]byte, 100)
		n, _, who, err := b.Receive(to, p, 0)
		check(t, "b reads", fmt.Sprint(string(p[:n]), who.IP, err), "question10.0.0.1 <nil>")
		b.Send(to, []byte("answer"), who)
		check(t, "a reads", get(a, from), `"answer"`)
	})
}

// seconds is a fault that begins and ends so many seconds after the world.
func seconds(kind FaultKind, from, to uint64, at, until time.Duration) Fault {
	return Fault{Kind: kind, From: from, To: to, At: at * time.Second, Until: until * time.Second}
}

func TestWireFaults(t *testing.T) {
	const a, b = 1, 2 // as sets
	wired(t, "cut and healed", []Fault{seconds(Partition, a, b, 1, 10)}, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		start := time.Now()
		time.Sleep(time.Second)
		for _, text := range []string{"one ", "two ", "three"} {
			a.Write(client, []byte(text))
			time.Sleep(time.Second)
		}
		b.Write(server, []byte("the other way"))
		check(t, "client reads", get(a, client), `"the other way"`)
		check(t, "meanwhile", time.Since(start).Round(time.Second/10), 4*time.Second)
		b.Wait(server, Read)
		time.Sleep(time.Millisecond)
		check(t, "server reads", read(b, server), `"one two three"`)
		check(t, "sent again after 0.2, 0.6, 1.4, 3, 6.2 and 12.6 s", time.Since(start).Round(time.Second/10), 13600*time.Millisecond)
	})
	wired(t, "connect over a cut", []Fault{seconds(Partition, b, a, 0, 2), seconds(Partition, a, b, 10, 1000)}, func(t *testing.T, c *cluster, a, b *Kernel) {
		start := time.Now()
		connect(t, a, b)
		if d := time.Since(start); d < 2*time.Second || d > 4*time.Second {
			t.Errorf("connects after %v", d)
		}
		time.Sleep(10 * time.Second)
		start = time.Now()
		_, err := dial(t, a, "10.0.0.2:80")
		check(t, "for long", err, syscall.ETIMEDOUT)
		check(t, "after", time.Since(start), 127*time.Second)
	})
	wired(t, "slow", []Fault{{Kind: Slow, From: a, To: b, At: time.Second, Until: time.Hour, Arg: uint64(time.Second)}}, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		time.Sleep(time.Second)
		start := time.Now()
		a.Write(client, []byte("x"))
		get(b, server)
		check(t, "takes", time.Since(start).Round(10*time.Millisecond), time.Second)
		time.AfterFunc(time.Second/2, func() { listen(t, b, "0.0.0.0:81", 1) })
		_, err := dial(t, a, "10.0.0.2:81")
		check(t, "connects to who listens when the request arrives", err, nil)
	})
	wired(t, "much data", []Fault{{Kind: Slow, From: a, To: b, At: time.Minute, Until: time.Hour, Arg: uint64(time.Second)}}, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		for _, want := range []time.Duration{8 * time.Millisecond, 17 * time.Second} { // 16 parts, and the way
			start, p := time.Now(), make([]byte, 1<<20)
			a.Write(client, p)
			for left := len(p); left > 0; {
				b.Wait(server, Read)
				n, _ := b.Read(server, p)
				left -= n
			}
			check(t, "takes", time.Since(start).Truncate(want/4), want)
			time.Sleep(time.Minute)
		}
	})
	for _, timeout := range []time.Duration{5 * time.Second, 924600 * time.Millisecond} { // set, and as it is
		wired(t, "nobody answers for "+timeout.String(), []Fault{seconds(Partition, a, b, 1, 2000)}, func(t *testing.T, c *cluster, a, b *Kernel) {
			client, server := connect(t, a, b)
			if timeout < time.Minute {
				a.SetOption(client, syscall.IPPROTO_TCP, tcpUserTimeout, int(timeout.Milliseconds()))
			}
			time.Sleep(time.Second)
			start := time.Now()
			a.Write(client, []byte("lost"))
			a.Wait(client, Read)
			check(t, "client reads", read(a, client), "connection timed out")
			check(t, "after", time.Since(start).Round(time.Second/10), timeout)
			time.Sleep(time.Hour)
			b.Write(server, []byte("is anybody there?"))
			b.Wait(server, Read)
			check(t, "server reads", read(b, server), "connection reset by peer")
		})
	}
	wired(t, "connections break", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		b.Write(server, []byte("in time"))
		time.Sleep(time.Second)
		a.net.Disconnect(1 << 1)
		check(t, "client reads", read(a, client), `"in time"`)
		check(t, "and then", read(a, client), "connection reset by peer")
		b.Wait(server, Read)
		check(t, "server reads", read(b, server), "connection reset by peer")
		_, err := dial(t, a, "10.0.0.2:80")
		check(t, "connects again", err, nil)
	})
	wired(t, "datagrams are lost", []Fault{seconds(Partition, a, b, 0, 1)}, func(t *testing.T, c *cluster, a, b *Kernel) {
		from := must[int](t)(a.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		to := must[int](t)(b.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		b.Bind(to, Inet("0.0.0.0:53"))
		a.Send(from, []byte("lost"), Inet("10.0.0.2:53"))
		time.Sleep(time.Second)
		a.Send(from, []byte("sent"), Inet("10.0.0.2:53"))
		check(t, "b reads", get(b, to), `"sent"`)
	})
}

// A quarter of all packets are lost. Streams do not notice, but for the time, and datagrams come
// once, twice or never, and some before those that were sent earlier.
func TestLossyWire(t *testing.T) {
	const a, b = 1, 2 // as sets
	lossy := []Fault{{Kind: Lossy, From: a, To: b, Until: time.Hour, Arg: 64}}
	wired(t, "stream", lossy, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		start, late := time.Now(), 0
		for range 100 {
			sent := time.Now()
			a.Write(client, []byte("x"))
			check(t, "server reads", get(b, server), `"x"`)
			if time.Since(sent) >= 200*time.Millisecond {
				late++
			}
		}
		if late < 10 || late > 50 {
			t.Errorf("%d of 100 were sent again, in %v", late, time.Since(start))
		}
	})
	wired(t, "datagrams", lossy, func(t *testing.T, c *cluster, a, b *Kernel) {
		from := must[int](t)(a.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		to := must[int](t)(b.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		b.Bind(to, Inet("0.0.0.0:53"))
		for i := range 100 {
			a.Send(from, []byte{byte(i)}, Inet("10.0.0.2:53"))
		}
		time.Sleep(time.Second)
		var came [100]int
		disorder, last := 0, 0
		for range 200 {
			p := make([]byte, 1)
			if _, _, _, err := b.Receive(to, p, 0); err != nil {
				break
			}
			came[p[0]]++
			if int(p[0]) < last {
				disorder++
			}
			last = int(p[0])
		}
		var times [3]int
		for _, n := range came {
			times[n]++
		}
		if times[0] < 10 || times[1] < 30 || times[2] < 5 || disorder < 10 {
			t.Errorf("never, once and twice: %d; %d before an earlier one", times, disorder)
		}
	})
}

func TestMachineEnds(t *testing.T) {
	wired(t, "kill", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, _ := connect(t, a, b)
		b.CloseAll()
		c.off(1)
		check(t, "client reads", get(a, client), `""`)
		time.Sleep(time.Second)
		a.Write(client, []byte("x"))
		start := time.Now()
		_, err := dial(t, a, "10.0.0.2:80")
		check(t, "nobody listens", err, syscall.ECONNREFUSED)
		if d := time.Since(start); d > time.Second {
			t.Errorf("refused after %v", d)
		}
		_, err = a.Write(client, []byte("x"))
		check(t, "the second write", err, syscall.EPIPE)
		b = c.boot(1)
		time.Sleep(time.Second)
		connect(t, a, b)
	})
	wired(t, "kill while others write and connect", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, _ := connect(t, a, b)
		start := time.Now()
		time.AfterFunc(50*time.Microsecond, func() {
			b.CloseAll()
			c.off(1)
		})
		a.Write(client, []byte("x"))
		check(t, "client reads", get(a, client), `""`)
		dial(t, a, "10.0.0.2:80")
		if d := time.Since(start); d > 10*time.Millisecond {
			t.Errorf("they know after %v", d)
		}
		time.Sleep(10 * time.Millisecond)
		_, err := a.Write(client, []byte("x"))
		check(t, "and cannot write", err, syscall.EPIPE)
	})
	wired(t, "power cut", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, _ := connect(t, a, b)
		idle, _ := dial(t, a, "10.0.0.2:80")
		a.SetOption(idle, syscall.SOL_SOCKET, syscall.SO_KEEPALIVE, 1)
		a.SetOption(idle, syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE, 15)
		c.off(1)
		a.Write(client, []byte("x"))
		start := time.Now()
		go func() {
			time.Sleep(2500 * time.Millisecond)
			listen(t, c.boot(1), "0.0.0.0:80", 9)
		}()
		_, err := dial(t, a, "10.0.0.2:80")
		check(t, "connect", err, nil)
		check(t, "asks at 0, 1 and 3 seconds", time.Since(start).Round(10*time.Millisecond), 3*time.Second)
		check(t, "who has written reads", get(a, client), syscall.ECONNRESET)
		check(t, "sent again after 0.2, 0.6, 1.4 and 3 s", time.Since(start).Round(10*time.Millisecond), 3*time.Second)
		check(t, "who has not", get(a, idle), syscall.ECONNRESET)
		check(t, "asks after", time.Since(start).Round(10*time.Millisecond), 15*time.Second)
	})
}

// TestLateEnd: a machine that starts hears only then that another one has ended, which is up
// again for long.
func TestLateEnd(t *testing.T) {
	wired(t, "", []Fault{{Kind: Partition, From: 2, To: 1, At: time.Second, Until: 1100 * time.Millisecond}}, func(t *testing.T, c *cluster, _, b *Kernel) {
		time.Sleep(1050 * time.Millisecond)
		b.CloseAll()
		c.off(1)
		time.Sleep(60 * time.Millisecond)
		b = c.boot(1)
		time.Sleep(60 * time.Millisecond)
		c.off(0)
		a := c.boot(0)
		time.Sleep(time.Second)
		connect(t, a, b)
	})
}

// TestWireIsTransparent makes random calls on two machines, within one process
// and in two, and compares what they return.
func TestWireIsTransparent(t *testing.T) {
	for seed := int64(0); seed < 100; seed++ {
		var one, two []string
		synctest.Test(t, func(t *testing.T) {
			n := NewNetwork(1)
			n.Latency = 200 * time.Microsecond
			one = play(seed, n.Machine("a", netip.MustParseAddr("10.0.0.1")), n.Machine("b", netip.MustParseAddr("10.0.0.2")))
		})
		synctest.Test(t, func(t *testing.T) {
			c := newCluster(time.Duration(seed%3-1) * 300 * time.Microsecond)
			two = play(seed, c.boot(0), c.boot(1))
		})
		for i := range one {
			if one[i] != two[i] {
				for _, line := range one[max(0, i-30):i] {
					t.Log(line)
				}
				t.Fatalf("seed %d, call %d: in one process %s, in two %s", seed, i, one[i], two[i])
			}
		}
	}
}

// play makes random calls, a few milliseconds after each other, and returns what they did.
func play(seed int64, machines ...*Kernel) (log []string) {
	p := &player{Rand: rand.New(rand.NewSource(seed)), machines: machines}
	const pause = 5008 * time.Microsecond // no multiple is near a second, when connects are asked again
	for len(log) < 400 {
		m := p.Intn(2)
		if len(log) == 300 { // the program of b ends
			machines[1].CloseAll()
			time.Sleep(pause)
		}
		if len(log) >= 300 {
			m = 0
		}
		log = append(log, fmt.Sprint(machines[m].name, ": ", p.call(m)))
		if time.Sleep(pause); p.Intn(100) == 0 {
			time.Sleep(time.Duration(p.Intn(200)) * time.Second) // connects are asked again, or given up
		}
	}
	return log
}

// A player knows the sockets of two machines.
type player struct {
	*rand.Rand
	machines                      []*Kernel
	listeners, streams, datagrams [2][]int
}

// any is one of several descriptors.
func (p *player) any(fds []int) int {
	if len(fds) == 0 {
		return -1
	}
	return fds[p.Intn(len(fds))]
}

// call makes a call on machine m.
func (p *player) call(m int) string {
	k, b := p.machines[m], make([]byte, p.Intn(50000))
	at := Addr{IP: k.ip, Port: uint16(80 + p.Intn(2))}
	to := Addr{IP: p.machines[p.Intn(2)].ip, Port: uint16(80 + p.Intn(2))}
	fd, datagrams := p.any(p.streams[m]), p.any(p.datagrams[m])
	switch p.Intn(20) {
	case 0:
		l, _ := k.Socket(syscall.AF_INET, syscall.SOCK_STREAM)
		if err := k.Bind(l, at); err != nil {
			return fmt.Sprint("bind ", err, ", close ", k.Close(l))
		}
		p.listeners[m] = append(p.listeners[m], l)
		return fmt.Sprint("listen ", k.Listen(l, p.Intn(3)))
	case 1, 2, 3:
		s, _ := k.Socket(syscall.AF_INET, syscall.SOCK_STREAM)
		p.streams[m] = append(p.streams[m], s)
		return fmt.Sprint("connect ", s, " ", k.Connect(s, to))
	case 4, 5, 6, 7:
		s, from, err := k.Accept(p.any(p.listeners[m]))
		if err == nil {
			p.streams[m] = append(p.streams[m], s)
		}
		return fmt.Sprint("accept ", s, " ", from, " ", err)
	case 8, 9, 10:
		n, err := k.Write(fd, b)
		return fmt.Sprint("write ", fd, " ", n, " ", err)
	case 11, 12, 13:
		n, err := k.Read(fd, b)
		return fmt.Sprint("read ", fd, " ", n, " ", err)
	case 14:
		return fmt.Sprint("shutdown ", fd, " ", k.Shutdown(fd, p.Intn(3)))
	case 15:
		if p.Intn(3) == 0 {
			k.SetOption(fd, syscall.SOL_SOCKET, syscall.SO_LINGER, 0)
		}
		return fmt.Sprint("close ", fd, " ", k.Close(fd))
	case 16:
		if p.Intn(4) == 0 {
			fd = p.any(p.listeners[m])
		}
		return fmt.Sprint("close ", fd, " ", k.Close(fd))
	case 17:
		s, _ := k.Socket(syscall.AF_INET, syscall.SOCK_DGRAM)
		p.datagrams[m] = append(p.datagrams[m], s)
		return fmt.Sprint("bind ", k.Bind(s, at), ", connect ", k.Connect(s, to))
	case 18:
		n, _, from, err := k.Receive(datagrams, b, 0)
		_, failed := k.Send(datagrams, b, to)
		return fmt.Sprint("receive ", n, " ", from, " ", err, ", send ", failed)
	}
	local, peer, err := k.Names(fd)
	broken, _ := k.Option(fd, syscall.SOL_SOCKET, syscall.SO_ERROR)
	return fmt.Sprint("names ", fd, " ", local, " ", peer, " ", err, " ", broken)
}
