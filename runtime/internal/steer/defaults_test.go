package steer

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/defaults"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// sweptAtClients counts the rows that delay a goroutine of the clients, and those that degrade their links.
func sweptAtClients() (delays, links int) {
	c, at, rng := three(), &Stop{It: 1, Clients: true, Waits: true}, mutate.NewRNG(testseed.Of(1), 0, 0)
	c.Clients, c.Faults = true, fault.All
	rows := rowsFor(c)
	for i := range rows {
		switch try := rows[i].draw(rng, time.Second); {
		case !try.fits(c, at):
		case try.verb == scenario.Delay:
			delays++
		case try.clients && try.move.Sweep.Clients:
			links++
		}
	}
	return delays, links
}

func TestSteeringFollowsTheRequiredVersion(t *testing.T) {
	if delays, links := sweptAtClients(); delays == 0 || links == 0 {
		t.Errorf("the newest version has %d delays of clients, and %d faults of their links", delays, links)
	}
	defaults.Required = "v0.0.0-20261226160128-e4f03505021a"
	defer func() { defaults.Required = "" }()
	if delays, links := sweptAtClients(); delays > 0 || links > 0 {
		t.Errorf("1b1ab79 has %d delays of clients, and %d faults of their links", delays, links)
	}
	if _, steps := preempted(t, fault.All); len(steps) > 0 {
		t.Errorf("1b1ab79 has %d steps at sites, such as %v", len(steps), steps[0][0])
	}
}
