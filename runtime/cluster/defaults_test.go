//go:build go1.26

package cluster

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/defaults"
	"github.com/ijongo/ijongo/runtime/scenario"
)

func TestDefaultsFollowTheRequiredVersion(t *testing.T) {
	const b4a9dbf, r1b1ab79 = "v0.0.0-20261226010804-b4a9dbfd38e3", "v0.0.0-20261226160128-e4f03505021a"
	type settings struct {
		faults Faults
		outage time.Duration
	}
	defer func() { defaults.Required = "" }()
	for _, test := range []struct {
		version   string
		set, want settings
	}{
		{"v0.0.0", settings{DefaultFaults, 0}, settings{DefaultFaults, 5 * time.Minute}},
		{"v0.0.0", settings{}, settings{^everything, 5 * time.Minute}},
		{r1b1ab79, settings{}, settings{DefaultFaults, 0}},
		{b4a9dbf, settings{}, settings{DefaultFaults &^ Stop &^ Join, 0}},
		{b4a9dbf, settings{Stop, time.Minute}, settings{Stop, time.Minute}},
	} {
		defaults.Required = test.version
		c, err := newCluster(func(c *Cluster) {
			c.Machine("a", func() {})
			c.Faults, c.LongestOutage = test.set.faults, test.set.outage
		}, func() scenario.Choices { return nil })
		if got := (settings{Faults(c.spec.Faults), c.spec.LongestOutage}); err != nil || got != test.want {
			t.Errorf("%s with %v has %v, want %v (error: %v)", test.version, test.set, got, test.want, err)
		}
	}
}
