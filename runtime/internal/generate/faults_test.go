package generate_test

import (
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/testcluster"
	"github.com/ijongo/ijongo/runtime/scenario"
)

func TestFaultsGoToTheLinksThatAreUsed(t *testing.T) {
	for _, peerless := range []bool{false, true} {
		model := testcluster.Servers(3, fault.Cut)
		model.Spec.Clients, model.Peerless = true, peerless
		clients, peers := 0, 0
		for _, s := range stepsOf(newPlayer(t, model).draw(40, randomFaults)) {
			switch {
			case fault.Moves[s.Verb].Link == "":
			case strings.Contains(s.Target.String()+" "+s.Other.String(), scenario.Clients):
				clients++
			default:
				peers++
			}
		}
		if clients == 0 || peers == 0 || (clients > peers) != peerless {
			t.Errorf("without peers: %v; %d faults are on links of the clients, and %d between servers", peerless, clients, peers)
		}
	}
}

func TestASlowLinkOutlastsSomeRequests(t *testing.T) {
	slowed := 0
	for _, s := range stepsOf(newPlayer(t, testcluster.Servers(3, fault.Slow)).draw(20, randomFaults)) {
		if s.Verb != scenario.Slow {
			continue
		}
		slowed++
		if s.For < 250*time.Millisecond {
			t.Errorf("a link is slow for only %v", s.For)
		}
	}
	if slowed == 0 {
		t.Error("no link is slow")
	}
}

func TestManyRunsHaveFewKindsOfFault(t *testing.T) {
	const runs = 200
	narrow := 0
	for _, o := range newPlayer(t, testcluster.Servers(3, fault.All)).draw(runs, randomFaults) {
		verbs := map[scenario.Verb]bool{}
		for _, s := range o.Scenario.Steps {
			verbs[s.Verb] = true
		}
		delete(verbs, scenario.Wait)
		if len(verbs) <= 3 {
			narrow++
		}
	}
	if narrow < runs/6 || narrow > runs*2/3 {
		t.Errorf("%d of %d runs have at most three kinds of fault", narrow, runs)
	}
}
