//go:build go1.27

// Package environment plays the runs of a harness of nodes. Its [World] has all that lies outside a node. Package nodes
// gives it types, and package course says what a run consists of.
//
// A run (play.go) starts all nodes, takes its steps, and ends with the recovery, in which there are no faults and the
// checks of liveness have to come true. A node acts only when the world calls it (task.go), and asks the world for
// something through its [Process].
//
// # The parts of a world
//
// The network, the clocks, the disk and the checks are packages of their own, which know nothing of the world. The other
// parts are types of this package:
//
//	Options    what the caller has set, such as the known failures
//	Learned    what the nodes have shown of themselves in all runs
//	current    the harness, the course and the seed of this run
//	turn       the event that a node is handling
//	Processes  the machines, each with its process, timers and disk
//	stepper    takes the steps, and lets time pass
//	transport  carries messages, also the packets of connections and blocking calls
//	messages   copies, names and describes them
//	Liars      changes what faulty nodes send
//	faults     the faults in force, and how severe they have been
//	Triggers   lets a step wait for a protocol state, and a search add steps there
//	Places     the locks, channels and callbacks at which a goroutine can be delayed
//	recovery   ends the faults, and polls the checks
//	watchdog   finds hangs and deadlocks
//	passages   matches suspicions
//	Verdict    how the run has ended
//
// Five more only record a run: a [Tally] for the search, a [Ledger] for the replay of a scenario, a [Trail] for an
// experiment, a [Chronicler] for the answer to a goal, and the timeline for people.
//
// The work of a node takes time (work.go), and the world can delay it in the middle of that work (delay.go): during a
// sync, at a lock or a channel, or in a callback. Other events go on meanwhile (inbox.go). A run goes on past a known
// failure (passed.go). Otherwise it ends where it fails, also in the middle of work (halt.go).
//
// The world has no locks, because one goroutine runs at a time. It keeps its memory between runs, so that an event
// allocates only the copies of messages and records.
package environment
