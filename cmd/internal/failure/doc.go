// Package failure has no code. The packages below it work on one failing input, by running it and variants of it. They
// have what the engines share; see package engine.
//
// These serve all the others:
//
//	lab         runs the variants of a scenario
//	repro       an input, which it runs again to measure how often it fails
//	visit       the states that a run has visited
//
// These are the frames that each engine fills:
//
//	shrink      the loop that keeps a smaller input
//	cause       what the failure needs, which tells two bugs apart
//	experiment  changes one thing in the run, and tells a cause from luck
//
// These say what a run has done:
//
//	symptom     what went wrong, in words
//	trait       what failing runs do and passing runs do not
//
// These help to decide whether a stored failure is back after an edit:
//
//	stages      how far runs get along a suspicion, and a short search for it
//	place       what has become of the place that a step waits for
package failure
