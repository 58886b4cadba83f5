//go:build linux

package kernel

import (
	"slices"
	"syscall"
	"time"
)

// A child is a real process that the program has started, and so has two clocks to answer to.
//
// While it or one of its descendants computes, the simulation stands still: after its start,
// after input and after a signal, until it has settled. So the program sees the same in each run
// if the child does the same. While all of them sleep the simulation goes on, but no faster than
// real time, so that a sleep of a second takes a second. What a child then does unprompted comes
// at an instant that may differ in the next run, which is reported.
//
// How often the kernel looks at a child depends on real time. So nothing that it does meanwhile
// allocates, recurses or reads the simulated clock.
type child struct {
	*family
	name    string
	pid     int // as the program knows it
	real    int
	bridges []*bridge

	unsettled bool // it was computing when the kernel last looked
	exited    bool // in reality
	ended     bool // for the program
	reaped    bool // the program has waited for it: its real number may be a stranger's now

	endsAt   instant       // the earliest that it ends
	patience time.Duration // how long it may work until it settles
	idleSim  instant       // when it last settled
	idleReal time.Duration // the same on the real clock
	interval time.Duration // until the next look
	timer    *time.Timer   // for that
}

// Simulated time.
const (
	childTakes    = 10 * time.Millisecond  // the least from start to end
	firstInterval = 100 * time.Microsecond // between looks at a child; it doubles while nothing happens
	lastInterval  = 10 * time.Millisecond
)

// Real time.
const (
	childPatience = 3 * time.Second       // a child that computes for longer runs beside the simulation
	shortPatience = 20 * time.Millisecond // from then on
	samplePeriod  = 250 * time.Microsecond
	quietSamples  = 12 // so often in a row nobody runs: a shorter sleep counts as computing
)

// begin lets a child that has just been started settle, and looks after it from then on.
func (c *child) begin(k *Kernel) {
	c.endsAt = k.net.now() + instant(childTakes)
	c.settle(k)
	c.timer = time.NewTimer(0)
	go func() {
		for more := true; more; {
			<-c.timer.C
			k.files.Lock()
			ended := c.ended
			more = c.step(k)
			ends := c.ended && !ended
			k.files.Unlock()
			if ends && k.Signal != nil {
				k.Signal(syscall.SIGCHLD)
			}
		}
	}()
}

// step passes on what the child and the program have for each other. It reports whether there may
// be more, and then sets the timer.
func (c *child) step(k *Kernel) (more bool) {
	if !c.unsettled && c.active() {
		c.watch(k)
	}
	if c.exited && !c.ended && c.endsAt <= k.net.now() {
		c.ended = true
		c.noteFailure(k)
		c.changed.Broadcast()
	}
	for _, b := range c.bridges {
		// The pipes of a process stay open until its end.
		if b.exchange(k, c.exited == c.ended) {
			c.unsettled = true
		}
		more = more || b.fd >= 0
	}
	c.interval = min(2*c.interval, lastInterval)
	if c.unsettled {
		c.settle(k)
	}
	if c.exited && !c.ended {
		c.interval = max(0, time.Duration(c.endsAt-k.net.now()))
		if c.pending() {
			c.interval = min(c.interval, firstInterval)
		}
	}
	if more = more || !c.ended; more {
		c.timer.Reset(c.interval)
	}
	return more
}

// active reports whether a real process may still do something: the child, or one that has its pipes.
func (c *child) active() bool {
	return !c.exited || slices.ContainsFunc(c.bridges, func(b *bridge) bool { return b.real >= 0 })
}

// pending reports whether output waits for the program.
func (c *child) pending() bool {
	return slices.ContainsFunc(c.bridges, func(b *bridge) bool { return !b.input && len(b.data) > 0 })
}

// watch lets real time catch up with the simulation, and looks whether the child has woken up.
func (c *child) watch(k *Kernel) {
	now := k.net.now()
	ahead := time.Duration(now-c.idleSim) - (c.procfs.now() - c.idleReal)
	c.procfs.pause(ahead)
	exits := !c.exited && c.hasExited()
	if moved, _ := c.pump(); !moved && !exits {
		return
	}
	c.leak(k)
	c.unsettled = true
	if exits { // where the simulation is slower than real time, a sleep must not seem shorter
		c.endsAt = now + instant(childTakes+max(0, -ahead).Truncate(lastInterval))
	}
}

func (c *child) leak(k *Kernel) { k.net.leak("runs " + c.name + " in real time") }

// settle waits in real time until the child has exited or sleeps, or its output fills a buffer.
func (c *child) settle(k *Kernel) {
	p := &c.procfs
	began := p.now()
	c.unsettled, c.idleReal, p.runner = false, began, runner{}
	for quiet, worked := 0, time.Duration(0); quiet < quietSamples; quiet++ {
		exited := c.exited || c.hasExited()
		moved, filled := c.pump()
		if filled {
			c.unsettled = true // whether it has exited by now is a matter of chance
			break
		}
		if exited {
			c.exited = true
			break
		}
		// The clock is read first: if this thread loses its core after the look, the child's sleep must not seem shorter.
		if now, earlier := p.now(), p.runner; p.busy(c.real) || moved {
			worked += p.runner.worked(earlier, now-c.idleReal)
			quiet, c.idleReal = 0, now
		}
		if worked > c.patience {
			c.leak(k)
			c.patience = shortPatience
			break
		}
		if !moved {
			p.pause(samplePeriod + min((c.idleReal-began)/64, 4*samplePeriod))
		}
	}
	c.idleSim, c.interval = k.net.now(), firstInterval
	c.changed.Broadcast() // it may have stopped
}

// pump moves data through the real pipes. It reports whether any has moved, and whether a buffer
// has become full.
func (c *child) pump() (moved, filled bool) {
	for _, b := range c.bridges {
		if b.pump() {
			moved, filled = true, filled || b.full()
		}
	}
	return moved, filled
}

// hasExited reports whether the real process has. The program can still wait for it.
func (c *child) hasExited() bool {
	code, err := c.procfs.peek(c.real, syscall.WEXITED)
	return err != nil || cldExited <= code && code <= cldDumped
}
