// Package scenario reads and writes scenarios: the faults of one run of a simulated
// cluster, as text that names protocol states instead of instants.
//
//	ijongo scenario 1
//	test FuzzServers
//	seed 4711
//
//	when role becomes Leader, 2nd time: partition it from peers for 1.2s
//	when installs on whoever role = Follower: after 3ms, powercut it for 1s
//	expect "the members agree"
//
// Steps happen in order. Each waits for a time or a trigger, and then takes an action.
// docs/reference/scenarios.md is the reference.
//
// The package knows syntax only. Package cluster checks the names against a harness
// and plays the steps. It is compiled into targets: Go 1.17 syntax, and the standard
// library only.
package scenario
