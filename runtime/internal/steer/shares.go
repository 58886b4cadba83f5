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

	// Runs of operations take their share from all other arms. It is the most while half of them find
	// something, and greater if no client gives the faults anything to break.
	leastCalls, mostCalls, callsAlone = 0.2, 0.5, 0.25
	recentRuns                        = 32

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

// shares divides the cost of a search among its arms. It is deterministic: next is the arm that
// lacks most of its share.
type shares struct {
	opening uint64
	split

	runs, finds  [numArms]uint64
	cost, owed   [numArms]float64
	chainsAtFind float64 // the cost of chains when they last got further

	workload, alone bool    // the harness has operations for the search, and no clients
	fruitless       float64 // the share of recent runs of operations that have found nothing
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
	if calls := s.callsShare(); calls > 0 && steered > 0 {
		for a := range share {
			share[a] *= 1 - calls
		}
		share[armCalls] = calls
	}
	return share
}

// noteWorkload gives runs of operations a share, if the cluster has any with some settings.
func (s *shares) noteWorkload(c *schedule.Spec) {
	if c.HasWorkload() && !s.workload {
		s.workload, s.alone = true, !c.Clients
	}
}

func (s *shares) callsShare() float64 {
	if !s.workload {
		return 0
	}
	share := leastCalls + (mostCalls-leastCalls)*math.Min(1, 2*(1-s.fruitless))
	if s.alone {
		share += callsAlone
	}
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
	if a == armCalls {
		if s.fruitless -= s.fruitless / recentRuns; !found {
			s.fruitless += 1.0 / recentRuns
		}
	}
}

// chainFound notes that a chain has just got further.
func (s *shares) chainFound() { s.chainsAtFind = s.cost[armChain] }

func (s *shares) describe() (arms []wire.Arm) {
	for a, share := range s.now() {
		if arm(a) != armCalls || s.workload {
			arms = append(arms, wire.Arm{Name: armNames[a], Share: share, Execs: s.runs[a], Finds: s.finds[a]})
		}
	}
	return arms
}
