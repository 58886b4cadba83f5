// Package generate draws the steps of a run while the run is in progress. A [Generator] plays a [Plan]:
// a prefix exactly as it was, then some planned steps, and then steps that it draws by a [Profile]. All of it
// becomes a scenario, whose replay is the same run.
//
// # Steps
//
// A run pauses when the cue of its last step has come. The generator then chooses that step's action, and
// adds the next step, which is open: it has a time, but a wanted state may claim it before (package
// monitor). A claimed step gets an injection (inject.go): a fault, some calls, or a delay of the goroutine
// during which other calls are made.
//
// The other steps come in scenes (scenes.go): faults at random times, calls, or calls while a server is away.
//
// # Calls
//
// Calls that are drawn uniformly seldom meet, and most name an object that is not there. So each scene
// keeps to one object and to a swarm of a few operations (swarm.go; Groce et al., Swarm Testing, ISSTA
// 2012). From the results the generator learns (method.go) which operations change state, which remove
// their object, which reach the user's annotations, and the shortest calls after which each succeeds. It
// makes those calls first.
//
// # Crosses
//
// Five crosses count what has been tried (crosses.go), and each choice prefers their holes:
//
//	arguments   operation × the value of an argument or a setting
//	situations  operation × what the cluster is going through
//	pairs       operation × the next operation on its object
//	gaps        gap × the operation that runs while a goroutine is delayed there
//	states      state × fault or operation
//
// Cost is counted in scheduling steps and never in time, so the same seed draws the same runs.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package generate
