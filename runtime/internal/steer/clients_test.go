package steer

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

func TestAStateOfTheClientsIsOneOfItsOwn(t *testing.T) {
	a := newArchive(modelTopics)
	server, _ := a.locate("often", "", score{})
	clients, fresh := a.locate("often", "", score{clients: true})
	if !fresh || server.slot == clients.slot || server.trigger().String() != "often" || clients.trigger().String() != "often on harness" {
		t.Errorf("new: %v; %v and %v", fresh, server.trigger(), clients.trigger())
	}
}

func TestFaultsAtTheClientsNameTheirServer(t *testing.T) {
	c, at, rng := three(), &Stop{It: 1, Clients: true}, mutate.NewRNG(testseed.Of(1), 0, 0)
	rows, kills := rowsFor(c), 0
	for i := range rows {
		try := rows[i].draw(rng, time.Second)
		if !try.fits(c, at) {
			continue
		}
		a := try.action(c, at)
		if a.Target.Kind == scenario.It || a.Target.Kind == scenario.Peers || a.Other.Kind == scenario.It {
			t.Errorf("after a trigger on the clients' machine: %v", a)
		}
		if a.Verb == scenario.Kill && a.Target.String() == "b" {
			kills++
		}
	}
	if kills == 0 {
		t.Error("b is never killed")
	}
}
