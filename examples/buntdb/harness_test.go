// Package buntdb tests one server that keeps a set of keys in buntdb.
package buntdb

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

func FuzzCluster(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Program("a", "github.com/ijongo/ijongo/examples/buntdb/server")
		c.Ready("listening on")
		c.Startup, c.Recovery = 100*time.Millisecond, 30*time.Second
		workload.Set{
			Add:    func(m, v string) error { _, err := do("PUT", m, v); return err },
			Remove: func(m, v string) error { _, err := do("DELETE", m, v); return err },
			Read:   func(m string) ([]string, error) { return do("GET", m, "") },
		}.Attach(c)
	})
}
