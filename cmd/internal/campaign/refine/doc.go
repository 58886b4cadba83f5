// Package refine shrinks confirmed failures, and tells bugs apart. A [Refiner] does one job at a time, in processes
// that no confirmation waits for.
//
// # Shrinking
//
// Each failure is recorded as it was found, and again when it has been shrunk (shrink.go). A smaller input counts only
// if it fails with the same key and a similar message ([folder.Failure.Same]); if the message still changes, the
// failure keeps the original message too. For a flaky failure each candidate runs several times, so many that an
// equally flaky candidate is missed once in twenty times. Each better result is recorded, that of bytes once a second.
// A scenario is shrunk by its steps, and is never mutated as bytes. The refiner then finds out which variables of the
// environment the failure needs (variables.go), and whether plain go test fails with it (plain.go).
//
// Shrinking stops with the context, or after [Config.Shrink]. The time until five seconds after [Config.Time] is
// divided equally among the failures that wait, but each gets a second of work, or five if it is a cluster's
// (budget.go). While workers search on, the refiner's processes run for at most half as long as the workers' together,
// which is a third of all. While failures of nodes wait for their part of that time, shrinking may use all of it, and a
// cause for which none is left is sought when a later run needs it. The time in which they are held back does not count against Config.Shrink.
//
// # Causes
//
// One key may have several causes (cause.go; package cmd/internal/failure/cause has the rules and their limits). A
// further failing run is ascribed to an earlier failure or a known bug if it has the faults and operations of that
// cause, and passes without them (bugs.go). Otherwise it is shrunk and compared again. It is then either a new failure,
// or another way to reach the earlier failure, whose scenario it replaces if it is clearly better. As long as this
// finds nothing new, up to 31 runs are skipped between two that are examined. The runs that lose a write or leave a
// goroutine at a new place are counted apart, so the first of them is never skipped.
//
// The time for examining the runs of a known scenario is limited (share.go).
//
// Failures of different checks are never one. Runs that end their process are told apart by their keys alone. With
// [Config.Unminimized], or if the first failure is left to another campaign ([Config.MayShrink]), runs are told apart
// by their keys and messages.
package refine
