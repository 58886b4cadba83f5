package inmemory

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzRaft(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.OneProcess = true
		c.Faults = cluster.Kill | cluster.Pause | cluster.Cut | cluster.Slow
		c.Startup = 2 * time.Second
		nodes, snapshots := connect(c, "a", "b", "c"), takesSnapshots(c)
		for _, n := range nodes {
			c.Machine(n.name, func() { n.main(nodes, snapshots) })
		}
		c.Client(func() { // asks all, and waits for none: the one that leads may die
			for _, n := range nodes {
				if n.raft != nil && n.raft.State() == raft.Leader {
					n.raft.Apply([]byte{byte(rand.IntN(256))}, time.Millisecond)
				}
			}
			time.Sleep(100 * time.Millisecond)
		})
		c.Finally("all servers catch up", func() error {
			for _, n := range nodes {
				if n.state != nodes[0].state {
					return fmt.Errorf("%s has %v, and %s %v", n.name, n.state, nodes[0].name, nodes[0].state)
				}
			}
			return nil
		})
	})
}

// takesSnapshots declares a setting that hides what is known of hashicorp/raft, so no search draws it.
func takesSnapshots(c *cluster.Cluster) bool {
	values := []string{"on", "off"}
	if os.Getenv("KV") == "nosnapshots" {
		slices.Reverse(values)
	}
	return c.Option("snapshots", values...) == "on"
}
