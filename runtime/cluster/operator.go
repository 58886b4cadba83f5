package cluster

import (
	"github.com/ijongo/ijongo/runtime/internal/harness"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/internal/spec"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Kill ends the process of a machine at once, and returns when it is down.
//
// Kill, PowerCut, Stop, Start, Use, Partition, Heal and Crashed are what an operator does. Clients, checks
// and operations may call them during a run. What they break stays broken until they repair it,
// or until the last step of the run is over. They do not count towards [Cluster.MostDown].
func (c *Cluster) Kill(machine string) { c.harness("kill").TakeDown(scenario.Kill, machine) }

// PowerCut is like [Cluster.Kill], and unsynced writes may be lost, also if the machine is down already.
func (c *Cluster) PowerCut(machine string) {
	c.harness("powercut").TakeDown(scenario.PowerCut, machine)
}

// Stop sends SIGTERM to a machine, kills it if it still runs after ten seconds or a longer
// [Cluster.Grace], and returns when it is down. See [Cluster.Kill].
func (c *Cluster) Stop(machine string) { c.harness("stop").TakeDown(scenario.Stop, machine) }

// Start starts a machine that is down, whatever has ended it. It returns when the process
// has begun, which may be before it listens, or when another fault keeps the machine down.
// With [Cluster.Ready] it also waits for that, up to [Cluster.Recovery]. See [Cluster.Kill].
func (c *Cluster) Start(machine string) { c.harness("start").Start(machine) }

// Use makes a machine run another of its versions from its next start on. See [Cluster.Upgrade].
func (c *Cluster) Use(machine, version string) { c.harness("upgrade").Use(machine, version) }

// Partition makes all packets between two groups of machines get lost. Clients are on the
// machine "harness". See [Cluster.Kill].
func (c *Cluster) Partition(some, others []string) {
	a := scenario.Action{Verb: scenario.Partition, Target: scenario.Machines(some...), Other: scenario.Machines(others...)}
	c.harness("partition").Operate(a)
}

// Heal ends all faults of the network, the disks and the clocks, and all pauses. Machines that
// are down stay so. See [Cluster.Kill].
func (c *Cluster) Heal() { c.harness("heal").Operate(scenario.Action{Verb: scenario.Heal}) }

// Crashed returns the machines that are down. See [Cluster.Kill].
func (c *Cluster) Crashed() (machines []string) { return c.harness("Crashed").Crashed() }

// Operation adds something that the step "do NAME on MACHINE" of a scenario does, such as to
// ask a server for a snapshot. It runs on the machine of the clients, in a goroutine of its own.
// No search calls it, since the checks may not survive that; see [Cluster.Move].
func (c *Cluster) Operation(name string, do func(machine string)) {
	if do == nil {
		do = func(string) { orMisuse("Operation", nil)() }
	}
	c.spec.Operations = append(c.spec.Operations, spec.Operation{
		Operation: operation.Operation{Name: name},
		Do:        func(machine string, _ scenario.Choices) error { do(machine); return nil },
	})
}

// Carry is for transports in memory, which no fault of the network touches by itself. It waits
// as long as a message takes from one machine to another one, and reports whether it arrives.
// Clients are on the machine "harness". It needs [Cluster.OneProcess].
func (c *Cluster) Carry(from, to string) bool {
	if !c.OneProcess || c.running == nil {
		panic("cluster: Carry is for a run of machines that share their memory (set OneProcess)")
	}
	return c.running.Carry(from, to)
}

func (c *Cluster) harness(call string) *harness.Harness {
	if m, _ := harness.Machine(); c.running == nil || m != 0 {
		panic("cluster: " + call + " is for a run (call it from a client, a check or an operation)")
	}
	return c.running
}
