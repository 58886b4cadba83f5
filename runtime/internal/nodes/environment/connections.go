//go:build go1.27

package environment

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
)

// This file connects package sockets to the world.

// Host returns the sockets of the process. The method names the caller in an error.
func (p *Process) Host(method string) *sockets.Host {
	p.allowBlocking(method)
	if p.machine.w.current.spec.Twins > 0 {
		p.Refuse("%s does not work with twins, which would share an address (write c.Lies &^= nodes.Twins)", method)
		p.tryHalt()
	}
	return p.ensureHost()
}

// ensureHost returns the sockets of the process. A packet may arrive before the node has opened any.
func (p *Process) ensureHost() *sockets.Host {
	if p.host == nil {
		w := p.machine.w
		const splittingRuns = 4 // one in so many
		p.host = &sockets.Host{
			Node:         p.ID(),
			Machine:      kernel{p},
			Nodes:        len(w.Processes.machines),
			Starts:       int(p.machine.crashes),
			Window:       w.current.spec.Window,
			Splits:       hashing.Mix(w.current.seed)%splittingRuns == 1,
			FirstPause:   4 * w.current.latency(),
			LongestPause: w.current.spec.Timeout,
		}
	}
	return p.host
}

// Attends is [sockets.Host.Attends], also for a process without sockets.
func (p *Process) Attends(peer int) (read int, ok bool) {
	if p.host == nil {
		return 0, false
	}
	return p.host.Attends(peer)
}

// allowBlocking lets messages reach the process while Start blocks. Without goroutines nothing can block, so it then
// ends the run with a mistake of the harness.
func (p *Process) allowBlocking(method string) {
	w := p.machine.w
	if w.Scheduler == nil {
		p.Refuse("%s needs goroutines (write c.Goroutines = true)", method)
		p.tryHalt()
	}
	p.hasSockets = true
}

// A kernel is a [sockets.Machine].
type kernel struct{ *Process }

func (k kernel) MayAct() bool { return k.mayAct() }

func (k kernel) Transmit(to int, p *sockets.Packet) {
	if k.survives(course.Send, p) {
		k.machine.w.Learned.HasConns = k.machine.w.Learned.HasConns || p.IsSegment() && to != k.ID()
		k.machine.w.transport.send(k.ID(), to, p)
	}
}

func (k kernel) Schedule(d time.Duration, f func()) {
	k.machine.timers.Add(clock.Timer{Due: k.machine.after(d), Call: f})
}

func (k kernel) NoteRead(from int) { k.machine.hearFrom(from) }

// endSockets tells the peers of a process that crashes.
func (p *Process) endSockets(c course.Crash) {
	p.machine.staysUp = c.Loses == course.LosesNothing
	if p.host == nil {
		return
	}
	w := p.machine.w
	p.host.End(p.machine.staysUp, func(to int, packet *sockets.Packet) { w.transport.send(p.ID(), to, packet) })
	for id := range (w.current.all() &^ course.Only(p.ID())).Each {
		if h := w.Processes.hostOf(id); h != nil {
			h.NoticeEnd(p.host)
		}
	}
}

// refuseFirst hands the first packet of a link to a machine that is up without sockets, and reports whether it has. Its
// process has been killed, or has opened none yet.
func (tr *transport) refuseFirst(from, to int) bool {
	m := &tr.processes.machines[to]
	first := tr.network.Links.First(from, to)
	if e, ok := first.(*envelope); ok {
		first = e.message
	}
	packet, isPacket := first.(*sockets.Packet)
	isUp := m.runs() || m.process == nil && m.staysUp
	if !isPacket || !isUp || from == to || packet.AwaitsConnect(m.process != nil) {
		return false
	}
	tr.takeArriving(from, to)
	if answer := packet.Refuse(); answer != nil {
		tr.send(to, from, answer)
	}
	return true
}

// resetStreams breaks both ends of the streams on the links of a step, and reports whether there were any.
func (tr *transport) resetStreams(s course.Step) (acted bool) {
	for from := range s.Nodes.Each {
		for to := range (s.To &^ course.Only(from)).Each {
			for _, ends := range [...][2]int{{from, to}, {to, from}} {
				if h := tr.processes.hostOf(ends[0]); h != nil && h.Reset(ends[1]) {
					tr.processes.machines[ends[0]].traceName("loses its connections to ", course.Name(ends[1]))
					tr.noteBroken(ends[1], ends[0])
					acted = true
				}
			}
		}
	}
	tr.processes.fire(s.Nodes | s.To)
	return acted
}
