// Package explain says why an input fails. [Of] makes the runs and returns one record, the [Report].
// Every form of output is a function of that record, and makes no run. [Report.AddDetails] makes the further
// ones for a page or a bug report.
package explain
