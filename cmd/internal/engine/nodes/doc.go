// Package nodes is the engine of a harness that calls nodes.Fuzz. Its runs are calls in the process of a worker, and
// take about a millisecond. [Engine] is the only way in, and leaves the larger jobs to these packages:
//
//	shrinker     makes a failing scenario shorter
//	causes       tells two bugs apart
//	experiments  finds where a fault does its harm, for ijongo explain
package nodes
