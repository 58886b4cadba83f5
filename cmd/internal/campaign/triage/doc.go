// Package triage decides whether a failing run is a failure, and stores it. [Triage.Decide] confirms a [Suspect]
// (confirm.go), gives its failure a name (names.go), and writes it to the campaign directory and to testdata
// (record.go).
//
// # Confirming
//
// An input that a worker reports, or died of, is a suspect. The campaign saves it at once, as
// failures/unconfirmed-NAME; if the campaign ends before it is confirmed, the next one does that. It runs up to 20
// times alone in a fresh process, or three times if those are the same run of a simulated cluster:
//
//   - If it fails each time, it is a failure.
//   - If it fails sometimes or never, it is a failure with a rate, "12 of 20". It may
//     depend on earlier runs.
//   - A hang must exceed twice the timeout again. On Linux the time in which the
//     process waited for a core does not count. A death by SIGKILL, by SIGTERM or for
//     lack of memory must happen again. If it does not, it is logged and is not a
//     failure: a busy machine, the out-of-memory killer or earlier runs were the cause.
//
// # Naming
//
// Failures are grouped by key. That is the violated check, or what package death makes of a crash.
//
// A stored failure or a committed scenario keeps its name, and is never overwritten by a failure with another cause.
//
// A failure of a cluster never replaces a stored failure or a scenario in testdata. If an earlier
// failure with the same key still fails, the campaign reports it, and compares the new run with it.
// Otherwise the new failure gets a different name.
package triage
