// Package nodes has no code. The packages below it are the engine of nodes, which runs a harness of the public
// package nodes: instances of a library in one process, with a simulated network, clock and disk.
//
//	course       describes a run as a list of events, and converts it to and from a scenario
//	migrate      gives a stored scenario the rules under which it was saved
//	environment  plays a course, with all that lies outside a node
//	network      has the links, their messages and their faults
//	clock        has the clocks and the timers
//	disk         has the files of records, and what a crash leaves of them
//	check        judges the events of a run
//	goroutines   lends the simulator's scheduler to nodes that start goroutines
//	sockets      makes streams and datagrams of messages
//	states       numbers the protocol states that nodes visit
//	tamper       changes a field of a message, as a faulty node could
//	strike       is the search, which draws a course while it is played
//	retrial      repeats a run with the faults that a goal has not had yet
//	runner       connects these to the worker and to go test, and reports each run
//
// A package belongs here if only nodes need it. It may import the packages below common, but none below clusters.
//
// The package comments of check and of common/nemesis say how to add a check and a fault.
package nodes
