// Package memberlist tests five nodes of hashicorp/memberlist.
package memberlist

import (
	"slices"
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

// FuzzSeed has nodes join through one seed, which joins all others. While the seed is up, those
// that run must see each other within 5 seconds.
func FuzzSeed(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Program("a", "github.com/ijongo/ijongo/examples/memberlist/server", "-id", "a", "-peers", "b,c,d,e")
		for _, name := range []string{"b", "c", "d", "e"} {
			c.Program(name, "github.com/ijongo/ijongo/examples/memberlist/server", "-id", name, "-peers", "a")
		}
		c.Ready("listening on")
		c.Faults, c.MostDown, c.LongestOutage = cluster.Kill, 2, 30*time.Second
		workload.Convergence{
			Read: func(m string) (string, error) {
				members, err := do("GET", m, "")
				down := c.Crashed()
				if slices.Contains(down, "a") {
					return "", err // no node can join
				}
				// Nodes may take much longer to agree that one has failed.
				members = slices.DeleteFunc(members, func(member string) bool {
					name, _, _ := strings.Cut(member, "=")
					return slices.Contains(down, name)
				})
				return strings.Join(members, "\n"), err
			},
			Options: workload.Options{Progress: 5 * time.Second},
		}.Attach(c)
	})
}
