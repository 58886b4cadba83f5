//go:build go1.27

// Package afl makes an instrumented test binary an AFL++ target. It implements the
// fork server protocol of versions 4.04c to 5.02c in pure Go.
//
// # Running afl-fuzz by hand
//
// The binary of "ijongo build" also works with afl-showmap, afl-cmin and afl-tmin. To use the mutator of "ijongo
// mutator", set these variables:
//
//	AFL_CUSTOM_MUTATOR_LIBRARY=$PWD/raft.so AFL_CUSTOM_MUTATOR_ONLY=1 AFL_DISABLE_TRIM=1
//
// Panics, t.Fatal, violated checks, os.Exit and exhausted memory count as crashes, and AFL_DEBUG_CHILD=1 shows
// their reports. The binary takes its settings from the environment variables in settings.go, such as
// IJONGO_AFL_GOAL in place of -goal.
//
// If several hosts share a sync directory with "ijongo fuzz", give each a -name, and run at most one -M instance on
// each.
//
// # Processes
//
// The process that an AFL++ tool starts becomes a supervisor, before any user code or
// package testing runs ([Start]). It performs the handshake and starts the program
// again as the child that executes inputs ([Current]), restarting it whenever it dies.
// Exits such as os.Exit are reported as SIGABRT, because AFL++ counts only signals as
// crashes. Each process gets a signal when its parent dies, so none outlives the tool.
//
// Tool, supervisor and child synchronize in one of three modes:
//
//	pipe   the child answers the tool directly, and a timeout kills a victim
//	futex  the tool and the child share a word of memory, if the tool supports it
//	once   a single run, without a fork server
//
// Every version supports pipe. Its difficulty is that the child may die between two
// steps, usually from a timeout. The tool is therefore given the pid of a victim, a
// process that exists only to be killed. A shared word records whether the run
// finished first: whichever of child and supervisor changes it answers the tool. If
// the child dies for another reason, that word shows at which step, and a file offset
// shows whether its last answer was sent (ledger). So the tool gets exactly one answer
// per request.
//
// # Handshake
//
// The handshake changed in 4.20c. Strings in the tool's executable show which one it
// uses; IJONGO_AFL_PROTOCOL overrides that. 5.02c accepts the old one, but then offers
// neither a futex nor IJON.
//
// # The map
//
//	0        1, so that no map is empty
//	k        edge counters; k depends on their offset in their page
//	area     65536 bytes of annotation feedback, at a multiple of 64
//	slots    512 IJON words, if the tool supports them
//
// The pages of the counters are remapped into the map (mremap), so an increment lands
// there directly and a crash loses nothing. With pages larger than 4 KiB they are
// copied after each run instead. If the tool's segment is too small, the map is
// truncated. A program that reports only edges has no area, which saves the tool some
// microseconds per run.
//
// # Limitations
//
// A run ends when the fuzz function returns. Goroutines that outlive it may count
// towards a later run, which is blamed if they panic.
//
// Annotation feedback is written to the map at the end of a run, so a run that kills
// its process reports only edges.
//
// A byte of the area stands for all values with the same hash. Values above 512 have
// eight levels per octave.
//
// Processes that the target starts are killed with the child, unless they leave its
// process group. They may survive if the supervisor itself is killed.
package afl
