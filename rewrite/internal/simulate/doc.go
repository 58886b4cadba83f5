// Package simulate has the passes that prepare the code for a search. They come after those of package annotate, and
// none of them knows another:
//
//	Hooker      connects fuzz functions, clients and tests to the runtime (hook.go)
//	Siter       marks where a goroutine of a cluster can be delayed (sites.go)
//	Planter     puts bugs into the servers, to test a harness (mutants.go)
//	Determiner  replaces random numbers, the order of maps and the clock (deterministic.go)
//	WordList    collects the constants that a search may need (words.go)
package simulate
