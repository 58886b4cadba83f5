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

// triggers knows the protocol states of all machines, and lets a step wait for one. The reports of
// the machines take the same time to arrive, so they come in order of simulated time.
//
// A machine that visits the trigger of the waiting step stands still until the harness has
// answered, some 200 µs later. So a fault hits it at that very statement.
type triggers struct {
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

	*runContext
	following *following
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
func (tg *triggers) awaitTrigger(s *compiled.Step, deadline time.Duration) bool {
	tg.waiting, tg.came, tg.visits = s, false, 0
	tg.block.Status.OnClients = false
	for site := s.Sites.From; site < s.Sites.To; site++ {
		tg.block.Sites.Heard[site] = true
	}
	t := &tg.shared.Trigger
	*t = s.Trigger
	t.Machines = uint64(tg.counting(s, tg.names.Servers()))
	if s.Open && s.Cue == compiled.Timed {
		t.Open, t.Calls = int64(deadline-claimMargin), tg.block.Monitor.Calls
	}
	awaitCue(deadline)
	for waited := deadline; !tg.came && s.Cue == compiled.Triggered; {
		next := tg.following.extendDeadline(s, deadline)
		if next <= waited || tg.came {
			break
		}
		awaitCue(next)
		waited = next
	}
	tg.disarm()
	return tg.came
}

func (tg *triggers) disarm() { tg.waiting, tg.shared.Trigger = nil, abi.Trigger{} }

// counting returns the machines whose visits count for a step, given those that hold its state.
func (tg *triggers) counting(s *compiled.Step, holders spec.Set) spec.Set {
	switch s.On.Kind {
	case scenario.None:
		return tg.names.Servers()
	case scenario.Holder:
		return holders
	}
	return tg.choose(s.On, spec.Only(tg.it), s.Seed)
}

// counts reports whether a visit on a machine counts for the waiting step. If the clients have
// claimed that, it does not say so yet.
func (tg *triggers) counts(s *compiled.Step, holders spec.Set, m int) bool {
	if claimed := spec.Set(tg.shared.Trigger.Machines); m == 0 || claimed == spec.Clients {
		return claimed.Has(m)
	}
	return tg.counting(s, holders).Has(m)
}

// resume lets the machine go on that stands at a trigger, if there is one.
func (tg *triggers) resume(at, delay time.Duration) {
	if tg.stopped != 0 {
		must(answer(tg.stopped, abi.Resume{At: int64(at), Delay: int64(delay)}))
		tg.stopped = 0
	}
	if tg.waiter != nil {
		tg.waiter <- abi.Resume{At: int64(at), Delay: int64(delay)}
		tg.waiter = nil
	}
}

// visited takes a report of a machine.
func (tg *triggers) visited(m int, at time.Duration, v *visitReport) {
	if v.Changed && v.Group == 0 && m > 0 {
		tg.take(holding{m, v.Name, v.By, v.Value, v.named})
	}
	s, best := tg.waiting, tg.improves(m, v)
	t := &tg.shared.Trigger
	fires := s != nil && v.Group == 0 && v.matches(t) && (best || t.Value != 0)
	if v.Group != 0 {
		fires = tg.met(m, at, probe.Sample{Group: v.Group, By: v.By, Bins: v.bins})
	}
	if v.Stops || v.asks {
		tg.respond(m, v, fires)
	}
}

// respond gives the waiting step its cue if a visit of its trigger counts, and otherwise lets the machine go on.
func (tg *triggers) respond(m int, v *visitReport, fires bool) {
	s, t := tg.waiting, &tg.shared.Trigger
	waiter := tg.reporter.waiterOf(v)
	if fires {
		holders, _ := tg.holders(s.On.Name, s.On.Value)
		if fires = tg.counts(s, holders, m); fires {
			tg.visits++
		}
	}
	if tg.fires(v, fires && tg.visits >= s.Nth) {
		tg.block.Status.Trigger = *t
		tg.disarm()
		if tg.it, tg.site, tg.waiter, tg.came = m, v.site, waiter, true; v.Stops {
			tg.stopped = m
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
func (tg *triggers) visitFor(m int, at time.Duration, seen probe.NamedVisit) {
	t, v := &tg.shared.Trigger, abi.Visit{Name: monitor.Key(seen.Name), Value: monitor.Key(seen.Value), Changed: true}
	if tg.script.Watch.Census && m > 0 {
		record(abi.Record{Kind: abi.RecordChanged, Machine: uint8(m), At: int64(at)}, seen.Name, seen.Value)
	}
	if moment := tg.reporter.moment(m); tg.block.Monitor.See(&v, &seen, moment) && tg.reporter.open() {
		tg.block.Monitor.Claim(t, &v, &seen, moment)
	}
	s := visitReport{Visit: v, rank: seen.Rank, named: v.Value}
	if s.asks = s.matches(t) && spec.Set(t.Machines).Has(m); s.matches(t) && m == 0 && !s.asks {
		tg.block.Status.OnClients = true
	}
	tg.visited(m, at, &s)
}

// improves notes a record of one process, and reports whether it is one of the whole run.
// A visit that is no record passes.
func (tg *triggers) improves(m int, v *visitReport) bool {
	key := recordKey{v.Name, v.By, m == 0}
	if v.rank == 0 || v.rank <= tg.records[key] {
		return v.rank == 0
	}
	if tg.records == nil {
		tg.records = map[recordKey]uint64{}
	}
	tg.records[key] = v.rank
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
func (tg *triggers) met(m int, at time.Duration, sample probe.Sample) (fires bool) {
	s := tg.waiting
	visits, never := tg.meetings.Add(m, sample)
	for _, v := range visits {
		if tg.script.Watch.Census {
			record(abi.Record{Kind: abi.RecordVisited, Machine: uint8(m), At: int64(at)}, v.Name, v.Value)
		}
		visit := abi.Visit{Name: monitor.Key(v.Name), Value: monitor.Key(v.Value)}
		tg.block.Monitor.See(&visit, &v, monitor.Moment{Step: tg.block.Status.Step})
		fires = fires || s != nil && matches(&s.Trigger, &visit)
	}
	if never != nil {
		tg.fail(never.Oracle, fmt.Sprintf("on %s and another machine (%s)", tg.names[m], never.Pos))
	}
	return fires
}

func (tg *triggers) take(now holding) {
	tg.drop(func(old holding) bool { return old.machine == now.machine && old.name == now.name && old.by == now.by })
	tg.holdings = append(tg.holdings, now)
	tg.notify()
}

func (tg *triggers) drop(which func(holding) bool) {
	tg.holdings = slices.DeleteFunc(tg.holdings, which)
}

// holders returns the machines that have a state, and the one that took it last.
func (tg *triggers) holders(name, value uint64) (all, latest spec.Set) {
	for _, h := range tg.holdings {
		if h.name == name && (h.value == value || h.named == value) {
			all, latest = all|spec.Only(h.machine), spec.Only(h.machine)
		}
	}
	return all, latest
}

// forget drops the states of a machine that has ended.
func (tg *triggers) forget(machine int) {
	tg.drop(func(old holding) bool { return old.machine == machine })
	tg.meetings.Remove(machine)
}

// choose returns the machines of a target. Peers are those of the given machines.
func (tg *triggers) choose(t compiled.Target, of spec.Set, seed uint64) spec.Set {
	peers := tg.names.Servers() &^ of
	switch t.Kind {
	case scenario.It:
		return spec.Only(tg.it)
	case scenario.Peers:
		return peers
	case scenario.Peer:
		if all := peers.Numbers(); len(all) > 0 {
			return spec.Only(all[seed%uint64(len(all))])
		}
	case scenario.All:
		return tg.names.Servers()
	case scenario.Holder:
		_, latest := tg.holders(t.Name, t.Value)
		return latest
	}
	return t.Machines
}

// fires reports whether a report makes the waiting step act. In an experiment that moves the step, only that of
// its point does.
func (tg *triggers) fires(v *visitReport, triggers bool) bool {
	if s := tg.waiting; s != nil && tg.block.Experiment.Moves(s.Number) {
		return v.Name == pointName
	}
	return triggers
}
