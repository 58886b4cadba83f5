//go:build go1.26

package schedule

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/defaults"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// newFaults counts the steps of arbitrary bytes that fill blocks, and those that degrade a link of the clients.
func newFaults(c *Spec) (fills, links int) {
	for _, s := range decoded(c) {
		near, far := c.Ends(&s.Action, 0)
		if m := &fault.Moves[s.Verb]; m.Verb == "fillblocks" {
			fills++
		} else if m.Search.Clients && (near|far)&ClientsBit != 0 {
			links++
		}
	}
	return fills, links
}

func TestFaultsFollowTheRequiredVersion(t *testing.T) {
	c := &Spec{Machines: []string{"a", "b"}, Faults: fault.Slow | fault.Cut | fault.Disk}
	if fills, links := newFaults(c); fills == 0 || links == 0 {
		t.Errorf("the newest version fills blocks %d times, and degrades the clients' links %d times", fills, links)
	}
	defaults.Required = "v0.0.0-20261226160128-e4f03505021a"
	defer func() { defaults.Required = "" }()
	if fills, links := newFaults(c); fills > 0 || links > 0 {
		t.Errorf("1b1ab79 fills blocks %d times, and degrades the clients' links %d times", fills, links)
	}
	c.Own = map[string]fault.Class{scenario.Clients: fault.Slow}
	if _, links := newFaults(c); links == 0 {
		t.Error("the faults that the harness names for its clients do not apply")
	}
}
