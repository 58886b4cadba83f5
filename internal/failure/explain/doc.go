// Package explain says why an input fails. [Of] makes the runs and returns one record, the [Report].
// Every form of output is a function of that record, and makes no run: one screen with the cause first, the whole
// text, a bug report and JSON. [Report.AddDetails] makes the further runs for a page or a bug report.
package explain
