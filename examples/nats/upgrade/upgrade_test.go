// Package nats upgrades three NATS servers from one release to another while they keep a stream.
// It is a package of its own because every harness of a package waits for all its programs to
// be built. The clients and checks are those of the directory above.
package nats

import (
	"testing"

	"github.com/nats-io/nats.go"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzUpgrade is FuzzStream with upgrades among the faults.
func FuzzUpgrade(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		unreliable(c)
		c.Faults |= cluster.Upgrade
		s := newStream(c, nats.StreamConfig{}, "a", "b", "c")
		for _, name := range s.servers {
			c.Program(name, "github.com/nats-io/nats-server/v2@v2.12.3", "-c", "nats.conf")
			c.Upgrade(name, "github.com/nats-io/nats-server/v2@v2.15.3")
			c.Setenv(name, "NAME", name)
		}
		s.exercise()
	})
}
