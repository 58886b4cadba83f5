//go:build go1.27

package testcluster

import (
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

const (
	tick     = 10 * time.Millisecond
	tickCost = 20
	never    = time.Duration(1 << 62)

	firstRecord = 50 // is the tick at which the lock begins
)

// A world is the state of one run.
type world struct {
	cluster *Cluster
	spec    *scope.Spec
	monitor *monitor.Monitor

	now, failsAt time.Duration
	ticks        int
	saved        float64
	over, failed bool

	step   int             // whose cue has come or is awaited, or -1
	played []scenario.Step // as they were when they acted
	times  [scenario.MaxSteps]time.Duration

	triggered, claimed bool
	trigger            visit // the latest

	downUntil, offUntil [scope.MaxMachines]time.Duration
	versions            [scope.MaxMachines]int
	joiners             uint64
	outage              *scenario.Step
	outageAt            time.Duration
	leader              int
	sent                []uint64

	record, due int // of the lock, and the tick of its next record

	pending  []visit // in the order of their times
	counts   [numSites]uint8
	requests [numSites]int
	store
}

// A visit is that of a state, a site or a rare system call.
type visit struct {
	probe.NamedVisit
	kind    scenario.StateKind
	site    int
	at      time.Duration
	machine int // -1 is that of the clients
	request int
}

func newWorld(c *Cluster, s *scenario.Scenario, m *monitor.Monitor) *world {
	spec, _ := c.Variant(scope.SettingsIn(s.Set)) // it never fails
	w := &world{
		cluster: c, spec: spec, monitor: m, step: -1, failsAt: never, trigger: visit{machine: -1},
		sent: make([]uint64, len(spec.Machines)), due: firstRecord,
	}
	for i := range s.Steps {
		if step := &s.Steps[i]; step.Verb == scenario.Join {
			near, _ := spec.Ends(&step.Action, 0)
			w.joiners |= near
		}
	}
	return w
}

func (w *world) want(wants *monitor.Wants) {
	w.monitor.Want(wants)
	w.counts, w.claimed = [numSites]uint8{}, false
}

func (w *world) cost() float64 { return float64(tickCost * w.ticks) }

// playUntil plays until the cue of a step, which may be open. The run is over if an earlier trigger does not come.
func (w *world) playUntil(s *scenario.Scenario, last int, open bool) error {
	for w.step < last && !w.over {
		if w.step >= 0 {
			if err := w.act(&s.Steps[w.step]); err != nil {
				return err
			}
		}
		w.step++
		step, isOpen := &s.Steps[w.step], open && w.step == last
		trigger, deadline := step.When, step.At
		switch {
		case trigger.Window(): // nothing comes in a window
			trigger = nil
		case trigger != nil && !isOpen:
			deadline = w.now + scenario.DefaultTimeout
		case step.Relative:
			deadline += w.now
		}
		w.triggered = w.await(trigger, deadline, isOpen)
		w.over = w.over || trigger != nil && !w.triggered && !isOpen
	}
	return nil
}

// await lets time pass until a deadline, or until a trigger comes or a visit claims the step. It reports whether
// one of those has happened.
func (w *world) await(trigger *scenario.Trigger, deadline time.Duration, open bool) bool {
	for {
		next := time.Duration(w.ticks+1) * tick
		switch {
		case len(w.pending) > 0 && w.pending[0].at < next && w.pending[0].at <= deadline:
			v := w.pending[0]
			w.pending, w.now = w.pending[1:], max(w.now, v.at)
			w.claimed = w.see(&v, open && trigger == nil)
			if w.claimed || v.matches(trigger) {
				w.trigger = v
				return true
			}
		case next > deadline:
			w.now = max(w.now, deadline)
			return false
		case next >= w.failsAt:
			w.over, w.failed = true, true
			return false
		default:
			w.now = next
			w.tick()
		}
	}
}

// expect adds a visit that is yet to come.
func (w *world) expect(v visit) {
	w.pending = append(w.pending, v)
	for i := len(w.pending) - 1; i > 0 && w.pending[i-1].at > v.at; i-- {
		w.pending[i-1], w.pending[i] = w.pending[i], w.pending[i-1]
	}
}

// tick lets the servers work for one tick.
func (w *world) tick() {
	const seldom, rareCall, retry = 100, 37, 41 // ticks
	w.ticks++
	w.exchangeHeartbeats()
	v := visit{at: w.now, machine: w.runningServer()}
	switch {
	case v.machine < 0:
		return
	case w.ticks >= w.due:
		w.record, w.due = w.record+1, math.MaxInt32
		v.NamedVisit = w.recordVisit()
		w.cluster.Record = max(w.cluster.Record, w.record)
	case w.ticks%seldom == 0:
		v.Name = "seldom"
	case w.ticks%rareCall == 0:
		v.kind, v.Name = scenario.Syscall, abi.RareCalls[0]
	case w.ticks%retry == 0 && w.spec.Clients:
		v.Name, v.machine = "retries", -1
	case w.cluster.Busy && w.ticks%2 == 1:
		v.kind, v.site = scenario.Func, BackgroundGap+w.ticks/2%(numSites-BackgroundGap)
	case w.cluster.Crowd > 0 && w.ticks%8 != 0:
		v.Name = "crowd " + strconv.Itoa(w.ticks%w.cluster.Crowd)
	default:
		v.Name = "often"
	}
	w.expect(v)
}

// runningServer returns the server whose turn it is among those that have a process, or -1.
func (w *world) runningServer() int {
	for i := range w.spec.Machines {
		if m := (w.ticks + i) % len(w.spec.Machines); w.offUntil[m] <= w.now {
			return m
		}
	}
	return -1
}

func (w *world) recordVisit() probe.NamedVisit {
	if w.cluster.Staged {
		return probe.NamedVisit{Name: stageName(w.record)}
	}
	until := w.cluster.Until
	return probe.NamedVisit{Name: "step", Value: strconv.Itoa(w.record), Rank: uint64(w.record), Retired: until > 0 && w.record >= until}
}

// exchangeHeartbeats lets the leader send to all servers that work, and those answer. The next server takes over
// from a leader that is down.
func (w *world) exchangeHeartbeats() {
	if w.downUntil[w.leader] > w.now {
		w.leader = (w.leader + 1) % len(w.sent)
		return
	}
	for m := range w.sent {
		if m != w.leader {
			w.sent[w.leader]++
		}
		if m != w.leader && w.downUntil[m] <= w.now {
			w.sent[m]++
		}
	}
}

// see shows a visit to the monitor, and reports whether it claims the step.
func (w *world) see(v *visit, open bool) bool {
	var t abi.Trigger
	at := monitor.Moment{Step: w.step, Request: v.request, Clients: v.machine < 0}
	switch v.kind {
	case scenario.Syscall:
		return open && w.monitor.Calls&1 != 0
	case scenario.Func:
		w.counts[v.site], w.requests[v.site] = 1, v.request
		if open {
			w.monitor.SeeSite(&t, v.site, at, nil)
		}
	default:
		keys := abi.Visit{Name: monitor.Key(v.Name), Value: monitor.Key(v.Value)}
		if w.monitor.See(&keys, &v.NamedVisit, at) && open {
			w.monitor.Claim(&t, &keys, &v.NamedVisit, at)
		}
	}
	return t.Name != 0
}

func (v *visit) matches(t *scenario.Trigger) bool {
	switch {
	case t == nil || t.Kind != v.kind:
		return false
	case t.Kind == scenario.Func:
		return t.Value == Statement(v.site)
	}
	return t.Name == v.Name && (t.Value == "" || t.Value == v.Value)
}

// act takes the action of the step whose cue has come.
func (w *world) act(s *scenario.Step) error {
	if w.triggered && s.Delay > 0 {
		w.await(nil, w.now+s.Delay, false)
	}
	w.times[w.step], w.played = w.now+1, append(w.played, *s) // the time 0 means that a step has not acted
	it := w.trigger.machine
	if s.When.Window() {
		it = slices.Index(w.spec.Machines, s.When.On.Names[0])
	}
	if err := w.checkStep(s, it); err != nil {
		return err
	}
	near, _ := w.spec.Ends(&s.Action, it)
	for m := range w.spec.Machines {
		if near>>uint(m)&1 != 0 {
			w.actOn(s, m)
		}
	}
	if secret := w.cluster.Secret; w.triggered && w.trigger.Name == w.recordVisit().Name && w.record <= len(secret) &&
		s.Verb == secret[w.record-1] && s.Target.Kind == scenario.It && s.Delay == 0 {
		w.due = w.ticks + 5
	}
	return nil
}

func (w *world) actOn(s *scenario.Step, machine int) {
	m, until := &fault.Actions[s.Verb], w.now+s.For
	if s.When.Window() {
		until = s.When.Until
	} else if s.For < 0 {
		until = never
	}
	if m.Has(fault.Stops) {
		w.downUntil[machine] = max(w.downUntil[machine], until)
	}
	if m.Has(fault.Crashes) {
		w.offUntil[machine] = max(w.offUntil[machine], until)
	}
	switch m.Name {
	case fault.Version:
		w.versions[machine] = slices.Index(w.spec.Versions[machine], s.Name)
	case fault.Operation:
		w.call(s, machine)
	}
}

// state returns what limits the next fault.
func (w *world) state() scope.State {
	now := scope.State{Now: w.now, Versions: w.versions}
	for m := range w.spec.Machines {
		if w.downUntil[m] > w.now {
			now.Down |= 1 << uint(m)
		}
		if w.offUntil[m] > w.now {
			now.Off |= 1 << uint(m)
		}
		now.Lost = now.Lost || w.downUntil[m] == never
	}
	return now
}

func (w *world) stop() generate.Stop {
	stop := generate.Stop{
		Over: w.over, Failed: w.failed, Cost: w.cost(), Saved: w.saved, Monitor: w.monitor,
		Claimed: w.claimed, Triggered: w.triggered && !w.over, It: w.trigger.machine, Waits: w.triggered,
		Clients: w.trigger.machine < 0 && w.trigger.Name != "",
		Times:   w.times[:], Result: w.result, Sent: w.sent, Timers: func() []generate.Timer { return w.timers },
		TimerClasses: w.cluster.Timers, State: w.state(),
		Sites: feature.SiteVisits{
			Counts:  w.counts[:],
			Details: func(site int) (int, bool, bool) { return w.requests[site], true, false },
		},
	}
	stop.Usage = w.cluster.usage()
	stop.Timeouts = w.cluster.Timeouts
	if w.claimed && w.trigger.kind == scenario.Syscall {
		stop.RareCall = w.trigger.Name
	}
	return stop
}
