//go:build go1.26

package strike

// These numbers were tuned with "go run ./bench search deep -sets figure8,tuning,shallow".

// Of all runs:
const (
	leastSteps = 60.0
	mostSteps  = 600.0
	longShare  = 0.02 // of runs that may have up to maxSteps
	noisyShare = 0.5  // of runs without strikes; see style
	calmFaults = 0.12 // multiplies the weights of random faults in the other runs
	leastSpan  = 0.3  // of a fault, in timeouts
	mostSpan   = 8.0
	healShare  = 0.85 // of the partitions of actions, which first end all faults so that a majority can go on
)

// Of strikes:
const (
	strikingShare  = 0.75 // of runs
	strikingLength = 1.7  // multiplies their steps
	leastStrikes   = 15.0 // in a run of the usual length, if it has enough visits
	mostStrikes    = 80.0
	mostChance     = 0.6 // at a visit, so that runs also get past a rare state
	checkWeight    = 0.1 // of an always or agree, whose place was not chosen for faults
	untriedShare   = 0.2 // of strikes, while the state has a simple action left
)

// Of ways:
const (
	rareShare      = 0.1  // a state is rare if at most this share of runs visits it
	continuedShare = 0.12 // of runs
	aimedShare     = 0.7  // the same with a goal, or while a max is rising
	sameShare      = 0.7  // of continued runs, which keep the mixture and the last strike of their way
	leastTail      = 15.0 // steps after a way
	mostTail       = 200.0
	holeWeight     = 4.0 // of each bin beside a state that no run has reached
	arriveStrike   = 0.7
	againShare     = 0.0
	goalStrikes    = 1.0
	costPower      = 1.0
	replaceShare   = 0.2
)
