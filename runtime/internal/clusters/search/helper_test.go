//go:build go1.27

package search

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A campaign is a search of a model, and what has come of its runs.
type campaign struct {
	*Search
	t      *testing.T
	model  *testcluster.Cluster
	played []Result
	corpus []*scenario.Scenario
}

// start returns a campaign with the usual configuration, which some functions may change.
func start(t *testing.T, model *testcluster.Cluster, seed uint64, changes ...func(*Config)) *campaign {
	t.Helper()
	spec, err := model.Variant(scope.SettingsIn(nil))
	if err != nil {
		t.Fatal(err)
	}
	c := Config{Features: model.Features(), Spec: spec, RNG: mutate.NewRNG(testseed.Of(seed), 0, 0), Mode: wire.SteerOn}
	for _, change := range changes {
		change(&c)
	}
	s, err := New(model, c)
	if err != nil {
		t.Fatal(err)
	}
	return &campaign{Search: s, t: t, model: model}
}

func inMode(mode wire.SteerMode) func(*Config) { return func(c *Config) { c.Mode = mode } }

// withGoal leaves only one topic, as the executor does for an aimed search.
func withGoal(topic string) func(*Config) {
	return func(c *Config) {
		all := c.Features.Topics
		c.Goal, c.Features.Code, c.Features.Symptoms, c.Features.Topics = true, false, false, nil
		for _, t := range all {
			if t.Name == topic {
				c.Features.Topics = append(c.Features.Topics, t)
			}
		}
	}
}

// run makes some runs. The model checks each of them.
func (c *campaign) run(runs int) *campaign {
	c.t.Helper()
	for ; runs > 0; runs-- {
		r, err := c.Run()
		if err != nil {
			c.t.Fatalf("run %d: %v", len(c.played)+1, err)
		}
		c.played = append(c.played, r)
		for _, f := range r.Finds {
			c.corpus = append(c.corpus, parse(c.t, string(f.Scenario.Format())))
		}
	}
	return c
}

// runUntil makes runs until a condition holds, and reports whether that has taken at most so many.
func (c *campaign) runUntil(most int, holds func() bool) bool {
	c.t.Helper()
	for ; most > 0 && !holds(); most-- {
		c.run(1)
	}
	return holds()
}

func (c *campaign) adopt(corpus ...*scenario.Scenario) *campaign {
	for _, s := range corpus {
		c.Adopt(s.Clone())
	}
	return c
}

func (c *campaign) report() *wire.Stats {
	r := new(wire.Stats)
	c.Describe(r)
	return r
}

func (c *campaign) topic(name string) wire.Topic {
	for _, t := range c.report().Steering.Topics {
		if t.Name == name {
			return t
		}
	}
	return wire.Topic{}
}

func (c *campaign) arm(name string) wire.Arm {
	for _, a := range c.report().Arms {
		if a.Name == name {
			return a
		}
	}
	return wire.Arm{}
}

// count returns how many steps of all runs have some property.
func (c *campaign) count(has func(*scenario.Step) bool) (n int) {
	for _, r := range c.played {
		for i := range r.Scenario.Steps {
			if has(&r.Scenario.Steps[i]) {
				n++
			}
		}
	}
	return n
}

func parse(t *testing.T, text string) *scenario.Scenario {
	t.Helper()
	s, err := scenario.Parse([]byte(text))
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	return s
}
