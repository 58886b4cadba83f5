//go:build go1.27

package player

import (
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// states is what the harness knows of the protocol states of all machines. Their reports
// take the same time to arrive, so they come in order of simulated time.
//
// A machine that visits the trigger of the waiting step stands still until the harness has
// answered, some 200 µs later. So a fault hits it at that very statement.
type states struct {
	holdings []holding // the latest last
	meetings probe.Meetings
	records  map[recordKey]uint64 // the best rank of the run

	waiting *compiled.Step
	came    bool   // its trigger
	visits  int    // of its trigger
	it      int    // the machine of the latest trigger
	site    int    // 1 + the number of the site that it was at, or 0
	stopped int    // the machine that waits for the action of a step, or 0
	waiter  waiter // or the goroutine of a client library
}

// A recordKey is an instance of an annotation. The clients have records of their own.
type recordKey struct {
	name, by uint64
	clients  bool
}

// A holding is the value that an instance on a machine has.
type holding struct {
	machine         int
	name, by, value uint64
	named           uint64 // as in a visitReport
}

// claimMargin is how long before its time a step is no longer open. The harness has to hear of
// a claim before its timer has any effect.
const claimMargin = 5 * abi.MinLatency * time.Nanosecond

// awaitTrigger waits until a deadline for the nth visit of a step's trigger, if it has one, and
// reports whether that came.
func (h *Harness) awaitTrigger(s *compiled.Step, deadline time.Duration) bool {
	h.waiting, h.came, h.visits = s, false, 0
	h.block.Status.OnClients = false
	for site := s.Sites.From; site < s.Sites.To; site++ {
		h.block.Sites.Heard[site] = true
	}
	t := &h.shared.Trigger
	*t = s.Trigger
	t.Machines = uint64(h.counting(s, h.names.Servers()))
	if s.Open && s.Cue == compiled.Timed {
		t.Open, t.Calls = int64(deadline-claimMargin), h.block.Monitor.Calls
	}
	awaitCue(deadline)
	for waited := deadline; !h.came && s.Cue == compiled.Triggered; {
		next := h.extendDeadline(s, deadline)
		if next <= waited || h.came {
			break
		}
		awaitCue(next)
		waited = next
	}
	h.disarm()
	return h.came
}

func (h *Harness) disarm() { h.waiting, h.shared.Trigger = nil, abi.Trigger{} }

// counting returns the machines whose visits count for a step, given those that hold its state.
func (h *Harness) counting(s *compiled.Step, holders spec.Set) spec.Set {
	switch s.On.Kind {
	case scenario.None:
		return h.names.Servers()
	case scenario.Holder:
		return holders
	}
	return h.choose(s.On, spec.Only(h.it), s.Seed)
}

// counts reports whether a visit on a machine counts for the waiting step. If the clients have
// claimed that, it does not say so yet.
func (h *Harness) counts(s *compiled.Step, holders spec.Set, m int) bool {
	if claimed := spec.Set(h.shared.Trigger.Machines); m == 0 || claimed == spec.Clients {
		return claimed.Has(m)
	}
	return h.counting(s, holders).Has(m)
}

// resume lets the machine go on that stands at a trigger, if there is one.
func (h *Harness) resume(at, delay time.Duration) {
	if h.stopped != 0 {
		must(answer(h.stopped, abi.Resume{At: int64(at), Delay: int64(delay)}))
		h.stopped = 0
	}
	if h.waiter != nil {
		h.waiter <- abi.Resume{At: int64(at), Delay: int64(delay)}
		h.waiter = nil
	}
}

// visited takes a report of a machine.
func (h *Harness) visited(m int, at time.Duration, v *visitReport) {
	if v.Changed && v.Group == 0 && m > 0 {
		h.hold(holding{m, v.Name, v.By, v.Value, v.named})
	}
	s, best := h.waiting, h.improves(m, v)
	t := &h.shared.Trigger
	fires := s != nil && v.Group == 0 && v.matches(t) && (best || t.Value != 0)
	if v.Group != 0 {
		fires = h.met(m, at, probe.Sample{Group: v.Group, By: v.By, Bins: v.bins})
	}
	if v.Stops || v.asks {
		h.respond(m, v, fires)
	}
}

// respond gives the waiting step its cue if a visit of its trigger counts, and otherwise lets the machine go on.
func (h *Harness) respond(m int, v *visitReport, fires bool) {
	s, t := h.waiting, &h.shared.Trigger
	waiter := h.reporter.waiterOf(v)
	if fires {
		holders, _ := h.holders(s.On.Name, s.On.Value)
		if fires = h.counts(s, holders, m); fires {
			h.visits++
		}
	}
	if h.fires(v, fires && h.visits >= s.Nth) {
		h.block.Status.Trigger = *t
		h.disarm()
		if h.it, h.site, h.waiter, h.came = m, v.site, waiter, true; v.Stops {
			h.stopped = m
		}
		giveCue()
		return
	}
	if waiter != nil {
		waiter <- abi.Resume{}
	} else if v.Stops {
		must(answer(m, abi.Resume{At: int64(soonest())}))
	}
}

// visitFor is reporter.visit for a new record that only the harness sees. Its machine has gone on.
func (h *Harness) visitFor(m int, at time.Duration, seen probe.NamedVisit) {
	t, v := &h.shared.Trigger, abi.Visit{Name: monitor.Key(seen.Name), Value: monitor.Key(seen.Value), Changed: true}
	if h.script.Watch.Census && m > 0 {
		record(abi.Record{Kind: abi.RecordChanged, Machine: uint8(m), At: int64(at)}, seen.Name, seen.Value)
	}
	if moment := h.reporter.moment(m); h.block.Monitor.See(&v, &seen, moment) && h.reporter.open() {
		h.block.Monitor.Claim(t, &v, &seen, moment)
	}
	s := visitReport{Visit: v, rank: seen.Rank, named: v.Value}
	if s.asks = s.matches(t) && spec.Set(t.Machines).Has(m); s.matches(t) && m == 0 && !s.asks {
		h.block.Status.OnClients = true
	}
	h.visited(m, at, &s)
}

// improves notes a record of one process, and reports whether it is one of the whole run.
// A visit that is no record passes.
func (s *states) improves(m int, v *visitReport) bool {
	key := recordKey{v.Name, v.By, m == 0}
	if v.rank == 0 || v.rank <= s.records[key] {
		return v.rank == 0
	}
	if s.records == nil {
		s.records = map[recordKey]uint64{}
	}
	s.records[key] = v.rank
	return true
}

// matches reports whether a visit is one of a trigger, on whatever machine.
func matches(t *abi.Trigger, v *abi.Visit) bool {
	return t.Name == v.Name && t.Call == v.Call && (t.Value == 0 || t.Value == v.Value) && (v.Changed || !t.Becomes)
}

// matches is the same for a value that may also go by the names of its enums.
func (s *visitReport) matches(t *abi.Trigger) bool {
	named := s.Visit
	named.Value = s.named
	return matches(t, &s.Visit) || matches(t, &named)
}

// met crosses a sample with those of the other machines, and reports whether that hits the
// trigger of the waiting step.
func (h *Harness) met(m int, at time.Duration, sample probe.Sample) (fires bool) {
	s := h.waiting
	visits, never := h.meetings.Add(m, sample)
	for _, v := range visits {
		if h.script.Watch.Census {
			record(abi.Record{Kind: abi.RecordVisited, Machine: uint8(m), At: int64(at)}, v.Name, v.Value)
		}
		visit := abi.Visit{Name: monitor.Key(v.Name), Value: monitor.Key(v.Value)}
		h.block.Monitor.See(&visit, &v, monitor.Moment{Step: h.block.Status.Step})
		fires = fires || s != nil && matches(&s.Trigger, &visit)
	}
	if never != nil {
		h.fail(never.Oracle, fmt.Sprintf("on %s and another machine (%s)", h.names[m], never.Pos))
	}
	return fires
}

func (h *Harness) hold(now holding) {
	h.drop(func(old holding) bool { return old.machine == now.machine && old.name == now.name && old.by == now.by })
	h.holdings = append(h.holdings, now)
	h.notify()
}

func (s *states) drop(which func(holding) bool) {
	s.holdings = slices.DeleteFunc(s.holdings, which)
}

// holders returns the machines that have a state, and the one that took it last.
func (s *states) holders(name, value uint64) (all, latest spec.Set) {
	for _, h := range s.holdings {
		if h.name == name && (h.value == value || h.named == value) {
			all, latest = all|spec.Only(h.machine), spec.Only(h.machine)
		}
	}
	return all, latest
}

// forget drops the states of a machine that has ended.
func (s *states) forget(machine int) {
	s.drop(func(old holding) bool { return old.machine == machine })
	s.meetings.Remove(machine)
}
