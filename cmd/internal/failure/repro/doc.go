// Package repro runs a failing input again, and measures how often similar inputs fail. It needs only a [Runner], so a
// campaign can use it. Package stored finds and builds the target of an input on disk.
//
// An [Input] is bytes or a parsed scenario. It is how a failure travels between the packages of the command.
//
// One run proves that a failure exists, and nothing once the code has changed: the same input is then another
// run. What lasts is the [lab.Rate] at which similar inputs fail. For a scenario, similar inputs differ in their
// seeds. For a byte input, they are its variants.
//
//	similar.go  the runs of similar inputs
//	chances.go  how likely the failure is after each event or step
//	triggers.go whether a failure of nodes needs its triggers
//	record.go   what a scenario records of its failing run, with digest.go and recorded.go
//	values.go   the settings and arguments that a scenario may leave out
package repro
