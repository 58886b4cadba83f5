//ijon:skip

// Package harness declares what the harnesses of all small servers have in common:
//
//	cluster.Fuzz(f, func(c *cluster.Cluster) {
//		harness.Declare(c, Main, "a", "b", "c")
//		harness.Maker(c, "create")
//		harness.Move(c, "put", cluster.Between("value", 0, 3))
//	})
package harness

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
	"github.com/ijongo/ijongo/runtime/cluster"
)

// Names are those of the objects that moves work on.
var Names = cluster.OneOf("name", "n0", "n1", "n2")

// Declare adds machines that run a server in one process, the moves of package kit, and the check
// "the replicas agree". The option "variant" is "buggy" or "fixed".
func Declare(c *cluster.Cluster, main func(*kit.Node), machines ...string) {
	c.OneProcess = true
	c.Faults = cluster.Kill | cluster.Power | cluster.Stop | cluster.Pause | cluster.Cut | cluster.Slow
	c.Startup = 50 * time.Millisecond
	c.Recovery = 10 * time.Second
	c.LongestOutage = 10 * time.Second
	fixed := c.Option("variant", "buggy", "fixed") == "fixed"
	for _, name := range machines {
		c.Machine(name, func() {
			node := kit.NewNode(name, machines)
			node.Fixed = fixed
			main(node)
		})
	}
	for _, feature := range kit.Features {
		for _, verb := range kit.Verbs {
			args := []cluster.Arg{cluster.Between("value", 0, 3)}
			if verb == "set" {
				for _, option := range feature.Options {
					args = append(args, Optional(cluster.Between(option, 0, 2)))
				}
			}
			Move(c, verb+feature.Name, args...)
		}
	}
	Command(c, "snapshot")
	if len(machines) > 1 {
		Command(c, "stepdown")
	}
	c.Finally("the machines answer", func() error { return compareReplicas(c) })
}

// Command adds a move that calls a method with its arguments, on the machine that the search chooses.
func Command(c *cluster.Cluster, method string, args ...cluster.Arg) *cluster.Move {
	return c.Move(method, func(call cluster.Call) error {
		values := kit.Args{}
		for _, arg := range args {
			if value, ok := call.Lookup(arg.Name); ok {
				values[arg.Name] = value
			}
		}
		_, err := kit.Ask(call.Machine, method, values)
		return err
	}, args...)
}

// Object is the kind of resource that a Maker makes, and a Move needs.
const Object = "object"

// Maker is like Command, for a method that makes the object with the argument "name".
func Maker(c *cluster.Cluster, method string, args ...cluster.Arg) *cluster.Move {
	move := Command(c, method, append([]cluster.Arg{Names}, args...)...)
	move.Makes = []string{Object}
	return move
}

// Move is like Command, for a method that works on the object with the argument "name".
func Move(c *cluster.Cluster, method string, args ...cluster.Arg) *cluster.Move {
	move := Command(c, method, append([]cluster.Arg{Names}, args...)...)
	move.Needs = Object
	return move
}

// Optional returns an argument that a call may leave out.
func Optional(arg cluster.Arg) cluster.Arg {
	arg.Optional = true
	return arg
}

// Invariant adds a final check of the state of the first machine, which it decodes into a T. The
// first error of holds fails the run, since waiting would not help.
func Invariant[T any](c *cluster.Cluster, name string, holds func(state T) error) {
	c.Finally("the state can be read", func() error {
		inspection, err := inspect(c.Machines()[0])
		if err != nil {
			return err
		}
		var state T
		kit.Must(json.Unmarshal(inspection.App, &state))
		if err := holds(state); err != nil {
			c.Violated(name, "%v", err)
		}
		return nil
	})
}

// compareReplicas fails the run if two machines differ although nothing has changed between their
// answers. It returns an error if they cannot be compared yet.
func compareReplicas(c *cluster.Cluster) error {
	machines := c.Machines()
	first, err := inspect(machines[0])
	if err != nil {
		return err
	}
	for i, machine := range machines[1:] {
		other, err := inspect(machine)
		if err != nil {
			return err
		}
		if other.Applied != first.Applied+i+1 { // each inspection is an entry
			return fmt.Errorf("the log is still growing on %s", machine)
		}
		for _, states := range [][2][]byte{{first.App, other.App}, {first.Features, other.Features}} {
			if !bytes.Equal(states[0], states[1]) {
				c.Violated("the replicas agree", "%s has %s, but %s has %s", machines[0], states[0], machine, states[1])
			}
		}
	}
	return nil
}

func inspect(machine string) (inspection kit.Inspection, err error) {
	text, err := kit.Ask(machine, "inspect", nil)
	if err != nil {
		return inspection, err
	}
	return inspection, json.Unmarshal([]byte(text), &inspection)
}
