//go:build go1.27

package search

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
)

// No visit of a stage can claim a step, so only runs that go on from a stage open this lock.
func TestTheSearchClimbsStages(t *testing.T) {
	model := testcluster.Lock(4)
	model.Staged = true
	c := start(t, model, 1, func(c *Config) { c.Goal = true })
	if !c.runUntil(200, model.Opened) {
		t.Fatalf("%d runs pass only %d stages", model.Runs, model.Record)
	}
	if stages, random := c.arm("stages").Share, c.arm("random").Share; stages < 0.2 || random == 0 {
		t.Errorf("stages have %.2f of the cost, and random runs %.2f", stages, random)
	}
}

func TestStagesHaveNoShareWithoutASuspicion(t *testing.T) {
	if arm := start(t, testcluster.Lock(1), 1).run(20).arm("stages"); arm.Name != "" {
		t.Errorf("the report has %+v", arm)
	}
}
