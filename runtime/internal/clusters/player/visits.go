//go:build go1.27

package player

import (
	"encoding/binary"
	"slices"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A reporter tells the harness of the visits that it has asked for. It runs in the process
// of a machine, or in the one process of all.
type reporter struct {
	plan     *abi.Plan
	block    *control.Block
	machines [1 + spec.MaxMachines]visitLog
	stacks   map[uint64]string // the callers of disk calls, by the hash of their stack
	waiters  []waiter          // on the clients' machine, in the order of their reports
}

// A visitLog is what the process of one machine has visited.
type visitLog struct {
	values map[[2]uint64]uint64 // by name or group, and instance
	counts map[[2]uint64]int    // by name and value, in a census
	epoch  int                  // 1 + that of the census, at its latest visit of a site
}

// censusCap bounds the visits of one state and value that a process records. A state that
// comes more often makes no good trigger.
const censusCap = 200

// listener passes visits to the reporter of this process.
var listener probe.Listener

// watchStates begins to report. Runs that name no state cost nothing, unless a group crosses
// instances: those of other processes are known to the harness only.
func watchStates(plan *abi.Plan, oneProcess bool) *reporter {
	r := &reporter{plan: plan, block: control.BlockOf(control.HeadOf(plan))}
	listener = probe.Listener{
		Texts: plan.Watch.Values || plan.Watch.Census, EnumNames: r.block.Script.Names,
		Period: &r.block.Status.Period, EndsProcess: true,
	}
	var sites probe.SiteObserver
	if plan.Watch.Visits || plan.Watch.Census {
		listener.Kinds, listener.Visit, sites.Site = probe.NamedKinds, r.hear, r.site
	}
	if r.block.Experiment.Sites {
		sites.Site = r.site
	}
	sites.Credit = beginCredit(r.block)
	if !oneProcess {
		listener.Sample = r.sample
	}
	var diskCall func(int, uint64)
	if r.block.Script.Callers || plan.Watch.Census {
		diskCall = r.diskCall
	}
	must(onDiskCalls(diskCall))
	r.beginTrail()
	probe.Run{}.Listen(&listener)
	probe.Run{}.ObserveSites(sites)
	probe.Run{}.Simulate(worldOf(plan))
	return r
}

// log returns the calling machine and its log, or -1 for a goroutine of none.
func (r *reporter) log() (int, *visitLog) {
	m, _ := Machine()
	if m < 0 {
		return -1, nil
	}
	return m, &r.machines[m]
}

// change notes the value of an instance, and reports whether it had another one.
func (l *visitLog) change(name, by, value uint64) bool {
	key := [2]uint64{name, by}
	old, known := l.values[key]
	if l.values == nil {
		l.values = map[[2]uint64]uint64{}
	}
	l.values[key] = value
	return !known || old != value
}

func (r *reporter) hear(v probe.Visit) {
	if seen, ok := v.Named(); ok && !passages.judge.takes(seen) {
		r.visit(seen)
	}
}

func (r *reporter) visit(seen probe.NamedVisit) {
	t, v := &r.plan.Trigger, abi.Visit{Name: monitor.Key(seen.Name), Value: monitor.Key(seen.Value), By: seen.By}
	m, l := r.log()
	if m < 0 {
		return
	}
	v.Changed = seen.Holds && l.change(v.Name, v.By, v.Value)
	if r.plan.Watch.Census && m > 0 {
		l.count(&v, seen, 0)
	}
	if at := r.moment(m); r.block.Monitor.See(&v, &seen, at) && r.open() {
		r.block.Monitor.Claim(t, &v, &seen, at)
	}
	s := visitReport{Visit: v, rank: seen.Rank, named: v.Value}
	if r.block.Script.Names && (v.Name == t.Name || r.tracked(v.Name)) {
		if seen.Named != "" {
			s.named, seen.Value = monitor.Key(seen.Named), seen.Named
		}
		r.block.Values.Add(v.Name, seen.Value, r.block.Status.Step)
	}
	r.tell(m, s)
}

// site is visit for a site. Unless that is the trigger it does not allocate: a steered run hears of
// more sites than its replay, and must have the same heap.
func (r *reporter) site(site int) {
	if (probe.Run{}).Race() {
		defer hide()()
	}
	m, l := r.log()
	if m < 0 {
		return
	}
	r.sitePoint(m, site)
	t, at := &r.plan.Trigger, r.moment(m)
	if r.plan.Watch.Census { // which is not steered
		r.countSite(m, l, site)
	} else if r.open() {
		r.block.Monitor.SeeSite(t, site, at, inLibrary)
	}
	if t.Name != 0 && (r.block.Script.Steps[at.Step].Sites.Has(site) || !r.plan.Watch.Census && t.Name == monitor.SiteKey(site)) {
		r.tell(m, visitReport{Name: t.Name, site: 1 + site})
	}
}

func (r *reporter) moment(m int) monitor.Moment {
	return monitor.Moment{Step: r.block.Status.Step, Request: currentRequest(), Clients: m == 0, Server: m - 1}
}

// open reports whether a wanted visit may claim the step.
func (r *reporter) open() bool { return r.plan.Trigger.Open != 0 && int64(Now()) < r.plan.Trigger.Open }

// tell reports a visit, if it is one of the trigger or changes a state that the harness tracks.
func (r *reporter) tell(m int, s visitReport) {
	t := &r.plan.Trigger
	matches := s.matches(t)
	if s.asks = matches && spec.Set(t.Machines).Has(m); s.asks {
		markTrigger(r.block)
	}
	switch {
	case s.asks && m == 0:
		r.ask(s)
	case s.asks || s.Changed && r.tracked(s.Name):
		s.Stops = s.asks
		s.report()
	}
	if matches && m == 0 && !s.asks {
		r.block.Status.OnClients = true
	}
}

func (r *reporter) tracked(name uint64) bool {
	return slices.Contains(r.plan.Watch.Tracked[:], name)
}

// count records a visit for a census. Changes are counted apart, as they may be rare where
// visits are not. A disk call has the hash of its stack.
func (l *visitLog) count(v *abi.Visit, seen probe.NamedVisit, stack uint64) {
	key, kind := [2]uint64{v.Name, v.Value}, uint8(abi.RecordVisited)
	if v.Changed {
		key[1], kind = ^key[1], abi.RecordChanged
	}
	if l.counts == nil {
		l.counts = map[[2]uint64]int{}
	}
	switch l.counts[key]++; {
	case l.counts[key] <= censusCap:
		record(abi.Record{Kind: kind, Count: uint32(stack)}, seen.Name, seen.Value)
	case l.counts[key] == censusCap+1:
		record(abi.Record{Kind: abi.RecordCapped, Count: uint32(stack)}, seen.Name, seen.Value)
	}
}

func (r *reporter) sample(s probe.Sample) {
	hash := probe.Hash
	for _, bin := range s.Bins {
		hash = hash*0x100000001b3 ^ uint64(bin)
	}
	m, l := r.log()
	if m <= 0 || !l.change(s.Group, s.By, hash) {
		return
	}
	t := &r.plan.Trigger
	isAwaited := t.Group == s.Group && spec.Set(t.Machines).Has(m)
	if isAwaited {
		markTrigger(r.block)
	}
	visitReport{Group: s.Group, By: s.By, Stops: isAwaited, bins: s.Bins}.report()
}

// A visitReport is a visit as the harness gets it. The simulator reads only the abi.Visit, and
// sends nothing else for a system call.
type visitReport struct {
	abi.Visit
	rank  uint64 // of a record
	named uint64 // the value with the names of its enums
	site  int    // 1 + its number, or 0
	asks  bool   // it is one of the trigger; on the clients' machine it does not stop
	waits bool   // there, its goroutine waits for the answer
	bins  []int  // of a sample
}

func (s *visitReport) head() []byte {
	return (*[unsafe.Offsetof(s.bins)]byte)(unsafe.Pointer(s))[:]
}

func (s visitReport) report() {
	message := s.head()
	for _, bin := range s.bins {
		message = binary.LittleEndian.AppendUint32(message, uint32(bin))
	}
	report(message)
}

func parseVisit(message string) *visitReport {
	s := new(visitReport)
	for b := message[copy(s.head(), message):]; len(b) >= 4; b = b[4:] {
		s.bins = append(s.bins, int(int32(binary.LittleEndian.Uint32([]byte(b[:4])))))
	}
	return s
}
