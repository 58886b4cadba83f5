// Package cluster is the engine of a harness that calls cluster.Fuzz. Its runs have whole servers on simulated
// machines, and take about a second. [Engine] is the only way in, and leaves the larger jobs to these packages:
//
//	shrinker     makes a failing scenario shorter
//	causes       tells two bugs apart
//	experiments  finds where a fault does its harm, for ijongo explain
//	narrow       finds the few system calls that a lasting fault has to meet
package cluster
