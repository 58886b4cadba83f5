package cluster

import (
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// An eventKind is what the first byte of an event selects.
type eventKind struct {
	ijon.Kind
	fault  Faults
	window bool // it waits for a rare operation: what a crash breaks was mostly done just before
	step   func(c *converter, e event)
}

// kinds are the kinds of event. Stored inputs select them by position, so new ones go last.
var kinds = []eventKind{
	{ijon.Kind{Name: "wait", Weight: 1, Idle: true}, ^Faults(0), false, func(*converter, event) {}},
	{onMachine("kill", 3), Kill, false, down(scenario.Kill)},
	{onMachine("kill soon", 4), Kill, true, crashSoon(scenario.Kill)},
	{onMachine("power", 3), Power, false, down(scenario.PowerCut)},
	{onMachine("power soon", 4), Power, true, crashSoon(scenario.PowerCut)},
	{onMachine("pause", 2), Pause, false, down(scenario.Pause)},
	{onMachine("late soon", 4), Pause, true, (*converter).delay},
	{onMachine("isolate", 3), Cut, false, (*converter).isolate},
	{onLink("cut", 3), Cut, false, (*converter).cutLink},
	{ijon.Kind{Name: "split", Weight: 2}, Cut, false, (*converter).split},
	{onMachine("lossy", 1), Cut, false, (*converter).lossy},
	{onMachine("reset", 2), Cut, false, (*converter).reset},
	{onMachine("slow", 2), Slow, false, (*converter).slow},
	{onMachine("slow disk", 1), Slow, false, func(c *converter, e event) { c.act(scenario.SlowDisk, e).By = little(e.b) }},
	{onMachine("broken disk", 1), Disk, false, down(scenario.FailDisk)},
	{onMachine("full disk", 1), Disk, false, down(scenario.FillDisk)},
	{onMachine("clock", 1), Clock, false, (*converter).skew},
	{onMachine("stop", 2), Stop, false, (*converter).stop},
	{onMachine("join", 1), Join, false, (*converter).join},
	{onMachine("wipe", 1), Wipe, false, down(scenario.Wipe)},
	{onMachine("corrupt", 1), Corrupt, false, down(scenario.Corrupt)},
	{onMachine("upgrade", 4), Upgrade | Downgrade, false, (*converter).upgrade},
}

func onMachine(name string, weight int) ijon.Kind {
	return ijon.Kind{Name: name, Weight: weight, Fields: []ijon.Field{ijon.FieldNode}}
}

func onLink(name string, weight int) ijon.Kind {
	return ijon.Kind{Name: name, Weight: weight, Fields: []ijon.Field{ijon.FieldNode, ijon.FieldNode}}
}

// little is up to a second.
func little(b byte) time.Duration { return scale(b, 125*time.Microsecond) }

// leastTime is how long a run without faults lasts, after the start.
const leastTime = 2 * time.Second

// A converter makes a scenario of a schedule: a step of each event. An event that the
// cluster's settings forbid becomes a step that waits.
type converter struct {
	*Cluster
	*scenario.Scenario
	names    roster
	aimed    bool                           // the search is aimed at some code
	lose     bool                           // the next machine that crashes stays down, for WithoutOne
	up       [1 + maxMachines]time.Duration // when each machine works again
	versions [1 + maxMachines]int           // that each runs
}

// convert returns the scenario that a schedule stands for.
func (c *Cluster) convert(s *schedule, aimed bool) *scenario.Scenario {
	out := &scenario.Scenario{Seed: s.seed, Think: s.pause, Until: s.begin + leastTime, Machines: c.roster()[1:]}
	v := &converter{Cluster: c, Scenario: out, names: c.roster(), aimed: aimed, lose: len(c.without) > 0 && s.seed%4 == 0}
	for _, e := range s.events {
		out.Steps = append(out.Steps, scenario.Step{At: e.at, Seed: uint64(e.salt)})
		if k := kinds[e.kind]; c.Faults&k.fault != 0 {
			k.step(v, e)
		}
		out.Until = later(out.Until, e.at+e.lasts)
	}
	// What another event would begin with: up to here the run is the same with one.
	out.Steps = append(out.Steps, scenario.Step{At: s.next})
	out.Until = later(out.Until, s.next)
	v.widen()
	return out
}

func later(a, b time.Duration) time.Duration {
	if a > b {
		return a
	}
	return b
}

// widen keeps a window for aimed code open until the next one of its kind on the machine, or
// the end: the code may seldom run. The first step waits from the start on, for what a machine
// does only then. If the machines that are down are limited, a crash keeps to its own time.
func (c *converter) widen() {
	type key struct {
		machine string
		delays  bool
	}
	next := map[key]time.Duration{}
	for i := len(c.Steps) - 1; i >= 0; i-- {
		s := &c.Steps[i]
		if s.When == nil || s.When.Kind != scenario.Aimed || s.Verb != scenario.Delay && c.MostDown > 0 {
			continue
		}
		k := key{s.When.On.Names[0], s.Verb == scenario.Delay}
		until, known := next[k]
		if !known {
			until = c.Until
		}
		s.For, s.When.Until, next[k] = s.When.Until-s.At, until, s.At
		if i == 0 {
			s.At = 0
		}
	}
}

func (c *converter) step() *scenario.Step { return &c.Steps[len(c.Steps)-1] }

func (c *converter) number(b byte) int { return 1 + int(b)%len(c.machines) }

func (c *converter) machine(b byte) set { return only(c.number(b)) }

func (c *converter) target(s set) scenario.Target { return scenario.Machines(c.names.of(s)...) }

// act makes the step do something to the event's machine.
func (c *converter) act(verb scenario.Verb, e event) *scenario.Step {
	s := c.step()
	s.Action = scenario.Action{Verb: verb, Target: c.target(c.machine(e.a)), For: e.lasts}
	return s
}

// link makes the step do something between machines.
func (c *converter) link(verb scenario.Verb, e event, from, to set) *scenario.Step {
	s := c.act(verb, e)
	s.Target, s.Other = c.target(from), c.target(to)
	return s
}

// reserve notes that the event's machine does no work until some time after the event. It
// reports false if the machine is down already, or too many others are.
func (c *converter) reserve(e event, more time.Duration) bool {
	m, others := c.number(e.a), 0
	for _, until := range c.up {
		if until > e.at {
			others++
		}
	}
	if c.up[m] > e.at || c.MostDown > 0 && others >= c.MostDown {
		return false
	}
	c.up[m] = e.at + e.lasts + more
	return true
}

// down is a fault during which a machine does no work.
func down(verb scenario.Verb) func(*converter, event) {
	return func(c *converter, e event) {
		if !c.reserve(e, 0) {
			return
		}
		if s := c.act(verb, e); c.lose && (verb == scenario.Kill || verb == scenario.PowerCut) {
			c.lose, s.For, c.up[c.number(e.a)] = false, scenario.Ever, forever
		}
	}
}

// crashSoon is a crash up to a quarter of a second after a rare operation. One in four
// comes at once, before the next operation.
func crashSoon(verb scenario.Verb) func(*converter, event) {
	return func(c *converter, e event) {
		delay := scale(e.b, 32*time.Microsecond)
		if e.b%4 == 0 {
			delay = 0
		}
		if c.reserve(e, delay) {
			c.window(verb, e, c.aimed && stepSeed(c.Seed, uint64(e.salt))&3 != 0).Delay = delay
		}
	}
}

// window makes the step wait for a rare operation, or for aimed code, while the event lasts.
func (c *converter) window(verb scenario.Verb, e event, aimed bool) *scenario.Step {
	s := c.act(verb, e)
	s.When = &scenario.Trigger{State: scenario.State{Kind: scenario.Rare}, On: s.Target, Nth: 1, Until: e.at + e.lasts}
	if aimed {
		s.When.Kind = scenario.Aimed
	}
	s.Target, s.For = scenario.Target{Kind: scenario.It}, scenario.Open
	return s
}

// delay delays goroutines by up to a quarter of a second. At aimed code the delay is long,
// or nothing else would happen meanwhile.
func (c *converter) delay(e event) {
	if c.aimed {
		e.b = 128 + e.b/2
	}
	c.window(scenario.Delay, e, c.aimed).By = scale(e.b, 32*time.Microsecond)
}

// isolate partitions one machine from the others, both ways or one. Clients may still reach it.
func (c *converter) isolate(e event) {
	one := c.machine(e.a)
	others := c.names.servers() &^ one
	if e.b/3%2 == 1 {
		others |= clients
	}
	switch {
	case others == 0:
	case e.b%3 == 0:
		c.link(scenario.Partition, e, one, others)
	case e.b%3 == 1:
		c.link(scenario.Block, e, others, one)
	default:
		c.link(scenario.Block, e, one, others)
	}
}

// cutLink blocks the way from one machine to another one, or to the clients.
func (c *converter) cutLink(e event) {
	from, to := c.machine(e.a), c.machine(e.b)
	if from == to {
		to = clients
	}
	c.link(scenario.Block, e, from, to)
}

// split makes two halves that do not hear of each other. Clients reach both.
func (c *converter) split(e event) {
	half := (set(e.a) | set(e.b)<<8) << 1 & c.names.servers()
	if other := c.names.servers() &^ half; half != 0 && other != 0 {
		c.link(scenario.Partition, e, half, other)
	}
}

func (c *converter) lossy(e event) {
	c.link(scenario.Drop, e, c.machine(e.a), c.names.servers()).Loss = 1 + int(e.b)/4
}

func (c *converter) slow(e event) {
	c.link(scenario.Slow, e, c.machine(e.a), c.names.servers()).By = little(e.b)
}

// reset resets the connections of a machine, with one other or with all. Clients may lose
// theirs, too, and with them an answer.
func (c *converter) reset(e event) {
	one := c.machine(e.a)
	others := only(int(e.b)%len(c.names)) &^ one
	if others == 0 {
		others = (c.names.servers() | clients) &^ one
	}
	c.link(scenario.Reset, e, one, others)
}

// skew makes a clock wrong, by up to 8 seconds.
func (c *converter) skew(e event) {
	off := scale(e.b&^1, time.Millisecond)
	if e.b&1 == 1 {
		off = -off
	}
	c.act(scenario.Skew, e).By = off
}

// stop gives a server up to a second to shut down, so that some are killed in the middle.
func (c *converter) stop(e event) {
	if deadline := time.Millisecond + little(e.b); c.reserve(e, deadline) {
		c.act(scenario.Stop, e).By = deadline
	}
}

// join counts only as the first event: a later one may not change how the run begins.
func (c *converter) join(e event) {
	if len(c.Steps) == 1 && c.reserve(e, 0) {
		c.act(scenario.Join, e)
	}
}

// upgrade restarts a machine with its next version, or with the one before.
func (c *converter) upgrade(e event) {
	m := c.number(e.a)
	versions, v := c.machines[m-1].versions, c.versions[m]
	up, back := c.Faults&Upgrade != 0 && v+1 < len(versions), c.Faults&Downgrade != 0 && v > 0
	switch {
	case back && (!up || e.b%2 == 1):
		v--
	case up:
		v++
	default:
		return
	}
	if c.reserve(e, upgradeDeadline) {
		c.act(scenario.Upgrade, e).Name, c.versions[m] = versionOf(versions[v]), v
	}
}
