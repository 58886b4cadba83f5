//go:build go1.27

package cluster

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/schedule"
)

func TestFaultsMeant(t *testing.T) {
	for _, c := range []struct{ written, want Faults }{
		{0, 0},
		{DefaultFaults, DefaultFaults},
		{Wipe, Wipe},
		{Kill | Wipe, Kill | Wipe},
		{DefaultFaults&^Disk | Corrupt, Kill | Power | Pause | Cut | Slow | Stop | Join | Upgrade | Corrupt},
	} {
		cluster, err := described(func(cluster *Cluster) {
			cluster.Faults = c.written
			cluster.Machine("a", func() {})
		})
		if err != nil {
			t.Fatal(err)
		}
		if got := cluster.Faults & everything; got != c.want {
			t.Errorf("%b means %b, want %b", c.written, got, c.want)
		}
		if cluster.spec.DefaultFaults != (c.written == DefaultFaults) {
			t.Errorf("%b: the default is used: %v", c.written, cluster.spec.DefaultFaults)
		}
		if schedule.Layout(cluster.spec.Scope()).Kinds[0].Share() == 0 {
			t.Errorf("%b leaves no kind of event, not even a wait", c.written)
		}
	}
}
