// Package narrow finds the few system calls that a lasting fault has to meet for a run to fail: the messages that must
// be late or lost, or the disk calls that must be slow or fail. Package experiment names these calls as a cause, and
// package shrink writes a step for each.
//
// Sparing one call changes all later calls, so a subset of a run's calls means nothing in another run. A [Search]
// therefore goes forward in time. It spares more and more of the first calls until the run passes, keeps the call that
// has made the difference, and goes on with the calls that follow it in the new run. It ends when the kept calls make
// the run fail by themselves. That takes about k·log n runs for k of n calls.
//
// The result is enough for the failure, but may not be the least: a call can be kept only because of its effect on
// the luck of the run.
package narrow
