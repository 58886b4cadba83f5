// Package serf tests unmodified Serf agents. It began as the output of ijongo init.
package serf

import (
	"fmt"
	"testing"
	"time"

	"github.com/hashicorp/serf/client"
	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

func FuzzCluster(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		for _, name := range []string{"a", "b", "c"} {
			c.Program(name, "github.com/hashicorp/serf/cmd/serf", "agent", "-node", name, "-rpc-addr", "0.0.0.0:7373",
				"-tags-file", "tags.json", "-retry-join", "a", "-retry-join", "b", "-retry-join", "c", "-retry-interval", "1s")
		}
		c.Ready("Serf agent running")
		c.Startup = 3100 * time.Millisecond // measured
		c.Recovery = 5 * time.Minute        // an agent tries to reach a failed member only every 30 seconds
		work.Attach(c)
	})
}

// work sets tags. In the end all agents must agree on each member's status and tag.
var work = workload.Convergence{
	Write: func(machine, value string) error {
		agent, err := client.NewRPCClient(machine + ":7373")
		if err != nil {
			return err
		}
		defer agent.Close()
		return agent.UpdateTags(map[string]string{"value": value}, nil)
	},
	Read: func(machine string) (string, error) {
		agent, err := client.NewRPCClient(machine + ":7373")
		if err != nil {
			return "", err
		}
		defer agent.Close()
		members, err := agent.Members()
		view := map[string]string{}
		for _, m := range members {
			view[m.Name] = m.Status + " " + m.Tags["value"]
		}
		return fmt.Sprint(view), err // sorted by key
	},
}
