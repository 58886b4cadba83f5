//go:build go1.27

package search

import (
	"bytes"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/testslow"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// shapes change a store of three servers that allows all faults.
var shapes = map[string]func(c *testcluster.Cluster){
	"no limits":     func(c *testcluster.Cluster) { c.Spec.Clients, c.Snapshots = true, true },
	"no operations": func(c *testcluster.Cluster) { c.Spec.Operations, c.Spec.Clients = nil, true },
	"one server":    func(c *testcluster.Cluster) { c.Spec.Machines = c.Spec.Machines[:1] },
	"two servers":   func(c *testcluster.Cluster) { c.Spec.Machines, c.Spec.WithoutOne = c.Spec.Machines[:2], true },
	"16 servers": func(c *testcluster.Cluster) {
		c.Spec.Machines, c.Spec.MostDown = testcluster.Servers(16, 0).Spec.Machines, 5
	},
	"one down": func(c *testcluster.Cluster) {
		c.Spec.MostDown, c.Spec.WithoutOne, c.Spec.Grace = 1, true, 20*time.Second
	},
	"outages": func(c *testcluster.Cluster) {
		c.Spec.LongestOutage, c.Spec.Operations, c.Timers = time.Minute, nil, 1<<1
	},
	"short outages": func(c *testcluster.Cluster) { c.Spec.LongestOutage, c.Spec.MostDown = 6*time.Second, 1 },
	"no pauses":     func(c *testcluster.Cluster) { c.Spec.Faults, c.Spec.Clients = fault.Partition, true },
	"settings":      func(c *testcluster.Cluster) { c.Codecs = true },
	"failing runs":  func(c *testcluster.Cluster) { c.FailOneIn = 3 },
	"aimed":         func(c *testcluster.Cluster) { c.Spec.Aimed, c.Spec.MostDown = true, 2 },
	"no fault that can act": func(c *testcluster.Cluster) {
		c.Spec.Faults, c.Spec.Operations, c.Spec.LongestOutage = fault.Upgrade, nil, time.Minute
	},
	"own faults": func(c *testcluster.Cluster) {
		c.Spec.Faults, c.Spec.Clients = fault.Kill|fault.Partition|fault.Pause, true
		c.Spec.Own = map[string]fault.Class{"a": fault.Slow | fault.Power, "c": 0, scenario.Clients: fault.Partition}
	},
	"versions of some servers": func(c *testcluster.Cluster) {
		c.Spec.Faults, c.Spec.Operations = fault.Upgrade|fault.Kill, nil
		c.Spec.Versions[0], c.Spec.Versions[2] = []string{"v1", "v2", "v3"}, []string{"v1", "v2"}
	},
	"late servers": func(c *testcluster.Cluster) { c.Spec.Faults = fault.Join },
	"one operation without arguments": func(c *testcluster.Cluster) {
		c.Spec.Operations = []*operation.Operation{operation.Named(c.Spec.Operations, "Compact")}
	},
	"only the clients' operations": func(c *testcluster.Cluster) {
		c.Spec.Clients, c.Spec.Paced = true, true
		for _, o := range c.Spec.Operations {
			o.Background = true
		}
	},
}

func shaped(change func(*testcluster.Cluster)) *testcluster.Cluster {
	c := testcluster.Lock(4)
	c.Spec.Faults, c.Spec.Operations, c.Busy, c.Snapshots = fault.All, testcluster.Operations(), true, false
	change(c)
	return c
}

// The model returns an error for a run that breaks a limit, whose text lacks a field, or whose replay differs.
func TestEveryRunKeepsToTheLimitsAndReplays_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for name, change := range shapes {
		change, seed := change, probe.HashString(0, name)
		t.Run(name, func(t *testing.T) {
			start(t, shaped(change), seed).run(150).Crosses()
			start(t, shaped(change), seed, inMode(wire.SteerOff)).run(4)
		})
	}
}

// Reports come at times that depend on the host, so they must not change the runs either.
func TestTheSameSeedMakesTheSameRuns(t *testing.T) {
	a, b := start(t, shaped(shapes["settings"]), 1), start(t, shaped(shapes["settings"]), 1)
	for i := range 150 {
		a.report()
		a.Crosses()
		if x, y := a.run(1).played[i].Scenario.Format(), b.run(1).played[i].Scenario.Format(); !bytes.Equal(x, y) {
			t.Fatalf("run %d is\n%s\nand in another search\n%s", i, x, y)
		}
	}
}

func TestLaterRunsChangeNoEarlierScenario(t *testing.T) {
	c, texts := start(t, shaped(shapes["no limits"]), 1), map[*scenario.Scenario][]byte{}
	for i := range 200 {
		r := c.run(1).played[i]
		texts[r.Scenario] = r.Scenario.Format()
		for _, f := range r.Finds {
			texts[f.Scenario] = f.Scenario.Format()
		}
	}
	for s, before := range texts {
		if !bytes.Equal(s.Format(), before) {
			t.Fatalf("the scenario\n%s\nhas become\n%s", before, s.Format())
		}
	}
}

func TestTheSearchUsesEveryDefault(t *testing.T) {
	model := shaped(func(c *testcluster.Cluster) {
		c.Spec.Faults, c.Spec.Clients, c.Spec.Paced = fault.Disk|fault.Slow|fault.Pause, true, true
	})
	c := start(t, model, 1, func(c *Config) { c.Features.Symptoms = false }).run(200)
	fills := c.count(func(s *scenario.Step) bool { return s.Verb.String() == "fillblocks" })
	links := c.count(func(s *scenario.Step) bool {
		return s.Other.String() == scenario.Clients || s.Target.String() == scenario.Clients
	})
	delays := c.count(func(s *scenario.Step) bool { return s.Verb == scenario.Delay && s.When.Kind == scenario.Func })
	near := 0
	for _, r := range c.played {
		if r.Scenario.NearSteps {
			near++
		}
	}
	if fills == 0 || links == 0 || delays == 0 || near == 0 {
		t.Errorf("it fills blocks %d times, slows the clients' links %d times, delays %d times at sites, and has %d runs with clients near the steps", fills, links, delays, near)
	}
}
