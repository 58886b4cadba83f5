// Package engine says what the command needs of an engine, which is a way to run and search a harness.
//
// There are three, and each has a folder with all of its code in the command:
//
//	bytes    a plain fuzz function, or a schedule of package sim
//	nodes    a harness that calls nodes.Fuzz
//	cluster  a harness that calls cluster.Fuzz
//
// Two more packages use them:
//
//	engines  returns the engine of a harness, a scenario or a search. It is the only one that names all three.
//	judge    decides whether a stored failure is back after an edit
//
// Other packages hold an [Engine], and do not ask which it is. They let it do the work, such as shrinking, or read a
// number from its [Budget], or print the sections that its [Style] lists. What two engines share is below package
// failure.
package engine
