//go:build go1.27

// Package nemesis has the table of what a step can do to nodes: the faults, their ends, the lies, and the few steps that
// only let time pass or call an operation. The parser of scenarios, the world, the search and the reports all read
// this table. Package fault has the one for clusters.
//
// To add a fault that lasts for a while on some nodes, and that a node notices when it makes a call:
//
//  1. Add a constant and a row to table.go, with the trait [Trouble] and a Share. The row of [FailDisk] is an example.
//  2. In package environment, ask machine.suffers where the node makes that call, as directory.go does.
//
// Scenarios then have the word, the search draws the fault, and goals try it. A fault that acts by itself, as a crash
// does, needs a case in stepper.take of that package instead of the second step, and package strike has to draw it.
// In either case TestVerdictsNeedEveryVerb of package nodes asks for a bug that needs the fault.
package nemesis
