// Package flake runs ordinary tests, each as a function of a seed, and finds
// out why one fails for some seeds only.
//
// A test binary that was built with the overlay of simulator and has
// IJONGO_SEED in its environment is a world: the order of its goroutines, its
// clock, its network and everything random come from the seed. A seed also
// disturbs the run, as a busy machine does. A goroutine is late, or gives up
// its turn between two statements.
//
//	World       the settings of a run, of which the seed is one
//	Binary.Run  one test in one world, in a process of its own
//	Run         what came of it: outcome, log, disturbances, hash
//	Search      many tests over many seeds; finds
//	Flake       a test that fails, and why
//
// # Recipes
//
// Each run reports the statements that its goroutines have come to. A guided search
// adds a [Recipe] to every second seed, which holds a goroutine at one of them (guide.go).
//
// # Why a test fails
//
// A failing run is run again first: a failure that does not come back has a
// cause outside of the world. Then disturbances are left out. A run with the
// first n of them is the same run as the failing one until disturbance n+1, so
// the smallest n that fails names the last disturbance that matters. Of those
// before it, as few are kept as still make the test fail in the same place.
// What is left is shown, beside the log of the passing run that is the same
// up to the last of them.
package flake
