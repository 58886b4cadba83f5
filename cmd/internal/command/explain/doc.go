// Package explain finds out why an input fails. [Of] makes the runs and returns one record, the [Report].
// [Report.AddDetails] makes the further runs for a page or a bug report. The other methods select from that record,
// and make no run. The packages below cmd/internal/report print it.
package explain
