//go:build go1.27

// Package clusters has no code. The packages below it are the engine of clusters, which runs a harness of package
// cluster: whole servers, each on a machine of the simulator.
//
// These describe a run:
//
//	spec       what the harness has declared
//	operation  the operations that it hands to the search
//	scope      what a search may choose
//	schedule   the conversion of an input of bytes into a scenario
//	compiled   a scenario with all its names looked up
//
// These make a run:
//
//	executor   starts it, from outside the simulator
//	player     plays the steps and makes the checks, inside the simulator
//	control    the memory and the directory that those two share
//	monitor    the memory in which a search watches states
//	fork       snapshots of a paused run
//
// These judge and report it:
//
//	isolation  checks a history of transactions
//	logline    finds the line of a log that says why a server has ended
//	migrate    computes the key under which an earlier release has stored a failure
//	timeline   reads the output of a run as records
//
// These search:
//
//	driver       connects the search to the worker
//	search       the loop
//	generate     draws the steps of a run
//	feature      the coverage model and the corpus
//	near         the scenarios that are one edit away
//	testcluster  a model of a cluster, for the tests of the search
//
// A package belongs here if only clusters need it. It may import the packages below common, but none below nodes.
package clusters
