// Package explain says why an input fails. [Of] makes the runs and returns one record, the [Report].
// Every form of output is a function of that record, and makes no run.
package explain
