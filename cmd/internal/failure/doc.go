// Package failure has no code. The packages below it work on one failing input, by running it and variants of it.
//
// These serve all the others:
//
//	lab         runs the variants of a scenario
//	engine      chooses between bytes, nodes and clusters
//	repro       an input, which it runs again to measure how often it fails
//	visit       the states that a run of a cluster has visited
//
// These make a failure smaller:
//
//	shrink      the loop that keeps a smaller input, and the passes of each engine
//	narrow      the few system calls that a lasting fault has to meet
//
// These say what it is:
//
//	symptom     what went wrong, in words
//	cause       what the failure needs, which tells two bugs apart
//	experiment  changes one thing in the run, for ijongo explain
//	trait       what failing runs do and passing runs do not
//
// These decide whether a stored failure is back after an edit:
//
//	judge       the verdict
//	stages      how far runs get along a suspicion, and a short search for it
//	place       what has become of the place that a step waits for
package failure
