// Package nodes has no code. The packages below it are the engine of nodes, which runs a harness of the public
// package nodes: instances of a library in one process, with a simulated network, clock and disk.
//
//	course       describes a run as a list of events, and converts it to and from a scenario
//	environment  plays a course: all that lies outside a node, and the checks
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
// To add a fault or another step, give it a verb and a kind of event in package course, its words in
// runtime/tool/scenario, and its effect in package environment. A fault also needs a bit of course.Faults, by which a
// harness allows it, and package strike has to draw it. TestVerdictsNeedEveryVerb then asks for a bug that needs the
// step. A step that only a drawn run has needs no event, and its bug goes into drawnFamilies. Add its records to a
// transcript in testdata/script/nodes_transcripts.txtar.
package nodes
