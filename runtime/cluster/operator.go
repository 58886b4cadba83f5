package cluster

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Kill ends the process of a machine at once, and returns when it is down.
//
// Kill, Stop, Start, Use, Partition, Heal and Crashed are what an operator does. Clients, checks
// and operations may call them during a run. What they break stays broken until they repair it,
// or until the last step of the run is over. They do not count towards [Cluster.MostDown].
func (c *Cluster) Kill(machine string) { c.takeDown(scenario.Kill, machine) }

// Stop sends SIGTERM to a machine, kills it if it still runs ten seconds later, and returns
// when it is down. See [Cluster.Kill].
func (c *Cluster) Stop(machine string) { c.takeDown(scenario.Stop, machine) }

func (c *Cluster) takeDown(verb scenario.Verb, machine string) {
	h, m := c.operate(scenario.Action{Verb: verb, Target: scenario.Machines(machine)})
	for l, asked := &h.lives[m], now(); l.up && l.began <= asked; {
		h.awaitChange(forever)
	}
}

// Start starts a machine that is down, whatever has ended it. It returns when the process
// has begun, which may be before it listens, or when another fault keeps the machine down.
// With [Cluster.Ready] it also waits for that, up to [Cluster.Recovery]. See [Cluster.Kill].
func (c *Cluster) Start(machine string) {
	h, m := c.operate(scenario.Action{Verb: scenario.Start, Target: scenario.Machines(machine)})
	for l := &h.lives[m]; !l.up && later(l.back, h.held(m, now())) <= now(); {
		h.awaitChange(soonest())
	}
	if l := &h.lives[m]; l.starting() {
		for until := now() + c.Recovery; l.starting() && now() < until; {
			h.awaitChange(until)
		}
	}
}

// Use makes a machine run another of its versions from its next start on. See [Cluster.Upgrade].
func (c *Cluster) Use(machine, version string) {
	a := scenario.Action{Verb: scenario.Upgrade, Target: scenario.Machines(machine), Name: version}
	h, s := c.operatorStep(a)
	effects[a.Verb](h, s, now(), s.target.machines)
	lifecycle("the harness: " + machine + " will run " + version)
}

// Partition makes all packets between two groups of machines get lost. Clients are on the
// machine "harness". See [Cluster.Kill].
func (c *Cluster) Partition(some, others []string) {
	c.operate(scenario.Action{Verb: scenario.Partition, Target: scenario.Machines(some...), Other: scenario.Machines(others...)})
}

// Heal ends all faults of the network, the disks and the clocks, and all pauses. Machines that
// are down stay so. See [Cluster.Kill].
func (c *Cluster) Heal() { c.operate(scenario.Action{Verb: scenario.Heal}) }

// Crashed returns the machines that are down. See [Cluster.Kill].
func (c *Cluster) Crashed() (machines []string) {
	h := c.harness("Crashed")
	for _, m := range h.names.servers().numbers() {
		if !h.lives[m].up {
			machines = append(machines, h.names[m])
		}
	}
	return machines
}

// Operation adds something that the step "do NAME on MACHINE" of a scenario does, such as to
// ask a server for a snapshot. It runs on the machine of the clients, in a goroutine of its own.
func (c *Cluster) Operation(name string, do func(machine string)) {
	if do == nil {
		do = func(string) { orMisuse("Operation", nil)() }
	}
	c.operationNames, c.operations = append(c.operationNames, name), append(c.operations, do)
}

// operate takes an action, and returns when it has effect, with its first machine.
func (c *Cluster) operate(a scenario.Action) (h *harness, machine int) {
	a.For = scenario.Open
	h, s := c.operatorStep(a)
	at := soonest()
	h.act(s, at, s.target.machines, s.other.machines)
	record(abi.Record{Kind: abi.RecordLifecycle, At: int64(at)}, "", "the harness: "+a.String())
	sleepUntil(at)
	if all := s.target.machines.numbers(); len(all) > 0 {
		machine = all[0]
	}
	return h, machine
}

func (c *Cluster) operatorStep(a scenario.Action) (*harness, *step) {
	h, s := c.harness(a.Verb.String()), &step{number: -1}
	k := &compiler{Cluster: c, names: h.names}
	if k.action(s, &a, scenario.Pos{}); k.err != nil {
		panic("cluster: " + a.Verb.String() + ": " + k.err.Msg)
	}
	return h, s
}

func (c *Cluster) harness(call string) *harness {
	if m, _ := who(); c.running == nil || m != 0 {
		panic("cluster: " + call + " is for a run (call it from a client, a check or an operation)")
	}
	return c.running
}

// Upgrade adds a later version to a machine of [Cluster.Program]: another main package, or the
// same one with @VERSION after its path. It gets the same arguments and the same disk. The
// path has to be a string literal.
//
// A search then restarts the machine with its next version now and then, and with the one
// before if the faults include [Downgrade]. Scenarios and [Cluster.Use] name a version by what
// follows the @, or else by its path.
func (c *Cluster) Upgrade(machine, path string) {
	c.upgrades = append(c.upgrades, variable{machine, path})
}

func versionOf(path string) string { return path[strings.IndexByte(path, '@')+1:] }

// version returns the index of the version with a name, or -1.
func (m *machine) version(name string) int { return index(m.versionNames(), name) }

func (m *machine) versionNames() (names []string) {
	for _, path := range m.versions {
		names = append(names, versionOf(path))
	}
	return names
}
