//go:build go1.27

// Package check has the checks of nodes. A check observes the events of a run, and reports what it finds. It can change
// nothing: it sees the run only through an [Event], a [Poll], the [History] and the questions of a [World].
//
// A check of safety is an observer, which fails the run at an event. A check of liveness is a waiter, which the recovery
// polls until it has no [Stall] left. One type may be both.
//
// To add a check:
//
//  1. Write its type in a file of its own, as proposed.go does. A run gets a new value of that type.
//  2. Give it a name and a row in table.go. The row says which events it hears, and when a run has given it something
//     to judge. Without that, a run in which nothing happens counts as a pass of the check.
//  3. Test it on a list of events, as proposed_test.go does. One of them has the bug that only this check finds.
//  4. If a harness has to ask for it, add a field to [Declared], and a method to runtime/nodes/checks.go that calls
//     mayDeclare and sets the field. Test that method with testRules in runtime/nodes/checks_test.go.
//  5. Add a row to the table of checks in docs/reference/nodes.md.
//  6. Add its headline to the table in cmd/internal/failure/symptom/headline.go. If its message quotes values of the
//     user, also list it in quotingChecks of cmd/internal/engine/nodes/causes, or each value counts as another bug.
//
// Deadlocks, hangs, leaked goroutines, data races and storms of messages are not found here, because that takes the
// scheduler or further steps. Package environment does it. Their names are in table.go too.
package check
