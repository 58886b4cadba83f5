//go:build go1.27

package cluster

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Kill ends the process of a machine at once, and returns when it is down.
//
// Kill, PowerCut, Stop, Start, Use, Partition, Heal and Crashed let a harness act as an operator.
// Clients, checks and operations may call them during a run. A fault that the harness causes in
// this way lasts until the harness ends it, or until the last step of the run is over. It does not
// count towards [Cluster.MostDown].
func (c *Cluster) Kill(machine string) { c.harness("kill").Operator.TakeDown(scenario.Kill, machine) }

// PowerCut is like [Cluster.Kill], but writes that were not synced may be lost, even if the machine
// is already down.
func (c *Cluster) PowerCut(machine string) {
	c.harness("powercut").Operator.TakeDown(scenario.PowerCut, machine)
}

// Stop sends SIGTERM to a machine, kills it if it still runs after ten seconds or a longer
// [Cluster.Grace], and returns when it is down. See [Cluster.Kill].
func (c *Cluster) Stop(machine string) { c.harness("stop").Operator.TakeDown(scenario.Stop, machine) }

// Start starts a machine that is down, whatever has ended it. It returns when the process has
// begun, which may be before it listens, or when another fault keeps the machine down. With
// [Cluster.Ready] it also waits until the machine is ready, for up to [Cluster.Recovery]. See
// [Cluster.Kill].
func (c *Cluster) Start(machine string) { c.harness("start").Operator.Start(machine) }

// Use makes a machine run another of its versions from its next start on. See [Cluster.Upgrade].
func (c *Cluster) Use(machine, version string) { c.harness("upgrade").Operator.Use(machine, version) }

// Partition drops all packets between two groups of machines. Clients are on the machine "harness".
// See [Cluster.Kill].
func (c *Cluster) Partition(some, others []string) {
	a := scenario.Action{Verb: scenario.Partition, Target: scenario.Machines(some...), Other: scenario.Machines(others...)}
	c.harness("partition").Operator.Operate(a)
}

// Heal ends all faults of the network, the disks and the clocks, and all pauses. It does not start
// the machines that are down. See [Cluster.Kill].
func (c *Cluster) Heal() { c.harness("heal").Operator.Operate(scenario.Action{Verb: scenario.Heal}) }

// Crashed returns the machines that are down. See [Cluster.Kill].
func (c *Cluster) Crashed() (machines []string) { return c.harness("Crashed").Operator.Crashed() }

// Operation adds an operation for the scenarios that you write yourself, such as asking a server
// for a snapshot. The step "do NAME on MACHINE" calls it on the clients' machine, in its own
// goroutine. The search never calls it, so the checks need not tolerate it at arbitrary times. To
// let the search call an operation, use [Cluster.Move].
func (c *Cluster) Operation(name string, do func(machine string)) {
	if do == nil {
		do = func(string) { orMisuse("Operation", nil)() }
	}
	c.spec.Operations = append(c.spec.Operations, spec.Operation{
		Name: name,
		Do:   func(machine string, _ scenario.Choices) error { do(machine); return nil },
	})
}

// Carry applies the network's faults to an in-memory transport, which they would otherwise miss
// because it has no sockets. Call it for each message. It blocks for the latency of the link, and
// reports whether the message arrives. Clients are on the machine "harness". It needs
// [Cluster.OneProcess].
func (c *Cluster) Carry(from, to string) bool {
	if !c.OneProcess || c.running == nil {
		panic("cluster: Carry is for a run of machines that share their memory (set OneProcess)")
	}
	return c.running.Carry(from, to)
}

func (c *Cluster) harness(call string) *player.Harness {
	if m, _ := player.Machine(); c.running == nil || m != 0 {
		panic("cluster: " + call + " is for a run (call it from a client, a check or an operation)")
	}
	return c.running
}
