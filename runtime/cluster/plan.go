package cluster

import (
	"fmt"
	"math/bits"
	"strings"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// A fault as the simulation knows it. From and to are sets of machines, as bits: bit 0
// is the harness, bit k is machine k.
type fault struct {
	kind      abi.FaultKind
	from, to  uint64
	at, until time.Duration
	arg       uint64
	lasts     time.Duration // as the schedule says
}

// kinds are the kinds of event. What a crash breaks is mostly what was done just before
// it, so that those soon after a rare operation find most. Their names end in "soon".
var kinds = []struct {
	ijon.Kind
	fault Faults
	plan  func(p *plan, e event)
}{
	{ijon.Kind{Name: "wait", Weight: 1, Idle: true}, everything, func(*plan, event) {}},
	{onMachine("kill", 3), Kill, func(p *plan, e event) { p.down(abi.Kill, e, 0) }},
	{onMachine("kill soon", 4), Kill, func(p *plan, e event) { p.down(abi.RareKill, e, soon(e)) }},
	{onMachine("power", 3), Power, func(p *plan, e event) { p.down(abi.PowerCut, e, e.seed) }},
	{onMachine("power soon", 4), Power, func(p *plan, e event) { p.down(abi.RarePower, e, soon(e)) }},
	{onMachine("pause", 2), Pause, func(p *plan, e event) { p.down(abi.Pause, e, 0) }},
	{onMachine("late soon", 4), Pause, (*plan).late},
	{onMachine("isolate", 3), Cut, (*plan).isolate},
	{onLink("cut", 3), Cut, (*plan).cutLink},
	{ijon.Kind{Name: "split", Weight: 2}, Cut, (*plan).split},
	{onMachine("lossy", 1), Cut, func(p *plan, e event) { p.add(abi.Lossy, e, p.machine(e.a), p.all(), 1+uint64(e.b)/4) }},
	{onMachine("reset", 2), Cut, (*plan).resets},
	{onMachine("slow", 2), Slow, func(p *plan, e event) { p.add(abi.Slow, e, p.machine(e.a), p.all(), uint64(little(e.b))) }},
	{onMachine("slow disk", 1), Slow, func(p *plan, e event) { p.add(abi.DiskSlow, e, p.machine(e.a), 0, uint64(little(e.b))) }},
	{onMachine("broken disk", 1), Disk, func(p *plan, e event) { p.down(abi.DiskError, e, 0) }},
	{onMachine("full disk", 1), Disk, func(p *plan, e event) { p.down(abi.DiskFull, e, 0) }},
	{onMachine("clock", 1), Clock, (*plan).clock},
}

func onMachine(name string, weight int) ijon.Kind {
	return ijon.Kind{Name: name, Weight: weight, Fields: []ijon.Field{ijon.FieldNode}}
}

func onLink(name string, weight int) ijon.Kind {
	return ijon.Kind{Name: name, Weight: weight, Fields: []ijon.Field{ijon.FieldNode, ijon.FieldNode}}
}

// soon is how long after a rare operation a machine dies: up to a quarter of a second. One in
// four dies at once, before the next operation.
func soon(e event) uint64 {
	if e.b%4 == 0 {
		return 0
	}
	return uint64(scale(e.b, 32*time.Microsecond))
}

// little is up to a second.
func little(b byte) time.Duration { return scale(b, 125*time.Microsecond) }

// A plan is all faults of a run, in the order in which they begin.
type plan struct {
	names  []string // of the machines; the first one is the harness
	most   int      // machines that may be down at the same time; 0 is any number
	up     []time.Duration
	faults []fault
	end    time.Duration // when the last one is over
	aimed  bool          // the search is aimed at some code
	lose   bool          // the next machine that dies does not come back by itself
}

// forever is when a fault ends that outlasts all others.
const forever = 1 << 62

// leastTime is how long a run without faults lasts, after the start.
const leastTime = 2 * time.Second

// plan makes faults of the events. What the limits of the cluster forbid is left out.
func (c *Cluster) plan(s *schedule) *plan {
	p := &plan{
		names: []string{harnessName}, most: c.MostDown, up: make([]time.Duration, 1+len(c.machines)),
		faults: make([]fault, 0, abi.MaxFaults), end: s.begin + leastTime,
		aimed: len(aims()) > 0, lose: len(c.without) > 0 && s.seed%4 == 0,
	}
	for _, m := range c.machines {
		p.names = append(p.names, m.name)
	}
	for _, e := range s.events {
		p.faults = append(p.faults, fault{kind: abi.Reseed, from: 1 | p.all(), at: e.at, until: e.at, arg: e.seed})
		if k := kinds[e.kind]; c.Faults&k.fault != 0 {
			k.plan(p, e)
		}
		if e.at+e.lasts > p.end {
			p.end = e.at + e.lasts
		}
	}
	// What another event would begin with: up to here the run is the same with one.
	p.faults = append(p.faults, fault{kind: abi.Reseed, from: 1 | p.all(), at: s.next, until: s.next, arg: s.seed})
	if s.next > p.end {
		p.end = s.next
	}
	p.wait()
	return p
}

// wait lets faults that wait for code do so until the next one, or the end: it may seldom run. The
// first one waits from the start on, for what a machine does only then.
func (p *plan) wait() {
	first := p.faults[0].at
	next := make([]time.Duration, 2*len(p.names)) // of a machine, and of its goroutines
	for k := range next {
		next[k] = p.end
	}
	for i := len(p.faults) - 1; i >= 0; i-- {
		f := &p.faults[i]
		if !p.waits(f) {
			continue
		}
		k := bits.Len64(f.from) - 1
		if f.kind == abi.Late {
			k += len(p.names)
		}
		f.until, next[k] = next[k], f.at
		if f.at == first {
			f.at = 0
		}
	}
}

// waits reports whether a fault waits for code, however long that takes. If there is a limit for the
// machines that are down, one goes down when the schedule says, or not at all.
func (p *plan) waits(f *fault) bool {
	return f.to != 0 && (f.kind == abi.Late || p.most == 0 && (f.kind == abi.RareKill || f.kind == abi.RarePower))
}

// all is the machines without the harness.
func (p *plan) all() uint64 { return 1<<uint(len(p.names)) - 2 }

func (p *plan) number(b byte) int { return 1 + int(b)%(len(p.names)-1) }

func (p *plan) machine(b byte) uint64 { return 1 << uint(p.number(b)) }

func (p *plan) add(kind abi.FaultKind, e event, from, to, arg uint64) {
	if p.aimed && (kind == abi.Late || e.seed&3 != 0 && (kind == abi.RareKill || kind == abi.RarePower)) {
		to = e.seed | 1
	}
	p.faults = append(p.faults, fault{kind, from, to, e.at, e.at + e.lasts, arg, e.lasts})
}

// down plans a fault during which a machine does no work, unless it is down already or
// too many others are.
func (p *plan) down(kind abi.FaultKind, e event, arg uint64) {
	m, others := p.number(e.a), 0
	for k, until := range p.up {
		if until <= e.at {
			continue
		}
		if others++; k == m {
			return
		}
	}
	if p.most > 0 && others >= p.most {
		return
	}
	p.add(kind, e, 1<<uint(m), 0, arg)
	f := &p.faults[len(p.faults)-1]
	if p.lose && (kind == abi.Kill || kind == abi.PowerCut) {
		p.lose, f.until = false, forever
	}
	p.up[m] = f.until + f.delay()
}

// late makes goroutines late, by up to a quarter of a second. At code that the search is aimed at
// they are very late, or nothing else happens meanwhile.
func (p *plan) late(e event) {
	if p.aimed {
		e.b = 128 + e.b/2
	}
	p.add(abi.Late, e, p.machine(e.a), 0, uint64(scale(e.b, 32*time.Microsecond)))
}

// isolate cuts one machine off from the others: both ways, or one. Clients may still
// reach it.
func (p *plan) isolate(e event) {
	one := p.machine(e.a)
	others := p.all() &^ one
	if e.b/3%2 == 1 {
		others |= 1
	}
	if e.b%3 != 1 {
		p.add(abi.Cut, e, one, others, 0)
	}
	if e.b%3 != 2 {
		p.add(abi.Cut, e, others, one, 0)
	}
}

// cutLink cuts the way from one machine to another one, or to the clients.
func (p *plan) cutLink(e event) {
	from, to := p.machine(e.a), p.machine(e.b)
	if from == to {
		to = 1
	}
	p.add(abi.Cut, e, from, to, 0)
}

// split makes two halves that do not hear of each other. Clients reach both.
func (p *plan) split(e event) {
	half := (uint64(e.a) | uint64(e.b)<<8) << 1 & p.all()
	if other := p.all() &^ half; half != 0 && other != 0 {
		p.add(abi.Cut, e, half, other, 0)
		p.add(abi.Cut, e, other, half, 0)
	}
}

// resets breaks the connections of a machine, with one other or with all. Clients may lose
// theirs, too, and with them an answer.
func (p *plan) resets(e event) {
	one := p.machine(e.a)
	others := uint64(1) << uint(int(e.b)%len(p.names)) &^ one
	if others == 0 {
		others = (p.all() | 1) &^ one
	}
	e.lasts = 0
	p.add(abi.Disconnect, e, one, others, 0)
}

// clock makes a clock wrong, by up to 8 seconds.
func (p *plan) clock(e event) {
	off := scale(e.b&^1, time.Millisecond)
	if e.b&1 == 1 {
		off = -off
	}
	p.add(abi.ClockSkew, e, p.machine(e.a), 0, uint64(off))
}

// back is when a machine that has ended at some time can start again: when what has
// ended it is over.
func (p *plan) back(machine int, at time.Duration) time.Duration {
	back := at
	for _, f := range p.on(machine, at, at) {
		until := f.until
		if p.waits(&f) {
			until = at + f.lasts
		}
		if f.kind != abi.Pause && until > back {
			back = until
		}
	}
	return back
}

// brokenDisk reports whether the disk of a machine did not work at some time.
func (p *plan) brokenDisk(machine int, since, until time.Duration) bool {
	for _, f := range p.on(machine, since, until) {
		if f.kind == abi.DiskError || f.kind == abi.DiskFull {
			return true
		}
	}
	return false
}

// on are the faults on a machine, at some time, that keep it from working.
func (p *plan) on(machine int, since, until time.Duration) (list []fault) {
	for _, f := range p.faults {
		if f.from>>uint(machine)&1 == 1 && f.at <= until && since < f.until+f.delay() && f.stops() {
			list = append(list, f)
		}
	}
	return list
}

// stops reports whether a machine does no work during the fault.
func (f *fault) stops() bool {
	switch f.kind {
	case abi.Kill, abi.PowerCut, abi.Pause, abi.DiskError, abi.DiskFull, abi.RareKill, abi.RarePower:
		return true
	}
	return false
}

// delay is how long after the fault a machine may die of it.
func (f *fault) delay() time.Duration {
	if f.kind == abi.RareKill || f.kind == abi.RarePower {
		return time.Duration(f.arg)
	}
	return 0
}

// shared returns the plan as the simulator reads it.
func (p *plan) shared() *abi.Plan {
	s := &abi.Plan{Machines: uint64(len(p.names) - 1), Planned: uint64(len(p.faults))}
	for k, name := range p.names {
		copy(s.Names[k][:], name)
	}
	for i, f := range p.faults {
		s.Faults[i] = abi.Fault{Kind: f.kind, From: f.from, To: f.to, At: int64(f.at), Until: int64(f.until), Arg: f.arg}
	}
	return s
}

// describe is the fault for a reader; "" if there is nothing to see.
func (p *plan) describe(f fault) string {
	from, arg := p.list(f.from), short(time.Duration(f.arg))
	what := ""
	switch f.kind {
	case abi.Cut:
		what = "cut " + from + " -> " + p.list(f.to)
	case abi.Slow:
		what = "packets from " + from + " take " + arg + " longer"
	case abi.Kill:
		what = "kill " + from
	case abi.PowerCut:
		what = "cut the power of " + from
	case abi.Pause:
		what = "pause " + from
	case abi.ClockSkew:
		what = "clock of " + from + " is off by " + arg
	case abi.DiskError:
		what = "disk of " + from + " fails"
	case abi.DiskFull:
		what = "disk of " + from + " is full"
	case abi.DiskSlow:
		what = "disk of " + from + " takes " + arg + " longer"
	case abi.RareKill:
		what = "kill " + from + ", " + f.soon()
	case abi.RarePower:
		what = "cut the power of " + from + ", " + f.soon()
	case abi.Disconnect:
		what = "break connections of " + from + " with " + p.list(f.to)
	case abi.Late:
		what = "goroutines of " + from + " go on " + f.soon()
	case abi.Lossy:
		what = fmt.Sprintf("%d of 256 packets from %s are lost", f.arg, from)
	default:
		return ""
	}
	switch {
	case f.until == forever:
		what += ", until all else is over"
	case f.lasts > 0:
		what += ", for " + short(f.lasts)
	}
	return what
}

// soon is how long after something a fault happens, in words.
func (f *fault) soon() string {
	after := " after a rare operation"
	if f.to != 0 {
		after = " after code that the search is aimed at"
	}
	if f.arg == 0 {
		return "right" + after
	}
	return short(time.Duration(f.arg)) + after
}

func short(d time.Duration) string { return d.Round(100 * time.Microsecond).String() }

func (p *plan) list(machines uint64) string {
	var names []string
	for k, name := range p.names {
		if machines>>uint(k)&1 == 1 {
			names = append(names, name)
		}
	}
	return strings.Join(names, " ")
}
