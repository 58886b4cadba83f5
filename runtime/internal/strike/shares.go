//go:build go1.26

package strike

// Of random steps:
const (
	leastTasks   = 300.0
	mostTasks    = 3000.0
	orderedShare = 0.5
	timedShare   = 0.5
	leastFaults  = 0.05
	mostFaults   = 2.0
	filterWeight = 4.0
	actionWeight = 6.0
	leastSpan    = 0.3
	mostSpan     = 8.0
)

// Of strikes:
const (
	strikingShare  = 0.75
	calmShare      = 0.7
	mostRules      = 3.0
	rareShare      = 0.5
	rareStrikes    = 0.1
	continuedShare = 0.3
)
