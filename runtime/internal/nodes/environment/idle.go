//go:build go1.27

package environment

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file has the last checks of a recovery: the nodes go quiet, and then they stop.

// A Quiet says how much an idle node may send. The zero value demands nothing.
type Quiet struct {
	Most   int
	Period time.Duration
}

// A traffic has what each node has sent in a period, by the names of the messages.
type traffic struct {
	sent  [course.MaxNodes]int
	names [course.MaxNodes]map[string]int // nil except in the last periods, because names are costly
}

func (w *World) countSend(from int, message any) {
	if p, ok := message.(*sockets.Packet); ok && !p.HasData() {
		return
	}
	c := w.recovery.traffic
	c.sent[from]++
	if c.names[from] != nil {
		c.names[from][w.nameOf(message)]++
	}
}

// awaitQuiet waits for a period in which no node sends too much, and reports whether there was one.
func (w *World) awaitQuiet() bool {
	q := w.spec.Quiet
	if q.Period == 0 || w.hasPassed(checkQuiet, 0) {
		return true
	}
	defer func() { w.recovery.traffic = nil }()
	for waited := q.Period; !w.over; waited += q.Period {
		c := new(traffic)
		for id := range w.machines {
			if waited >= w.spec.Recovery {
				c.names[id] = map[string]int{}
			}
		}
		w.recovery.traffic = c
		w.Tally.chronicler.noteOnly(checkQuiet)
		w.waitLong(q.Period)
		busiest := 0
		for id, sent := range c.sent {
			if sent > c.sent[busiest] {
				busiest = id
			}
		}
		if c.sent[busiest] <= q.Most || w.Tally.Waived != "" {
			w.Tally.Settled = w.Tally.Settled || w.Tally.Messages > 0
			return !w.over
		}
		s := stall{check: checkQuiet, why: func() string {
			return fmt.Sprintf("%s still sends %d messages in %v, most of them %s, where c.Quiet allows %d",
				course.Name(busiest), c.sent[busiest], q.Period, commonest(c.names[busiest]), q.Most)
		}}
		if w.giveUpIfDue(int(waited*pollsPerTimeout/w.spec.Timeout), s) {
			break
		}
		if w.hasPassed(checkQuiet, 0) {
			return true
		}
	}
	return false
}

// waitLong is wait for a time that might otherwise look like a hang.
func (w *World) waitLong(d time.Duration) {
	for piece := course.Patience * w.spec.Timeout; d > 0 && !w.over; d -= piece {
		w.wait(min(d, piece))
		probe.Step()
	}
}

// stopNodes stops one node after the other, each while the later ones still run. It calls the function of c.Stops, ends
// the node's test, and waits for both. With c.Stops it also waits until the node's goroutines have ended.
func (w *World) stopNodes() {
	stop := w.spec.Stop
	w.Tally.chronicler.noteStopping()
	w.started = w.started && stop != nil // other harnesses do not expect c.Always to miss a node
	for id := range w.machines {
		m := &w.machines[id]
		if w.over || m.node == nil || m.isFaulty || stop == nil && !m.process.test.needsEnd() {
			continue
		}
		w.Tally.Waived = cmp.Or(w.Tally.Waived, stopping) // its peers may give up
		node := m.node
		p := m.process
		m.node = nil // so that it gets no more requests, and no check sees it
		p.isStopped = true
		m.timers = slices.DeleteFunc(m.timers, func(t timer) bool { return t.id != 0 }) // those of the kernel stay
		m.trace("is stopped")
		hasReturned := false
		m.run(task{kind: firing, timer: func() {
			if stop != nil {
				stop(node)
			}
			p.endTest()
			hasReturned = true
		}})
		s := stall{check: checkTest, part: id, why: func() string { return "a cleanup of " + course.Name(id) + " has not returned" }}
		isBusy := func() bool { return !hasReturned }
		if stop != nil {
			s = stall{check: checkStopped, part: id, hasStopped: func() bool { return hasReturned }}
			isBusy = func() bool { return w.Scheduler.Goroutines(id) > 0 }
		}
		for poll := 0; !w.over && !p.ended && isBusy() && !w.hasPassed(s.check, id); poll++ {
			if w.giveUpIfDue(poll, s) {
				return
			}
			w.wait(w.spec.Timeout / pollsPerTimeout)
		}
		w.Tally.Settled = w.Tally.Settled || stop != nil
	}
	w.Tally.chronicler.noteOnly(checkStopped)
	if w.Tally.Waived == stopping {
		w.Tally.Waived = ""
	}
}

const stopping = "the nodes were stopping"

// explainLeak says where the goroutines of a stopped node are. The state is the function in which one has waited longest.
func (w *World) explainLeak(m *machine) (state, text string) {
	e, now := w.Scheduler.Examine(m.id, m.clock)
	text = course.Name(m.id) + " has been stopped, but goroutines are left"
	if blocked := e.Blocked(now); len(blocked) > 0 {
		state = "in " + blocked[0].Calls[0].Short()
		text += ": one waits " + blocked[0].Where() + " for " + blocked[0].Awaited
	}
	return state, text
}
