package harness

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/cluster"
)

const noLoss = "no_" + "loss"

var table = []string{"in a table"}

type client struct{ *cluster.Cluster }

func (c client) fail(name string) { c.Violated(name, "") }
func (c client) unused()          { c.Violated("never called", "") }

func FuzzDirect(c *cluster.Cluster, machine string) {
	fmt.Println("a log line")
	c.Violated(noLoss, "a message")
	c.Violated(fmt.Sprintf("copy %03d is kept", 1), "")
	c.Violated(machine+" is up", "")
}

func FuzzWrapper(c client) { c.fail(noLoss) }

func FuzzValue(c *cluster.Cluster) {
	fail := c.Violated
	fail(table[0], "")
}

func FuzzLate(c *cluster.Cluster) {
	c.Finally("declared", nil)
	c.Client(func() { c.Finally("added by a client", nil) })
}

func FuzzNone() {}
