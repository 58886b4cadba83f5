package steer

import (
	"math"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
)

// An arm is a strategy for making runs.
type arm int

const (
	armRandom arm = iota
	armSweep
	armChain
	armScatter
	armCalls
	numArms
)

var armNames = [numArms]string{"random", "sweep", "chains", "scatter", "operations"}

const (
	// Most bugs are shallow, and random runs are the cheapest at finding those. They are the first
	// runs of a search, then half of its cost, and after some more a quarter.
	openingRuns  = 20
	shallowRuns  = 60
	shallowShare = 0.5
	randomShare  = 0.25

	// leastRuns show what a run usually costs.
	leastRuns = 3

	trustRuns = 6 // for the cost of so many runs chains need not find anything

	// branchCost is that of forking a cluster, in scheduling steps.
	branchCost = 1500
)

// A split divides the cost that is not random's. The sweep gets what it leaves.
type split struct {
	scatter                 float64
	leastChains, mostChains float64 // by how recently they have found something
}

var (
	usualSplit = split{scatter: 0.4, leastChains: 0.12, mostChains: 0.45}
	goalSplit  = split{leastChains: 0.12, mostChains: 0.7} // the user has said where to look
	blindSplit = split{scatter: 1}
)

func splitOf(c *Config) split {
	switch {
	case c.Blind:
		return blindSplit
	case c.Goal:
		return goalSplit
	}
	return usualSplit
}

// A workload says how much of a cluster's work is up to the search.
type workload struct {
	share        float64 // of the runs of operations; they take it from all other arms
	densities    []int   // of calls in the other runs
	makesObjects bool    // those begin with a sequence
}

// wideOperations are so many that most of the servers' code waits for the right calls.
const wideOperations = 16

func workloadOf(c *schedule.Spec) workload {
	switch {
	case !c.HasWorkload():
		return workload{0, onlyBackground, false}
	case !c.Clients:
		return workload{0.7, withoutClients, true}
	case len(c.Operations) >= wideOperations:
		return workload{0.6, wideAPI, true}
	}
	return workload{0.2, fewOperations, false}
}

// shares divides the cost of a search among its arms. It is deterministic: next is the arm that
// lacks most of its share.
type shares struct {
	opening uint64
	split

	runs, finds  [numArms]uint64
	cost, owed   [numArms]float64
	chainsAtFind float64 // the cost of chains when they last got further

	calls float64 // the share of runs of operations
}

// meanCost returns the mean cost of a random run.
func (s *shares) meanCost() float64 { return (s.cost[armRandom] + 1) / float64(s.runs[armRandom]+1) }

func (s *shares) now() (share [numArms]float64) {
	switch n := s.runs[armRandom]; {
	case n < s.opening:
		share[armRandom] = 1
	case n < shallowRuns && s.opening == openingRuns:
		share[armRandom] = shallowShare
	default:
		share[armRandom] = randomShare
	}
	steered, trust := 1-share[armRandom], trustRuns*s.meanCost()
	chains := s.leastChains + (s.mostChains-s.leastChains)*(s.chainsAtFind+trust)/(s.cost[armChain]+trust)
	share[armChain] = steered * chains
	share[armScatter] = steered * s.scatter
	share[armSweep] = steered * (1 - chains - s.scatter)
	if calls := s.calls; calls > 0 && steered > 0 {
		for a := range share {
			share[a] *= 1 - calls
		}
		share[armCalls] = calls
	}
	return share
}

// noteWorkload gives runs of operations a share, if the cluster has any with some settings.
func (s *shares) noteWorkload(c *schedule.Spec) { s.calls = math.Max(s.calls, workloadOf(c).share) }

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

// chainFound notes that a chain has just got further.
func (s *shares) chainFound() { s.chainsAtFind = s.cost[armChain] }

func (s *shares) describe() (arms []wire.Arm) {
	for a, share := range s.now() {
		if arm(a) != armCalls || s.calls > 0 {
			arms = append(arms, wire.Arm{Name: armNames[a], Share: share, Execs: s.runs[a], Finds: s.finds[a]})
		}
	}
	return arms
}
