//go:build go1.27

package environment

import (
	"bytes"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Trail is what the run of an experiment records: its points, and what the nodes have done at all.
type Trail struct {
	on      bool                 // the calls of nodes are counted
	numbers [course.MaxNodes]int // of the latest point of each node
	points  []wire.Point
	stacks  [][]wire.Frame
	ofName  []bool                      // for each of the stacks, whether its system call changes a directory entry
	byCalls map[[stackDepth]uintptr]int // 1 + an index into stacks

	preempted []string // the functions that have a point for that

	deeds    []wire.Deed
	byDeed   map[deedKey]int // an index into deeds; nil if the experiment wants none
	counters []byte          // as the previous event has left them
	waiters  []wire.Waiter

	sync extraSync

	crashIsDue       bool // the crash of the experiment follows the current task
	endsWithRequests bool // the recovery has given up while it still made requests
}

type deedKey struct {
	edge int
	name string
}

const (
	stackDepth = 24
	mostPoints = 1 << 14
)

func (t *Trail) reset(x *wire.Experiment) {
	*t = Trail{on: x.Trail || x.Point != 0 || x.SyncAfter != 0, sync: extraSync{after: x.SyncAfter}}
	if x.Trail {
		t.byCalls = map[[stackDepth]uintptr]int{}
	}
	if x.Sites {
		t.byDeed = map[deedKey]int{}
		t.counters = bytes.Clone(probe.Counters())
	}
}

// callers returns the stack of the calling goroutine, as a point has it.
func (t *Trail) callers() int {
	var stack [stackDepth]uintptr
	n := runtime.Callers(0, stack[:])
	if t.byCalls[stack] == 0 {
		t.stacks = append(t.stacks, wireFrames(callsOf(stack[:n])))
		t.ofName = append(t.ofName, slices.ContainsFunc(framesOf(stack[:n]), changesName))
		t.byCalls[stack] = len(t.stacks)
	}
	return t.byCalls[stack]
}

func wireFrames(calls []crash.Frame) []wire.Frame {
	return ordered.Map(calls, func(f crash.Frame) wire.Frame { return wire.Frame{Func: f.Func, Pos: f.Pos} })
}

// addPoint records a point of a node, if the experiment asks for that.
func (w *World) addPoint(node int, point wire.Point) {
	if w.Experiment.Trail && len(w.Trail.points) < mostPoints {
		point.At = w.Waited()
		point.Machine = course.Name(node)
		w.Trail.points = append(w.Trail.points, point)
	}
}

// passPoint is called before a send, a write or a sync, whose object is a message or a *File.
func (p *Process) passPoint(call course.Call, object any) {
	w := p.machine.w
	if !p.isWorking() {
		return
	}
	if call == course.Write {
		w.Trail.sync.beforeWrite(p)
	}
	w.Trail.numbers[p.ID()]++
	point := wire.Point{Kind: call.String(), Number: w.Trail.numbers[p.ID()]}
	if w.Experiment.Trail {
		point.Stack = w.Trail.callers()
		w.history.taken.stack = point.Stack
		if f, isFile := object.(*File); isFile {
			point.Name = f.name
			point.OfName = w.Trail.ofName[point.Stack-1]
		} else {
			point.Name = w.nameOf(object)
		}
		w.addPoint(p.ID(), point)
	}
	if point.Number != w.Experiment.Point || course.Name(p.ID()) != w.Experiment.Machine {
		return
	}
	w.Trail.crashIsDue = w.Experiment.AfterWork
	if !w.Trail.crashIsDue {
		p.machine.crashAtPoint()
	}
}

// namingCalls are the system calls that change a directory entry, without endings such as "at".
var namingCalls = []string{"rename", "link", "symlink", "unlink", "mkdir", "rmdir"}

// changesName reports whether a frame is such a call of package syscall or unix. Only the stack shows that, because
// the hooks of a disk have a fixed layout, in which such a call is a write.
func changesName(f crash.Frame) bool {
	name, isSystemCall := strings.CutPrefix(f.Func, "syscall.")
	if !isSystemCall {
		_, name, isSystemCall = strings.Cut(f.Func, "/unix.")
	}
	name = strings.ToLower(name)
	return isSystemCall && slices.ContainsFunc(namingCalls, func(call string) bool { return strings.HasPrefix(name, call) })
}

// noteActed records that the action at an index of the course acts on a machine. If the caller is a goroutine of the
// node, the point has its stack.
func (m *machine) noteActed(event int) {
	if w := m.w; w.Experiment.Trail {
		point := wire.Point{Kind: wire.PointActed, Step: w.stepOf(event)}
		if w.running != nil {
			point.Stack = w.Trail.callers()
		}
		w.addPoint(m.id, point)
	}
}

// noteDisturbed records that the action at an index of the course meets the message that was just sent or taken.
func (w *World) noteDisturbed(event int, verb course.Verb, from, to int, message any) {
	if w.Experiment.Trail {
		w.addPoint(from, wire.Point{
			Kind: verb.Word(), Step: w.stepOf(event), To: course.Name(to), Name: w.nameOf(message), Data: w.describe(message),
			Stack: w.history.taken.stack,
		})
	}
}

// notePreempted records the first preemption in each function.
func (w *World) notePreempted(node int, at *Place) {
	if w.Experiment.Trail && !slices.Contains(w.Trail.preempted, at.function) {
		w.Trail.preempted = append(w.Trail.preempted, at.function)
		w.addPoint(node, wire.Point{Kind: wire.PointPreempted, Name: at.function})
	}
}

// noteDeed records that a node does something now.
func (w *World) noteDeed(node int, d wire.Deed) {
	t := &w.Trail
	now := wire.Instant{Task: w.Tally.Tasks, At: w.Waited(), Machine: course.Name(node)}
	key := deedKey{d.Edge, d.Name}
	i, isKnown := t.byDeed[key]
	if !isKnown {
		i = len(t.deeds)
		t.byDeed[key] = i
		d.First = now
		t.deeds = append(t.deeds, d)
	}
	t.deeds[i].Last = now
	t.deeds[i].Times++
}

// noteEdges records the edges that a node has taken in its latest task.
func (w *World) noteEdges(node int) {
	const chunk = 64 // most tasks leave most counters alone
	before := w.Trail.counters
	for start := 0; start < len(before); start += chunk {
		now := probe.Counters()[start:min(start+chunk, len(before))]
		if bytes.Equal(now, before[start:start+len(now)]) {
			continue
		}
		for i, count := range now {
			if before[start+i] != count {
				before[start+i] = count
				w.noteDeed(node, wire.Deed{Kind: wire.DeedEdge, Edge: start + i})
			}
		}
	}
}

func (w *World) noteArrival(node int, message any) {
	if w.recovery.arrivedAt != nil {
		w.recovery.arrivedAt[w.kinds.of(message)] = w.network.clock
	}
	if w.Experiment.Sites {
		w.noteDeed(node, wire.Deed{Kind: wire.DeedArrival, Name: w.nameOf(message)})
	}
}

// noteWaitings records where goroutines wait at the end of the recovery.
func (w *World) noteWaitings() {
	if !w.Experiment.Sites || w.Scheduler == nil || w.halted {
		return
	}
	for _, x := range w.waitings() {
		d := wire.Deed{Kind: wire.DeedWait, Stack: wireFrames(x.Calls)}
		for _, f := range x.Calls {
			d.Name += f.Pos + " "
		}
		w.noteDeed(x.nodes.First(), d)
	}
}

// noteWaiters records where the goroutines of some nodes wait now. Those of a node that has stopped are leaked.
func (w *World) noteWaiters(nodes course.Set, hasStopped bool) {
	if !w.Experiment.Sites || w.Scheduler == nil || w.halted {
		return
	}
	w.Trail.waiters = nil
	for id := range nodes.Each {
		e, now := w.Scheduler.Examine(id, w.machines[id].clock)
		for _, b := range e.Blocked(now) {
			w.Trail.waiters = append(w.Trail.waiters, wire.Waiter{Stack: wireFrames(b.Calls), IsStuck: b.Longest >= w.spec.Recovery/2, IsLeaked: hasStopped})
		}
	}
}
