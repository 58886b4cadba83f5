//go:build go1.27

// Package generate draws the steps of a run while the run is in progress. A [Generator] plays a [Plan]:
// a prefix exactly as it was, and then steps that it draws by a [Profile]. All of it becomes a scenario,
// whose replay is the same run.
//
// # Steps
//
// A run pauses when the cue of its last step has come. The generator then chooses that step's action, and
// adds the next step, which is open: it has a time, but a wanted state may claim it before (package
// monitor). A claimed step gets an injection (inject.go): a fault, some requests, or a delay of the goroutine
// during which other requests are made.
//
// The other steps come in scenes (scenes.go): faults at random times, calls, calls while a server is away, or
// changes of one argument at a time (changing.go).
//
// The run itself only takes steps. Its faulter draws faults (faults.go), its caller makes requests (requests.go), its
// injector acts at states (inject.go), and its caseLog counts for the sweep (sweep.go).
//
// # Calls
//
// Calls that are drawn uniformly seldom meet, and most name an object that is not there. So each scene
// keeps to one object and to a swarm of a few operations (swarm.go; Groce et al., Swarm Testing, ISSTA
// 2012). From the results the generator learns (method.go) which operations change state, which remove
// their object, which reach the user's annotations, and the shortest calls after which each succeeds. It
// makes those requests first. Each such rule has a name (rules.go). The evidence for the first eight rules is one seed
// of "bench search field", which finds less without them.
//
// The objects are the values of the first required argument of an operation that Makes a resource. A harness should
// therefore give the same values to all arguments that name such an object.
//
// # Goals
//
// A run for a goal is a series of episodes (episode.go), such as an absence, some writes and a snapshot, or
// random faults on a bad network (network.go). A model learns which new ones lead to the goal's states
// (episode_model.go). Each state keeps the episodes that have led to it, and edits of those (episode_edits.go) reach
// the holes next to it (goal.go).
//
// # Suspicions
//
// A run for a suspicion climbs (climb.go): it tries approaches to the next stage until that comes, and then goes on to the
// one after it. An approach is the event that the stage names, the steps that have led to its place in another run, a
// wait, a fault (approaches.go), or some requests (climb_calls.go). No visit of a stage can claim a step, so a goroutine
// is delayed at a stage only at the end of a prefix.
//
// # The sweep
//
// Four crosses list the simple things that a search tries once each (sweep.go):
//
//	changes  operation with one changed argument × no restart, a restart or an absence (change.go)
//	places   state × kind of fault
//	gaps     gap × the operation that runs while a goroutine is delayed there
//	timers   length of a server's timer × kind of outage (outage.go)
//
// A case is hit only when its run has passed the checks. So a run that has tried an open case, or has reached a
// new state or result, always ends with the recovery and the views (views.go).
//
// A crash may erase a failure before a check sees it. So a third of the runs of the arms random, calls and sites,
// and two thirds of those of gaps, have no step that crashes a server. And if a crash has interrupted a wait, the
// next run may play only the steps before that crash.
//
// Four more crosses have no end (crosses.go). The cross of states guides the choice of injections. The crosses
// of arguments, situations and pairs are only reported.
//
// The sweep gives up a case after three failed attempts, and one of those crosses gives up a hole after 16.
//
// Up to half of the runs keep several links faulty (network.go), and take the scale of their jitter from a timer that a
// server has set. Long outages are rare if the servers are busy, because they cost much CPU time.
//
// Cost is counted in scheduling steps and never in time, so the same seed draws the same runs.
package generate
