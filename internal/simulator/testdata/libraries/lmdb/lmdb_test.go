package lmdb

import (
	"testing"

	"libraries/commits"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzDurable cuts the power of three machines, of which one writes through its mapping.
func FuzzDurable(f *testing.F) { fuzz(f, 0, 0, writeMap) }

// FuzzLazyMeta loses the last commit, as LMDB documents.
func FuzzLazyMeta(f *testing.F) { fuzz(f, noMetaSync, noMetaSync, noMetaSync) }

func fuzz(f *testing.F, flags ...int) {
	names := []string{"a", "b", "c"}
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults = cluster.Power
		for i, name := range names {
			c.Machine(name, func() { serve(name, flags[i]) })
		}
		commits.Check(c, names)
	})
}
