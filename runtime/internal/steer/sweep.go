package steer

import (
	"math"
	"math/bits"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A fault is a kind of strike.
type fault struct {
	verb    scenario.Verb
	weight  float64
	stops   bool // the target does no work meanwhile
	crashes bool
	link    bool // between the target and its peers
	inbound bool
}

// The weights say what is tried first. Most bugs need a crash or a delay at one statement.
var faults = []fault{
	{verb: scenario.Wait, weight: 2},
	{verb: scenario.Kill, weight: 4, stops: true, crashes: true},
	{verb: scenario.PowerCut, weight: 5, stops: true, crashes: true},
	{verb: scenario.Delay, weight: 12},
	{verb: scenario.Pause, weight: 2, stops: true},
	{verb: scenario.Stop, weight: 1.5, stops: true},
	{verb: scenario.Partition, weight: 4, link: true},
	{verb: scenario.Block, weight: 1, link: true},
	{verb: scenario.Block, weight: 1, link: true, inbound: true},
	{verb: scenario.Reset, weight: 1, link: true},
	{verb: scenario.Slow, weight: 0.5, link: true},
	{verb: scenario.FailDisk, weight: 1, stops: true},
	{verb: scenario.FillDisk, weight: 1, stops: true},
	{verb: scenario.SlowDisk, weight: 1},
	{verb: scenario.Skew, weight: 1},
	{verb: scenario.Wipe, weight: 1, stops: true, crashes: true},
	{verb: scenario.Corrupt, weight: 1, stops: true, crashes: true},
}

// A delay is the range of times from a trigger to its strike.
type delay struct {
	least, most time.Duration
	weight      float64
	crashOnly   bool // other faults would not differ from none
}

var delays = []delay{
	{0, 0, 5, false},
	{100 * time.Microsecond, 2 * time.Millisecond, 1, true},
	{2 * time.Millisecond, 20 * time.Millisecond, 0.7, true},
	{20 * time.Millisecond, 300 * time.Millisecond, 1, false},
}

// A row is what the sweep tries at each state: a fault, a target and a delay.
type row struct {
	*fault
	target scenario.TargetKind
	next   int // of a Named target: so many machines after that of the trigger
	delay  *delay
	weight float64
}

// rowsFor returns the rows for the allowed verbs and a number of machines.
func rowsFor(verbs []scenario.Verb, machines int) (rows []row) {
	allowed := map[scenario.Verb]bool{scenario.Wait: true}
	for _, v := range verbs {
		allowed[v] = true
	}
	for i := range faults {
		f := &faults[i]
		if !allowed[f.verb] || f.link && machines == 1 {
			continue
		}
		for _, r := range targetsOf(f, machines) {
			for k := range delays {
				d := &delays[k]
				if k == 0 || f.verb != scenario.Wait && f.verb != scenario.Delay && (f.crashes || !d.crashOnly) {
					rows = append(rows, row{f, r.target, r.next, d, f.weight * r.weight * d.weight})
				}
			}
		}
	}
	return rows
}

func targetsOf(f *fault, machines int) []row {
	all := []row{{target: scenario.It, weight: 4}}
	if f.verb == scenario.Wait || f.verb == scenario.Delay {
		return all
	}
	for next := 1; next < machines; next++ {
		all = append(all, row{target: scenario.Named, next: next, weight: 2 / float64(machines-1)})
	}
	if machines > 2 && !f.link {
		all = append(all, row{target: scenario.Peers, weight: 0.4})
	}
	if machines > 1 && f.crashes {
		all = append(all, row{target: scenario.All, weight: 0.4})
	}
	return all
}

// tries is how far the sweep of one state has got. All parts of a campaign go through the same
// sequence of rows, and each takes its own share of it.
type tries struct {
	count []uint32
	due   []float64

	// The tries of a row grow with the root of its weight, so that the lightest come before the
	// heaviest have had many. That is for a record: its few ways make repetitions alike.
	broad bool
}

// next returns the index of the row that is tried least for its weight.
func (t *tries) next(rows []row, key uint64, part, parts int) (mine int) {
	due := func(i int) float64 {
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
	after, by, lasts time.Duration
}

// between returns a time whose logarithm is uniform, in whole microseconds.
func between(r *mutate.RNG, least, most time.Duration) time.Duration {
	if least == most {
		return least
	}
	d := time.Duration(float64(least) * math.Pow(float64(most)/float64(least), float64(r.Intn(1024))/1023))
	unit := time.Microsecond // two or three digits are enough for a reader
	for d >= 200*unit {
		unit *= 10
	}
	return d.Round(unit)
}

// paces are the longest faults of a trip. Short ones allow more strikes for the cost, and long
// ones let machines fall behind.
var paces = []time.Duration{300 * time.Millisecond, time.Second, 4 * time.Second, 4 * time.Second}

func (r *row) draw(rng *mutate.RNG, pace time.Duration) try {
	t := try{row: r, after: between(rng, r.delay.least, r.delay.most), lasts: between(rng, 25*time.Millisecond, pace)}
	switch r.verb {
	case scenario.Delay:
		t.by = between(rng, 10*time.Millisecond, 6*time.Second)
		t.lasts = t.by
	case scenario.Stop, scenario.Slow, scenario.SlowDisk:
		t.by = between(rng, 2*time.Millisecond, time.Second)
	case scenario.Skew:
		t.by = between(rng, 10*time.Millisecond, 8*time.Second) * time.Duration(1-2*rng.Intn(2))
	case scenario.Wait, scenario.Reset:
		t.lasts = 0
	}
	return t
}

// victims returns the machines of the try's target.
func (t *try) victims(it, machines int) uint64 {
	all := uint64(1)<<uint(machines) - 1
	switch t.target {
	case scenario.Peers:
		return all &^ (1 << uint(it))
	case scenario.All:
		return all
	}
	return 1 << uint((it+t.next)%machines)
}

// fits reports whether the try keeps to the limit of machines that are down.
func (t *try) fits(c *Config, at *Stop) bool {
	return !t.stops || c.MostDown == 0 || bits.OnesCount64(at.Down|t.victims(at.It, len(c.Machines))) <= c.MostDown
}

// action returns the try for the machine of the latest trigger.
func (t *try) action(machines []string, it int) scenario.Action {
	if t.verb == scenario.Wait {
		return scenario.Action{}
	}
	a := scenario.Action{Verb: t.verb, Target: scenario.Target{Kind: t.target}, By: t.by, For: t.lasts}
	victim := (it + t.next) % len(machines)
	if t.target == scenario.Named {
		a.Target.Names = []string{machines[victim]}
	}
	switch {
	case t.inbound && t.target == scenario.It:
		a.Target, a.Other = scenario.Target{Kind: scenario.Peers}, a.Target
	case t.inbound:
		a.Target, a.Other = scenario.Machines(append(append([]string(nil), machines[:victim]...), machines[victim+1:]...)...), a.Target
	case t.link:
		a.Other.Kind = scenario.Peers
	}
	if t.verb == scenario.Delay || t.verb == scenario.Reset {
		a.For = scenario.Open // they have no duration
	}
	return a
}
