//go:build linux

package kernel

import (
	"fmt"
	"math/rand"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// TestNetworkIsCausal makes random calls under random faults twice: with all faults known from
// the start, and with each appended when it begins and given its end when it ends.
func TestNetworkIsCausal(t *testing.T) {
	for seed := range int64(30) {
		r := rand.New(rand.NewSource(seed))
		var faults []Fault
		for at := time.Duration(0); at < 5*time.Minute; {
			at += time.Duration(r.Int63n(int64(at/2 + time.Second/4)))
			from := uint64(1 + r.Intn(2))
			f := Fault{Kind: []FaultKind{Partition, Partition, Slow, Lossy}[r.Intn(4)], From: from, To: 3 - from, At: at, Arg: 100}
			if f.Until = at + 1 + time.Duration(r.Int63n(int64(at))); f.Kind == Slow {
				f.Arg = uint64(r.Int63n(int64(time.Second)))
			}
			faults = append(faults, f)
		}
		var known, revealed []string
		synctest.Test(t, func(t *testing.T) {
			c := newCluster(time.Hour, faults...)
			known = exchange(t, c.boot(0), c.boot(1))
		})
		synctest.Test(t, func(t *testing.T) {
			c := newCluster(time.Hour)
			a, b := c.boot(0), c.boot(1)
			reveal(a.net, faults)
			reveal(b.net, faults)
			revealed = exchange(t, a, b)
		})
		if !slices.Equal(known, revealed) {
			t.Fatalf("seed %d: with faults known from the start:\n%s\nrevealed in time:\n%s", seed, known, revealed)
		}
	}
}

// reveal tells a network of each fault only when it begins, and of its end only when it ends.
func reveal(n *Network, faults []Fault) {
	at := func(d time.Duration, f func()) {
		time.AfterFunc(d-1, func() { // instants count from 1
			n.mu.Lock()
			defer n.mu.Unlock()
			f()
		})
	}
	for i, f := range faults {
		until := f.Until
		f.Until = 1 << 62
		at(f.At, func() { n.Faults = append(n.Faults, f) })
		at(until, func() { n.Faults[i].Until = until })
	}
}

// exchange sends ever more data from a to b, ends the program of a, and returns when what arrived.
func exchange(t *testing.T, a, b *Kernel) (log []string) {
	start := time.Now()
	l := listen(t, b, "0.0.0.0:80", 1)
	client, err := dial(t, a, "10.0.0.2:80")
	if err != nil {
		return []string{err.Error()}
	}
	b.Wait(l, Read)
	server, _, _ := b.Accept(l)
	done := make(chan struct{})
	go func() {
		defer close(done)
		for i := range 20 {
			time.Sleep(time.Duration(i*i) * 10 * time.Millisecond)
			a.Write(client, make([]byte, 1<<i))
		}
		a.CloseAll()
	}()
	for p, n := make([]byte, 1<<20), 1; n > 0; {
		b.Wait(server, Read)
		n, err = b.Read(server, p)
		log = append(log, fmt.Sprintln(time.Since(start), n, err))
	}
	<-done
	return log
}

// took checks how long ago something began, to a tenth of a second.
func took(t *testing.T, start time.Time, want time.Duration) {
	t.Helper()
	check(t, "took", time.Since(start).Round(time.Second/10), want)
}

func TestRetransmission(t *testing.T) {
	const a, b = 1, 2 // as sets
	cut := []Fault{seconds(Partition, a, b, 1, 3)}
	wired(t, "outlives a program", cut, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		time.Sleep(time.Second)
		start := time.Now()
		a.Write(client, []byte("last words"))
		time.Sleep(time.Second)
		a.CloseAll()
		c.off(0)
		check(t, "server reads", get(b, server), `"last words"`)
		took(t, start, 3*time.Second)
		check(t, "and then", get(b, server), `""`)
	})
	wired(t, "ends with the power", cut, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		time.Sleep(time.Second)
		a.Write(client, []byte("lost"))
		a.PowerCut(0)
		c.off(0)
		time.Sleep(time.Minute)
		check(t, "server reads", read(b, server), syscall.EAGAIN)
	})
	wired(t, "to a machine without power", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, _ := connect(t, a, b)
		a.SetOption(client, syscall.IPPROTO_TCP, tcpUserTimeout, 5000)
		b.PowerCut(0)
		c.off(1)
		time.Sleep(time.Second)
		start := time.Now()
		a.Write(client, []byte("x"))
		check(t, "client reads", get(a, client), syscall.ETIMEDOUT)
		took(t, start, 5*time.Second)
	})
	wired(t, "of a probe for room", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		client, _ := connect(t, a, b)
		a.Write(client, make([]byte, 10<<20))
		time.Sleep(time.Second)
		b.PowerCut(0)
		c.off(1)
		time.Sleep(time.Second)
		c.boot(1)
		a.Wait(client, Write)
		_, err := a.Write(client, []byte("x"))
		check(t, "client writes", err, syscall.ECONNRESET)
	})
}

func TestKeepAlive(t *testing.T) {
	const a, b = 1, 2 // as sets
	watched := func(t *testing.T, a, b *Kernel) (client int) {
		client, _ = connect(t, a, b)
		for o, v := range map[option]int{keepAlive: 1, keepIdle: 10, keepInterval: 2, keepCount: 3} {
			a.SetOption(client, o.level, o.name, v)
		}
		return client
	}
	for name, f := range map[string]Fault{"probes are lost": seconds(Partition, a, b, 15, 99), "answers are lost": seconds(Partition, b, a, 15, 99)} {
		wired(t, name, []Fault{f}, func(t *testing.T, c *cluster, a, b *Kernel) {
			start := time.Now()
			check(t, "client reads", get(a, watched(t, a, b)), syscall.ETIMEDOUT)
			took(t, start, (10+10+3*2)*time.Second)
		})
	}
	wired(t, "the third probe is answered", []Fault{seconds(Partition, a, b, 5, 13)}, func(t *testing.T, c *cluster, a, b *Kernel) {
		client := watched(t, a, b)
		time.Sleep(time.Minute)
		check(t, "client reads", read(a, client), syscall.EAGAIN)
	})
	wired(t, "power cut", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		start, client := time.Now(), watched(t, a, b)
		b.PowerCut(0)
		c.off(1)
		check(t, "client reads", get(a, client), syscall.ETIMEDOUT)
		took(t, start, (10+3*2)*time.Second)
	})
}

// A SYN with the addresses and ports of an open connection ends that one.
func TestSameAddresses(t *testing.T) {
	wired(t, "", nil, func(t *testing.T, c *cluster, a, b *Kernel) {
		_, server := connect(t, a, b)
		_, from, _ := b.Names(server)
		a.PowerCut(0)
		c.off(0)
		time.Sleep(time.Second)
		a = c.boot(0)
		fd := must[int](t)(a.Socket(syscall.AF_INET, syscall.SOCK_STREAM))
		check(t, "bind", a.Bind(fd, from), nil)
		a.Connect(fd, Inet("10.0.0.2:80"))
		check(t, "the old one reads", get(b, server), syscall.ECONNRESET)
		a.Wait(fd, Write)
		check(t, "the new one", must[int](t)(a.Option(fd, syscall.SOL_SOCKET, syscall.SO_ERROR)), 0)
	})
}
