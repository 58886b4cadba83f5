// Package nodes drives the libraries on which determinism is tested and measured. It owns the network, time,
// crashes, the quiet phase and the checks. Each library supplies one node.
package nodes

import (
	"fmt"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/sim"
)

// A Node adapts one instance of a library.
type Node interface {
	Start() // also after a crash, when it must keep only what is on its disk
	Receive(from int, m any)
	Tick()
}

// An Op is something that a client or an operator asks of a node. The first Op must lead to a decision.
type Op[N Node] struct {
	Name string
	Do   func(n N, a, b int)
}

// A System describes what to search.
type System[N Node] struct {
	Nodes   int
	New     func(*Env) N
	Ops     []Op[N]
	Clone   func(any) any // nil if nobody changes a message
	Crashes bool
	Member  func(n N, id int) bool // whether id belongs to the cluster, as n knows it; nil if all do
	Settle  int                    // ticks without faults within which there must be a new decision
}

// An Env is what one node sees of the run.
type Env struct {
	ID   int
	last uint64 // the slot that this node has decided last
	*run
}

type fact struct {
	name string
	key  uint64
}

type run struct {
	settings  byte
	net       sim.Network
	clone     func(any) any
	facts     map[fact]uint64
	decided   uint64
	ahead     int // the first node to decide that slot
	violation *sim.Violation
}

func (r *run) fail(check, format string, args ...any) {
	if r.violation == nil {
		r.violation = &sim.Violation{Oracle: check, Detail: fmt.Sprintf(format, args...)}
	}
}

// Setting reports whether one of eight options is on in this run.
func (e *Env) Setting(i int) bool { return e.settings>>i&1 == 1 }

// Send sends a copy of m.
func (e *Env) Send(to int, m any) {
	if e.net.Accepts(e.ID, to) {
		e.net.Send(e.ID, to, e.clone(m))
	}
}

// Agree checks that all nodes, at all times, give the key the same value.
func (e *Env) Agree(name string, key, value uint64) {
	if old, ok := e.facts[fact{name, key}]; ok && old != value {
		e.fail("agree "+name, "node %d says %d for %d, which was %d", e.ID, value, key, old)
	}
	e.facts[fact{name, key}] = value
}

// Decide is Agree for the replicated log, and counts as progress.
func (e *Env) Decide(slot, value uint64) {
	e.Agree("decision", slot, value)
	e.last = slot
	if slot > e.decided {
		e.decided, e.ahead = slot, e.ID
	}
}

// Decided returns the highest slot that any node has decided.
func (e *Env) Decided() uint64 { return e.decided }

// Fresh checks that a read sees all that was decided when it began.
func (e *Env) Fresh(began, sees uint64) {
	if sees < began {
		e.fail("stale read", "node %d reads slot %d, but %d was decided", e.ID, sees, began)
	}
}

const (
	tick = iota
	deliver
	round
	lose
	duplicate
	reorder
	partition
	heal
	crash
	start
	firstOp
)

// Fuzz searches the system.
func Fuzz[N Node](f *testing.F, s System[N]) {
	kinds := []ijon.Kind{{Name: "tick", Weight: 6}, {Name: "deliver", Weight: 30}, {Name: "round", Weight: 4}, {Name: "lose", Weight: 2},
		{Name: "duplicate"}, {Name: "reorder"}, {Name: "partition"}, {Name: "heal"}, {Name: "crash"}, {Name: "start", Weight: 3}}
	for _, op := range s.Ops {
		kinds = append(kinds, ijon.Kind{Name: op.Name, Weight: 2})
	}
	h := &harness[N]{System: s, run: run{clone: s.Clone, facts: map[fact]uint64{}}}
	if s.Clone == nil {
		h.clone = func(m any) any { return m }
	}
	format := &sim.Format{Config: 1, Kinds: kinds}
	playInputs(format, h)
	sim.Fuzz(f, format, h)
}

type harness[N Node] struct {
	System[N]
	run
	node []N
	env  []Env
	up   []bool
}

func (h *harness[N]) Begin(config []byte) {
	h.settings, h.decided, h.violation = config[0], 0, nil
	clear(h.facts)
	h.net.Reset(h.Nodes)
	h.node, h.env, h.up, h.ahead = make([]N, h.Nodes), make([]Env, h.Nodes), make([]bool, h.Nodes), 0
	for i := range h.node {
		h.env[i] = Env{ID: i, run: &h.run}
		h.node[i] = h.New(&h.env[i])
		h.start(i)
	}
}

// enter makes i the current node, and reports whether it is up.
func (h *harness[N]) enter(i int) bool { ijon.Node(i); return h.up[i] }

func (h *harness[N]) start(i int) {
	if !h.enter(i) {
		h.up[i] = true
		h.node[i].Start()
	}
}

func (h *harness[N]) deliver(link int) {
	from, to := h.net.Link(link)
	if m := h.net.Take(link); h.enter(to) {
		if ijon.Tracing() {
			ijon.Logf("       %d->%d %v", from, to, m)
		}
		h.node[to].Receive(from, m)
	}
}

// round delivers what is in flight.
func (h *harness[N]) round() {
	for link := range h.Nodes * h.Nodes {
		for range h.net.Waiting(h.net.Link(link)) {
			h.deliver(link)
		}
	}
}

func (h *harness[N]) Play(e sim.Event) *sim.Violation {
	i, link := int(e.A)%h.Nodes, h.net.Busy(int(e.A))
	switch k := e.Kind; {
	case k == tick && h.enter(i):
		for range 1 + e.B%12 {
			h.node[i].Tick()
		}
	case k == deliver && link >= 0:
		h.deliver(link)
	case k == round:
		h.round()
	case k == lose && link >= 0:
		h.net.Take(link)
	case k == duplicate && link >= 0:
		h.net.Duplicate(link, h.clone)
	case k == reorder && link >= 0:
		h.net.Reorder(link, int(e.B))
	case k == partition:
		all := uint32(1)<<h.Nodes - 1
		side := uint32(e.A) & all
		h.net.Heal()
		h.net.Partition(side, all&^side)
		h.net.Partition(all&^side, side)
	case k == heal:
		h.net.Heal()
	case k == crash && h.Crashes:
		h.up[i] = false
	case k == start:
		h.start(i)
	case k >= firstOp && h.enter(i):
		h.Ops[k-firstOp].Do(h.node[i], int(e.B), int(e.C))
	}
	return h.violation
}

// behind returns a member that is up and has not decided the slot, or -1.
func (h *harness[N]) behind(slot uint64) int {
	for i := range h.node {
		if h.up[i] && h.env[i].last < slot && (h.Member == nil || h.Member(h.node[h.ahead], i)) {
			return i
		}
	}
	return -1
}

// Settle ends all faults, and demands that every member decides something new.
func (h *harness[N]) Settle() *sim.Violation {
	h.net.Heal()
	for i := range h.node {
		h.start(i)
	}
	goal := h.decided + 2
	for t := 0; t < h.System.Settle && h.behind(goal) >= 0 && h.violation == nil; t++ {
		for i, n := range h.node {
			h.enter(i)
			n.Tick()
			if t%10 == i {
				h.Ops[0].Do(n, 0, 0)
			}
		}
		for range 3 {
			h.round()
		}
	}
	if i := h.behind(goal); i >= 0 {
		h.fail("progress", "node %d stays at slot %d of %d for %d ticks without faults", i, h.env[i].last, h.decided, h.System.Settle)
	}
	return h.violation
}
