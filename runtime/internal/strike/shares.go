//go:build go1.26

package strike

// These numbers were tuned on the sets figure8, tuning and shallow of bench/deep, and on the goals of examples/etcd-raft.

// Of all runs:
const (
	leastTasks    = 150.0 // that the nodes do before the recovery
	mostTasks     = 1200.0
	longShare     = 0.01 // of runs, which have up to longTasks
	longTasks     = 16000.0
	hastyShare    = 0.3  // of runs, which have only short waits
	crashingShare = 0.15 // of runs, in whose actions crashes replace half of the partitions
	noisyShare    = 0.5  // of runs without strikes; see style
	calmFaults    = 0.12 // multiplies the weights of random faults in all other runs
	leastActions  = 2.0  // the weight of actions at random moments, where that of waits is up to 48
	mostActions   = 24.0
	leastSpan     = 0.3 // of a fault, in timeouts
	mostSpan      = 8.0
	healShare     = 0.9 // of the partitions of actions, which first end all faults so that a majority can go on
)

// Of strikes:
const (
	strikingShare  = 0.75  // of runs
	strikingLength = 1.7   // multiplies their tasks
	leastStrikes   = 0.035 // for each task, if there are enough visits
	mostStrikes    = 0.2
	mostChance     = 0.55 // at a visit, so that runs also get past a rare state
	checkWeight    = 0.1  // of an always or agree, whose place was not chosen for faults
	mostCommon     = 8.0  // a topic with more common states gets no more strikes
	goalStrikes    = 0.3  // multiplies the strikes with a goal, which has fewer states
	leadingShare   = 0.3  // of those strikes, which repeat an operation that has led to the topic
)

// Of ways:
const (
	rareShare      = 0.1  // a state is rare if at most this share of runs visits it
	continuedShare = 0.1  // of runs, which use a way
	aimedShare     = 0.75 // the same with a goal, or while a max is rising
	againShare     = 0.4  // of those runs, which take only the way's settings and mixture
	sameShare      = 0.7  // of the other runs, which keep the mixture and repeat the last strike
	endShare       = 0.7  // of the other runs, which strike at the end of the way
	leastTail      = 30.0 // tasks after a way
	mostTail       = 400.0
	holeWeight     = 4.0 // of each bin beside a state that no run has reached
	replaceShare   = 0.2 // of longer ways to a state, which replace the known way
)
