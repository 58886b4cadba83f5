//go:build go1.27

package environment

import (
	"bytes"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/disk"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Trail is what the run of an experiment records: its points, and what the nodes have done at all.
type Trail struct {
	tracks

	clocks    *clock.Clocks
	current   *current
	messages  *messages
	options   *Options
	processes *Processes
	recovery  *recovery
	scheduler *goroutines.Scheduler
	tally     *Tally
	timeline  *timeline
	verdict   *Verdict
	watchdog  *watchdog
}

type tracks struct {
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

func (t *Trail) reset() {
	x := &t.options.Experiment
	t.tracks = tracks{on: x.Trail || x.Point != 0 || x.SyncAfter != 0, sync: extraSync{after: x.SyncAfter}}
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
func (t *Trail) addPoint(node int, point wire.Point) {
	if t.options.Experiment.Trail && len(t.points) < mostPoints {
		point.At = t.clocks.Now()
		point.Machine = course.Name(node)
		t.points = append(t.points, point)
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
	if w.Options.Experiment.Trail {
		point.Stack = w.Trail.callers()
		w.timeline.history.taken.stack = point.Stack
		if f, isFile := object.(*disk.File); isFile {
			point.Name = f.Name
			point.OfName = w.Trail.ofName[point.Stack-1]
		} else {
			point.Name = w.messages.nameOf(object)
		}
		w.Trail.addPoint(p.ID(), point)
	}
	if point.Number != w.Options.Experiment.Point || course.Name(p.ID()) != w.Options.Experiment.Machine {
		return
	}
	w.Trail.crashIsDue = w.Options.Experiment.AfterWork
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
	if w := m.w; w.Options.Experiment.Trail {
		point := wire.Point{Kind: wire.PointActed, Step: w.Options.stepOf(event)}
		if w.turn.running != nil {
			point.Stack = w.Trail.callers()
		}
		w.Trail.addPoint(m.id, point)
	}
}

// noteDisturbed records that the action at an index of the course meets the message that was just sent or taken.
func (t *Trail) noteDisturbed(event int, verb nemesis.Verb, from, to int, message any) {
	if t.options.Experiment.Trail {
		t.addPoint(from, wire.Point{
			Kind: verb.Word(), Step: t.options.stepOf(event), To: course.Name(to), Name: t.messages.nameOf(message), Data: t.messages.describe(message),
			Stack: t.timeline.history.taken.stack,
		})
	}
}

// notePreempted records the first preemption in each function.
func (t *Trail) notePreempted(node int, at *Place) {
	if t.options.Experiment.Trail && !slices.Contains(t.preempted, at.function) {
		t.preempted = append(t.preempted, at.function)
		t.addPoint(node, wire.Point{Kind: wire.PointPreempted, Name: at.function})
	}
}

// noteDeed records that a node does something now.
func (t *Trail) noteDeed(node int, d wire.Deed) {
	now := wire.Instant{Task: t.tally.Tasks, At: t.clocks.Now(), Machine: course.Name(node)}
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
func (t *Trail) noteEdges(node int) {
	const chunk = 64 // most tasks leave most counters alone
	before := t.counters
	for start := 0; start < len(before); start += chunk {
		now := probe.Counters()[start:min(start+chunk, len(before))]
		if bytes.Equal(now, before[start:start+len(now)]) {
			continue
		}
		for i, count := range now {
			if before[start+i] != count {
				before[start+i] = count
				t.noteDeed(node, wire.Deed{Kind: wire.DeedEdge, Edge: start + i})
			}
		}
	}
}

func (t *Trail) noteArrival(node int, message any) {
	if t.recovery.arrivedAt != nil {
		t.recovery.arrivedAt[t.messages.kinds.of(message)] = t.clocks.Now()
	}
	if t.options.Experiment.Sites {
		t.noteDeed(node, wire.Deed{Kind: wire.DeedArrival, Name: t.messages.nameOf(message)})
	}
}

// noteWaitings records where goroutines wait at the end of the recovery.
func (t *Trail) noteWaitings() {
	if !t.options.Experiment.Sites || t.scheduler == nil || t.verdict.halted {
		return
	}
	for _, x := range t.watchdog.waitings() {
		d := wire.Deed{Kind: wire.DeedWait, Stack: wireFrames(x.Calls)}
		for _, f := range x.Calls {
			d.Name += f.Pos + " "
		}
		t.noteDeed(x.nodes.First(), d)
	}
}

// noteWaiters records where the goroutines of some nodes wait now. Those of a node that has stopped are leaked.
func (t *Trail) noteWaiters(nodes course.Set, hasStopped bool) {
	if !t.options.Experiment.Sites || t.scheduler == nil || t.verdict.halted {
		return
	}
	t.waiters = nil
	for id := range nodes.Each {
		e, now := t.scheduler.Examine(id, t.processes.machines[id].now())
		for _, b := range e.Blocked(now) {
			t.waiters = append(t.waiters, wire.Waiter{Stack: wireFrames(b.Calls), IsStuck: b.Longest >= t.current.spec.Recovery/2, IsLeaked: hasStopped})
		}
	}
}

// Report adds to p what the experiment has asked of the latest run.
func (w *World) Report(p *wire.Played) {
	if w.recovery.begun {
		p.Recovering = w.Waited() - w.recovery.firstBeganAt
	}
	p.EndsWithRequests = w.Trail.endsWithRequests
	p.Trail = w.Trail.points
	p.Stacks = w.Trail.stacks
	p.Deeds = w.Trail.deeds
	p.Waiters = w.Trail.waiters
}
