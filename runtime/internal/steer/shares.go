package steer

import "github.com/ijongo/ijongo/runtime/fuzz/wire"

// An arm is a way of making runs.
type arm int

const (
	armRandom arm = iota
	armSweep
	armChain
	numArms
)

var armNames = [numArms]string{"random", "sweep", "chains"}

const (
	// Most bugs are shallow, and random runs are the cheapest way to those. They are the first
	// runs of a search, then half of its cost, and after some more a quarter.
	openingRuns = 20
	shallowRuns = 60

	// leastRuns show what a run usually costs.
	leastRuns = 3

	// Chains get between these shares of the steered cost, by how lately they have found something.
	leastChains, mostChains = 0.12, 0.7
	trustRuns               = 6 // for the cost of so many runs they need not find anything

	// branchCost is that of forking a cluster, in scheduling steps.
	branchCost = 1500
)

// shares divides the cost of a search among its arms. It draws no lots: next is the arm that
// lacks most of its share.
type shares struct {
	opening uint64
	blind   bool

	runs, finds [numArms]uint64
	cost, owed  [numArms]float64
	fruitful    float64 // the cost of chains when they last got further
}

// usual returns the mean cost of a random run.
func (s *shares) usual() float64 { return (s.cost[armRandom] + 1) / float64(s.runs[armRandom]+1) }

func (s *shares) now() (share [numArms]float64) {
	switch n := s.runs[armRandom]; {
	case n < s.opening:
		share[armRandom] = 1
	case n < shallowRuns && s.opening == openingRuns:
		share[armRandom] = 0.5
	default:
		share[armRandom] = 0.25
	}
	chains, trust := 0.0, trustRuns*s.usual()
	if !s.blind {
		chains = leastChains + (mostChains-leastChains)*(s.fruitful+trust)/(s.cost[armChain]+trust)
	}
	share[armChain] = (1 - share[armRandom]) * chains
	share[armSweep] = (1 - share[armRandom]) * (1 - chains)
	return share
}

func (s *shares) next() arm {
	best := armRandom
	for a, share := range s.now() {
		if share > 0 && s.owed[a] > s.owed[best] {
			best = arm(a)
		}
	}
	return best
}

// charge books a run of one arm that another has yielded its turn to, or the same.
func (s *shares) charge(due, a arm, cost float64, found bool) {
	for i, share := range s.now() {
		s.owed[i] += share * cost
	}
	s.owed[due] -= cost
	s.cost[a] += cost
	s.runs[a]++
	if found {
		s.finds[a]++
	}
}

// climbed notes that a chain has just got further.
func (s *shares) climbed() { s.fruitful = s.cost[armChain] }

func (s *shares) describe() (arms []wire.Arm) {
	for a, share := range s.now() {
		arms = append(arms, wire.Arm{Name: armNames[a], Share: share, Execs: s.runs[a], Finds: s.finds[a]})
	}
	return arms
}
