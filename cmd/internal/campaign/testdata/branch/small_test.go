package branch

import (
	"os"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzSmall has cheap runs with states, and never fails.
func FuzzSmall(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults, c.LongestOutage = cluster.Kill|cluster.Pause, -1
		c.Machine("a", func() {
			for ; ; time.Sleep(time.Second) {
				os.WriteFile("new", nil, 0o644)
				os.Rename("new", "old")
			}
		})
	})
}
