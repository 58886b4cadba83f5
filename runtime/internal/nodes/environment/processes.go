//go:build go1.27

package environment

import (
	"cmp"
	"math/bits"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Processes has the machines of a run, and does what concerns several of them.
type Processes struct {
	machines    []machine
	wereDelayed course.Set // the nodes that may be in the middle of work; see isMidWork
	crashed     course.Set // the nodes for which a crash has been planned

	idle    []*coroutine // that have no task
	upNodes []any        // a buffer that honestNodes reuses

	clocks    *clock.Clocks
	current   *current
	learned   *Learned
	messages  *messages
	recovery  *recovery
	scheduler *goroutines.Scheduler
	tally     *Tally
	turn      *turn
	verdict   *Verdict
}

func (ps *Processes) reset(w *World) {
	ps.wereDelayed, ps.crashed = 0, 0
	ps.machines = ps.machines[:ps.current.spec.Nodes]
	for id := range ps.machines {
		ps.machines[id].reset(w, id)
	}
}

// Callees returns the nodes on which a step can call an operation now. The recovery ignores the limit of calls.
func (ps *Processes) Callees(op int) course.Set {
	o := &ps.current.spec.Ops[op]
	if o.Most > 0 && ps.tally.Ops[op].Called >= o.Most && !ps.recovery.begun {
		return 0
	}
	return cmp.Or(o.On, ps.current.all())
}

// Crashed returns the nodes that have crashed in this run. Some harnesses tolerate no crash of a further one.
func (ps *Processes) Crashed() course.Set { return ps.crashed }

// noteTimer notes how long a node is ready to wait.
func (ps *Processes) noteTimer(d time.Duration) {
	if d > 0 && d <= scenario.MaxDuration { // a longer timer stands for "never"
		longest := &ps.learned.Timers[bits.Len64(uint64(d))]
		*longest = max(*longest, d)
		ps.tally.LongestTimer = max(ps.tally.LongestTimer, d)
	}
}

func (ps *Processes) noteScheduledTimers() {
	if ps.scheduler != nil {
		for d := range ps.scheduler.Timers {
			ps.noteTimer(d)
		}
	}
}

// untilTimer returns how long it is until any of the nodes has something to do.
func (ps *Processes) untilTimer(nodes course.Set) time.Duration {
	until := clock.Never
	for id := range nodes.Each {
		until = min(until, ps.machines[id].untilTimer())
	}
	return until
}

func (ps *Processes) fire(nodes course.Set) {
	for id := range nodes.Each {
		m := &ps.machines[id]
		mayBeDue := m.timers.Next() <= m.now() || ps.scheduler != nil || len(m.delays)+len(m.backlog) > 0
		if mayBeDue { // this cheap test saves most calls
			m.fire()
		}
	}
}

// hostOf returns the sockets of a node, or nil.
func (ps *Processes) hostOf(id int) *sockets.Host {
	if p := ps.machines[id].process; p != nil {
		return p.host
	}
	return nil
}

// LastKind returns the kind of the latest message that a node's process has sent, or "".
func (ps *Processes) LastKind(node int) string {
	m := &ps.machines[node]
	if m.lastSent != nil {
		m.lastKind = ps.messages.kinds.of(m.lastSent)
		m.lastSent = nil
	}
	return m.lastKind
}

// isMidWork reports whether some node may be inconsistent: it is delayed, or has yet to fire the timers that became due
// meanwhile.
func (ps *Processes) isMidWork() bool {
	for id := range ps.wereDelayed.Each {
		m := &ps.machines[id]
		hasLateTimer := m.runs() && m.timers.Next() <= m.now()
		if len(m.delays) > 0 || hasLateTimer {
			return true
		}
		ps.wereDelayed &^= course.Only(id)
	}
	return false
}

// Exposed returns the nodes that serve with records which a killed process has left unsynced.
func (ps *Processes) Exposed() (nodes course.Set) {
	for id := range ps.machines {
		if m := &ps.machines[id]; m.serves() && m.disk.IsExposed() {
			nodes |= course.Only(id)
		}
	}
	return nodes
}

// onNodes calls act for the machine of each node, and reports whether any call has returned true.
func (ps *Processes) onNodes(nodes course.Set, act func(*machine) bool) (acted bool) {
	for id := range nodes.Each {
		if !ps.verdict.over && act(&ps.machines[id]) {
			acted = true
		}
	}
	return acted
}

// noteLasted notes the end of a fault that began at a time on the network's clock.
func (ps *Processes) noteLasted(since time.Duration) {
	ps.tally.LongestFault = max(ps.tally.LongestFault, ps.clocks.Now()-since)
}

// spend moves all clocks while a node works.
func (ps *Processes) spend(d time.Duration) {
	if d == 0 {
		return
	}
	ps.clocks.Spend(d)
	ps.turn.running.machine.lendClock()
}

// slowWork returns how long a sync or a restart holds up its goroutine, or 0. Work is quick while the nodes first start,
// so that they are there for the first step, and in the recovery, so that its checks find no node in the middle of work.
func (ps *Processes) slowWork() time.Duration {
	if !ps.current.pace.IsSlow() || !ps.current.started || ps.recovery.begun {
		return 0
	}
	return ps.clocks.Draw(ps.current.pace.Work)
}

// sleep is time.Sleep for a node without goroutines. It reports false if the node cannot be delayed.
func (ps *Processes) sleep(d time.Duration) bool {
	p := ps.turn.running
	if p == nil || !p.mayDelay() {
		return false
	}
	if d > 0 {
		p.catchUp()
		ps.noteTimer(d)
		p.wait(delay{due: p.machine.after(d), isSleep: true})
	}
	return true
}

func (ps *Processes) leaveCoroutines() {
	draw.NodeSleeps = nil
	ps.stopCoroutines()
}

// honestNodes returns the nodes that are up and not faulty. The result is valid until the next call.
func (ps *Processes) honestNodes() []any {
	ps.upNodes = ps.upNodes[:0]
	for i := range ps.machines {
		if m := &ps.machines[i]; m.node != nil && !m.isFaulty {
			ps.upNodes = append(ps.upNodes, m.node)
		}
	}
	return ps.upNodes
}
