package schedule

import (
	"math"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

const (
	loseOneIn = 4 // runs leaves a machine down, if there are checks for that
	rareOneIn = 4 // crashes of an aimed search still waits for a rare operation

	never = time.Duration(math.MaxInt64)
)

func (c *Spec) losesOne(seed uint64) bool { return c.WithoutOne && seed%loseOneIn == 0 }

// A converter makes a step of each event, within the limits of the cluster.
type converter struct {
	*Spec
	seed     uint64
	aimed    bool                       // windows wait for aimed code
	begun    bool                       // there is a step before this one
	lose     bool                       // the next machine that crashes stays down, for WithoutOne
	up       [MaxMachines]time.Duration // when each machine works again
	versions [MaxMachines]int           // that each runs
}

// Scenario returns the scenario that the schedule stands for.
func (s *Schedule) Scenario() *scenario.Scenario {
	out := &scenario.Scenario{Seed: s.seed, Think: s.think, Until: s.begin + LeastTime, Machines: s.spec.Machines, Set: s.spec.Chosen()}
	c := converter{Spec: s.spec, seed: s.seed, aimed: s.spec.Aimed, lose: s.spec.losesOne(s.seed)}
	// The last step is what another event would begin with: up to there the run is the same with one.
	for _, e := range append(s.events, event{kind: &kinds[0], at: s.next}) {
		out.Steps, c.begun = append(out.Steps, c.step(e)), true
		if end := e.at + e.lasts; end > out.Until {
			out.Until = end
		}
	}
	c.widen(out)
	return out
}

// step returns the step of an event. It only waits if the cluster's limits forbid the event.
func (c *converter) step(e event) scenario.Step {
	m, wait := e.move, scenario.Step{At: e.at, Seed: e.seed}
	if e.verb == scenario.Wait || !c.Allows(m) || m.Has(fault.AtStart) && c.begun {
		return wait
	}
	s := wait
	s.Action = scenario.Action{Verb: e.verb, Target: scenario.Machines(c.Machines[e.machine]), For: e.lasts}
	switch {
	case e.crashesSoon():
		s.Delay = time.Duration(e.amount)
	case m.Unit == fault.Share:
		s.Loss = int(e.amount)
	default:
		s.By = time.Duration(e.amount)
	}
	if m.Link != "" && !c.link(&s.Action, e) || m.Has(fault.Stops) && !c.takeDown(&s, e) {
		return wait
	}
	if e.Shape == fault.Soon {
		c.window(&s, e)
	}
	return s
}

// takeDown notes that the event's machine does no work for a while, and what it runs then. It
// reports false if the machine is down already, too many others are, or it has no other version.
func (c *converter) takeDown(s *scenario.Step, e event) bool {
	down := 0
	for _, until := range c.up {
		if until > e.at {
			down++
		}
	}
	if c.up[e.machine] > e.at || c.MostDown > 0 && down >= c.MostDown {
		return false
	}
	if e.move.Name == fault.Version {
		v, ok := c.NextVersion(e.machine, c.versions[e.machine], e.choice%2 == 1)
		if !ok {
			return false
		}
		s.Name, c.versions[e.machine] = c.Versions[e.machine][v], v
	}
	exiting := time.Duration(e.amount) // the longest that the process outlives the event
	if exiting == 0 {
		exiting = e.move.Deadline
	}
	c.up[e.machine] = e.at + e.lasts + exiting
	if c.lose && e.move.Has(fault.Permanent) && e.Shape != fault.Soon {
		c.lose, s.For, c.up[e.machine] = false, scenario.Ever, never
	}
	return true
}

// clients stands for the machine of the harness among the indexes of Spec.Machines.
const clients = -1

// machines returns the target of all machines with some property.
func (c *converter) machines(has func(m int) bool) scenario.Target {
	t := scenario.Machines()
	if has(clients) {
		t.Names = append(t.Names, scenario.Clients)
	}
	for m, name := range c.Machines {
		if has(m) {
			t.Names = append(t.Names, name)
		}
	}
	return t
}

// link gives an action on the event's machine the two ends of its shape. It reports whether
// both have a machine.
func (c *converter) link(a *scenario.Action, e event) bool {
	var far func(m int) bool
	switch e.Shape {
	case fault.ToServers:
		far = func(m int) bool { return m != clients }
	case fault.ToOne:
		other := e.choice % len(c.Machines)
		if other == e.machine {
			other = clients
		}
		far = func(m int) bool { return m == other }
	case fault.ToOneOrAll:
		other := clients + e.choice%(1+len(c.Machines))
		far = func(m int) bool { return m != e.machine && (m == other || other == e.machine) }
	case fault.Isolate:
		withClients := e.choice/directions%2 == 1
		far = func(m int) bool { return m != e.machine && (m != clients || withClients) }
	case fault.Halves:
		a.Target = c.machines(func(m int) bool { return m != clients && e.choice>>uint(m)&1 == 1 })
		far = func(m int) bool { return m != clients && e.choice>>uint(m)&1 == 0 }
	}
	a.Other = c.machines(far)
	if direction := e.choice % directions; e.Shape == fault.Isolate && direction != bothWays {
		if a.Verb = scenario.Block; direction == inbound {
			a.Target, a.Other = a.Other, a.Target
		}
	}
	return len(a.Target.Names) > 0 && len(a.Other.Names) > 0
}

// The directions in which a machine is isolated. The third is outbound.
const (
	bothWays   = 0
	inbound    = 1
	directions = 3
)

// window makes a step wait for a rare operation, or for aimed code, while the event lasts.
func (c *converter) window(s *scenario.Step, e event) {
	s.When = &scenario.Trigger{State: scenario.State{Kind: scenario.Rare}, On: s.Target, Nth: 1, Until: e.at + e.lasts}
	if c.aimed && (!e.crashesSoon() || ijon.HashUint(c.seed, e.seed)%rareOneIn != 0) {
		s.When.Kind = scenario.Aimed
	}
	s.Target, s.For = scenario.Target{Kind: scenario.It}, scenario.Open
}

// widen keeps a window for aimed code open until the next one of its kind on the machine, or
// the end: the code may seldom run. The first step waits from the start on, for what a machine
// does only then. If the machines that are down are limited, a crash keeps to its own time.
func (c *Spec) widen(in *scenario.Scenario) {
	type key struct {
		machine string
		stops   bool
	}
	next := map[key]time.Duration{}
	for i := len(in.Steps) - 1; i >= 0; i-- {
		s := &in.Steps[i]
		stops := fault.Moves[s.Verb].Has(fault.Stops)
		if s.When == nil || s.When.Kind != scenario.Aimed || stops && c.MostDown > 0 {
			continue
		}
		k := key{s.When.On.Names[0], stops}
		until, known := next[k]
		if !known {
			until = in.Until
		}
		s.For, s.When.Until, next[k] = s.When.Until-s.At, until, s.At
		if i == 0 {
			s.At = 0
		}
	}
}
