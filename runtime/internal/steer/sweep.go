package steer

import (
	"math/bits"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/defaults"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A delay is the range of times from a trigger to its injection.
type delay struct {
	fault.Range
	weight     float64
	abruptOnly bool // other faults would not differ from those without a delay
}

var delays = []delay{
	{weight: 5},
	{Range: fault.Times(100*time.Microsecond, 2*time.Millisecond), weight: 1, abruptOnly: true},
	{Range: fault.Times(2*time.Millisecond, 20*time.Millisecond), weight: 0.7, abruptOnly: true},
	{Range: fault.Times(20*time.Millisecond, 300*time.Millisecond), weight: 1},
}

// The weights of targets. The machine at the state is the likeliest to be in the middle of something.
const (
	itWeight    = 4
	otherWeight = 2   // of all other machines, one at a time
	groupWeight = 0.4 // of its peers together, and of all machines

	clientsShare = 0.5 // of the weight of the links to its peers, for each direction of that to the clients
)

// backgroundWeight is that of calls, if clients make the same all the time.
const backgroundWeight = 0.25

// A row is what the sweep tries at each state: a move, a target and a delay.
type row struct {
	verb    scenario.Verb
	move    *fault.Move
	inbound bool // on the links from the target's peers
	clients bool // these are the clients, and not the other servers
	target  scenario.TargetKind
	next    int  // of a Named target: so many machines after that of the trigger
	atSite  bool // a delay that every machine may have; see sites.go
	delay   *delay
	weight  float64
}

// rowsFor returns the rows for all moves that a cluster allows and that are swept. The first one waits.
func rowsFor(c *schedule.Spec) (rows []row) {
	for v := range fault.Moves {
		m := &fault.Moves[v]
		if !c.Allows(m) || m.Sweep.Skip != "" {
			continue
		}
		for _, r := range targetsOf(m, len(c.Machines)) {
			if r.verb, r.move = scenario.Verb(v), m; r.verb == scenario.Do && !c.HasWorkload() {
				r.weight *= backgroundWeight
			}
			for _, r := range r.links(len(c.Machines), c.Clients || len(c.Operations) > 0) {
				if !r.clients || !m.Sweep.Clients || c.DegradesClientLinks() {
					rows = append(rows, r.delayed()...)
				}
			}
		}
	}
	assert(rows[0].verb == scenario.Wait, "the first row does not wait")
	return rows
}

// atTrigger reports whether a move can only be made where and when its trigger comes.
func atTrigger(m *fault.Move) bool { return m.Bare || m.Has(fault.OnGoroutine) }

// abrupt reports whether a move ends a process at an exact instant.
func abrupt(m *fault.Move) bool { return m.Has(fault.Crashes) && !m.Has(fault.Graceful) }

func targetsOf(m *fault.Move, machines int) []row {
	all := []row{{target: scenario.It, weight: itWeight}}
	if atTrigger(m) {
		return all
	}
	for next := 1; next < machines; next++ {
		all = append(all, row{target: scenario.Named, next: next, weight: otherWeight / float64(machines-1)})
	}
	if machines > 2 && m.Link == "" && m.Name != fault.Version && m.Name != fault.Operation { // a version or a call is for one machine
		all = append(all, row{target: scenario.Peers, weight: groupWeight})
	}
	if machines > 1 && abrupt(m) {
		all = append(all, row{target: scenario.All, weight: groupWeight})
	}
	return all
}

// links returns the row with each far end and direction that suits its move.
func (r row) links(machines int, hasClients bool) (rows []row) {
	add := func(clients, inbound bool, share float64) {
		link := r
		link.clients, link.inbound, link.weight = clients, inbound, share*r.weight
		rows = append(rows, link)
	}
	sweep, alone := r.move.Sweep, machines == 1 && r.move.Link != ""
	if add(alone, false, 1); sweep.Inbound || alone && sweep.Clients {
		add(alone, true, 1)
	}
	if sweep.Clients && hasClients && !alone {
		add(true, false, clientsShare)
		add(true, true, clientsShare)
	}
	return rows
}

// delayed returns the row with each delay that suits its move.
func (r row) delayed() (rows []row) {
	weight := r.weight * r.move.Sweep.Weight
	for i := range delays {
		r.delay, r.weight = &delays[i], weight*delays[i].weight
		if r.delay.Max > 0 && atTrigger(r.move) || r.delay.abruptOnly && !abrupt(r.move) {
			continue
		}
		rows = append(rows, r)
	}
	return rows
}

// tries is how far the sweep of one state has got. All parts of a campaign go through the same
// sequence of rows, and each takes its own share of it.
type tries struct {
	count []uint32
	due   []float64

	// The tries of a row grow with the root of its weight, so that the lightest come before the
	// heaviest have had many. That is for a record: its few prefixes make repetitions alike.
	broad bool
}

// triesOf returns how far the sweep of a state has got with some rows. Settings may change those.
func (c *cell) triesOf(rows []row) *tries {
	for _, t := range c.tries {
		if len(t.count) == len(rows) {
			return t
		}
	}
	c.tries = append(c.tries, &tries{broad: c.topic.Ranked})
	return c.tries[len(c.tries)-1]
}

// next returns the index of the row that is tried least for its weight.
func (t *tries) next(rows []row, key uint64, part, parts int) (mine int) {
	due := func(i int) float64 {
		// From 0.5 to 1 ahead of its count, so that rows of one weight have another order at each state.
		n := float64(t.count[i]) + 0.5 + float64(ijon.HashUint(key, uint64(i))%1024)/2048
		if t.broad {
			n *= n
		}
		return n / rows[i].weight
	}
	if t.count == nil {
		t.count, t.due = make([]uint32, len(rows)), make([]float64, len(rows))
		for i := range rows {
			t.due[i] = due(i)
		}
	}
	// The parts take turns in being first, or one would never get the heaviest row.
	part = (part + int(key%uint64(parts))) % parts
	for p := 0; p < parts; p++ {
		least := 0
		for i, d := range t.due {
			if d < t.due[least] {
				least = i
			}
		}
		t.count[least]++
		if t.due[least] = due(least); p == part {
			mine = least
		}
	}
	return mine
}

// A try is a row with its amounts.
type try struct {
	*row
	after, lasts time.Duration
	amount       int64
	back         bool // to the version before, if there is a choice
	call         operation.Call
}

// between returns a time whose logarithm is uniform.
func between(r *mutate.RNG, least, most time.Duration) time.Duration {
	return fault.Times(least, most).Time(r)
}

// longestFaults has the limits that a run draws from. Short ones allow more injections for the cost, and long
// ones let machines fall behind.
var longestFaults = []time.Duration{300 * time.Millisecond, time.Second, 4 * time.Second, 4 * time.Second}

// shortestFault is how long a fault of the sweep lasts at least.
const shortestFault = 25 * time.Millisecond

func (r *row) draw(rng *mutate.RNG, longest time.Duration) try {
	t := try{row: r, after: r.delay.Time(rng), lasts: between(rng, shortestFault, longest), amount: r.move.Sweep.Amount.Draw(rng, r.move.Unit)}
	switch {
	case r.move.Has(fault.OnGoroutine):
		t.lasts = time.Duration(t.amount)
	case r.move.Lasts == "":
		t.lasts = 0
	case r.move.Name == fault.Version:
		t.back = rng.Intn(2) == 1
	}
	return t
}

// victim returns the machine of a try that has one.
func (t *try) victim(it, machines int) int { return (it + t.next) % machines }

// victims returns the machines of the try's target.
func (t *try) victims(it, machines int) uint64 {
	all := uint64(1)<<uint(machines) - 1
	switch t.target {
	case scenario.Peers:
		return all &^ (1 << uint(it))
	case scenario.All:
		return all
	}
	return 1 << uint(t.victim(it, machines))
}

// version returns the one that the try's machine changes to, or "" if there is none. A machine
// that is down has none: it could skip a version without having run it.
func (t *try) version(c *schedule.Spec, at *Stop) string {
	m := t.victim(at.It, len(c.Machines))
	if v, ok := c.NextVersion(m, at.Versions[m], t.back); ok && at.Down>>uint(m)&1 == 0 {
		return c.Versions[m][v]
	}
	return ""
}

// fits reports whether the try has an effect, and keeps to the cluster's faults and versions, and its
// limit of machines that are down.
func (t *try) fits(c *schedule.Spec, at *Stop) bool {
	if a := t.action(c, at); !c.Acts(&a, at.It, at.Off) {
		return false
	}
	if t.move.Name == fault.Version && t.version(c, at) == "" {
		return false
	}
	if t.move.Has(fault.OnGoroutine) && (at.Clients || at.Triggered) {
		return at.Waits && (!at.Clients || defaults.Preemptions.On())
	}
	return !t.move.Has(fault.Stops) || c.MostDown == 0 || bits.OnesCount64(at.Down|t.victims(at.It, len(c.Machines))) <= c.MostDown
}

// action returns the try for the machine of the latest trigger.
func (t *try) action(c *schedule.Spec, at *Stop) scenario.Action {
	if t.move.Bare {
		return scenario.Action{Verb: t.verb}
	}
	assert(0 <= at.It && at.It < len(c.Machines), "an injection without a trigger")
	a := scenario.Action{Verb: t.verb, Target: scenario.Target{Kind: t.target}, By: time.Duration(t.amount), For: t.lasts}
	victim := t.victim(at.It, len(c.Machines))
	if t.target == scenario.Named {
		a.Target.Names = []string{c.Machines[victim]}
	}
	switch {
	case t.clients && t.inbound:
		a.Target, a.Other = scenario.Machines(scenario.Clients), a.Target
	case t.clients:
		a.Other = scenario.Machines(scenario.Clients)
	case t.inbound && t.target == scenario.It:
		a.Target, a.Other = scenario.Target{Kind: scenario.Peers}, a.Target
	case t.inbound:
		a.Target, a.Other = scenario.Machines(append(c.Machines[:victim:victim], c.Machines[victim+1:]...)...), a.Target
	case t.move.Link != "":
		a.Other.Kind = scenario.Peers
	case t.move.Name == fault.Version:
		a.Name = t.version(c, at)
	case t.move.Name == fault.Operation:
		a.Name, a.Args = t.call.Name, t.call.Args
	}
	if t.move.Unit == fault.Share {
		a.By, a.Loss = 0, int(t.amount)
	}
	if t.move.Lasts == "" {
		a.For = scenario.Open
	}
	if !t.atSite {
		c.Restrict(&a, at.It)
	}
	if at.Clients && !t.move.Has(fault.OnGoroutine) {
		if a.Target = byName(a.Target, c.Machines, at.It); a.Other.Kind == scenario.It {
			a.Other = byName(a.Other, c.Machines, at.It)
		}
	}
	return a
}
