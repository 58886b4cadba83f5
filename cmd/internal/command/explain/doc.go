// Package explain finds out why an input fails. [Of] makes the runs and returns one record, the [Report].
// [Report.AddDetails] makes the further runs for a page or a bug report. The other methods select from that record,
// and make no run. The packages below cmd/internal/report print it.
//
// The command first shrinks a scenario of nodes with over 12 steps for up to 20 seconds, unless it has -all or
// -json. At SIGINT, SIGTERM or the end of -time it prints what it knows so far. If no run has failed by then, it
// exits with 2.
package explain
