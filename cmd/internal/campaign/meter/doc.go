// Package meter says where the CPU time of a campaign has gone. Each process has a [Tab], which books its time and that
// of its children under the task that it has, such as searching or shrinking. The workers state how their own time
// divides into kinds and phases of runs. The time of the calling process counts as the remainder, also if other
// goroutines have used it. [Meter.Account] returns the sums.
package meter
