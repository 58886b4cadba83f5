// Package memberlist tests five nodes of hashicorp/memberlist.
package memberlist

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

// FuzzCluster has clients change the metadata of nodes, which must end the same everywhere.
func FuzzCluster(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		for _, name := range []string{"a", "b", "c", "d", "e"} {
			c.Program(name, "github.com/ijongo/ijongo/examples/memberlist/server", "-id", name, "-peers", "a,b,c,d,e")
		}
		c.Ready("listening on")
		c.Startup = 100 * time.Millisecond
		c.Recovery = 120 * time.Second // several push/pull intervals
		workload.Convergence{
			Write:   func(m, v string) error { _, err := do("PUT", m, v); return err },
			Read:    func(m string) (string, error) { l, err := do("GET", m, ""); return strings.Join(l, "\n"), err },
			Options: workload.Options{Pause: 200 * time.Millisecond},
		}.Attach(c)
	})
}

// FuzzSeed has nodes join through one seed. They must see each other within 5 seconds.
func FuzzSeed(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Program("a", "github.com/ijongo/ijongo/examples/memberlist/server", "-id", "a", "-peers", "c")
		for _, name := range []string{"b", "c", "d", "e"} {
			c.Program(name, "github.com/ijongo/ijongo/examples/memberlist/server", "-id", name, "-peers", "a")
		}
		c.Ready("listening on")
		c.Faults, c.Recovery = cluster.Kill, 5*time.Second
		c.Finally("all see all", func() error {
			for _, m := range c.Machines() {
				if l, err := do("GET", m, ""); len(l) != 5 {
					return fmt.Errorf("%s sees %v (%v)", m, l, err)
				}
			}
			return nil
		})
	})
}
