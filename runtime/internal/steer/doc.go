// Package steer searches a simulated cluster by its protocol states. It decides where to
// inject which fault while the run is in progress, and writes what it does as a scenario.
// Its moves are the rows of package fault, and a [Cluster] makes its runs.
//
// # States and prefixes
//
// A state is a value of a topic: of an annotation, a covergroup's item, a system call or a site.
// The values of a call that changes or syncs a disk are its callers (callers.go).
// For each the archive keeps up to three prefixes, scenarios that end with "when STATE". Each is
// another context, and one may already be bound to fail; a prefix that has had its tries yields to
// a newer one. A snapshot at the end of a prefix only saves replaying it. Without one the prefix is
// played from the nearest snapshot before it, or from the start, and the search is otherwise the same.
//
// Some states nobody has written (standins.go): up to 64 log calls and error paths that a run without
// faults does not reach, and in a program without annotations the entries of up to 100 functions.
// Together with the system calls they weigh at most two thirds of what the user's do (classes.go).
// A state on the clients' machine is one of its own, and its faults are aimed at a server (clients.go).
//
// # Runs
//
// A run begins at the end of a prefix, or at the start of a new cluster, and injects a fault.
// Then it waits, with a [Monitor], for whichever wanted state comes first, and injects another
// there. If none comes it injects a random one. What is wanted is what is new, or has had
// the least effort, so a state that comes a thousand times a second gets no more than one that
// comes once.
//
// # Arms
//
// The sweep (sweep.go) tries move × target × delay at each state, least tried first. Its runs
// begin at the state with the least effort, inject several faults, and play the recovery: most
// damage lasts, so one recovery checks many injections.
//
// Chains (levels.go) are short runs from the best records of a max, and from rare states, that
// look for the next step. The one that has cost least since its last find goes first. A run that
// sets a record takes a snapshot there and goes on, so the cost of a chain is the sum of its steps
// and not their product. A chain ends at some 380 steps, the length of a scenario, or when the
// until of its annotation has been true: from then on the records of that instance are no states.
//
// Scatter runs begin with a new cluster, inject at states that are chosen at random, and play
// the recovery. They wait for nothing rare and replay no prefix, so they inject more often
// for the cost. They are for bugs that need one fault in a narrow window of a common state,
// which the sweep, being fair to all states, is slow to repeat.
//
// Runs of operations (calls.go) are rounds (rounds.go), each of the calls that a swarm draws (package
// operation) with few faults or none. The calls of a round that reaches new code, errors or states become a
// sequence (sequences.go), which later rounds vary. The other arms call too: at states, and between their faults.
// Each new cluster has its own settings, and those and the operations that did well are preferred (yields.go).
//
// Half of the scatter runs and of the rounds keep to some kinds of fault, and in half of the runs a
// partition also resets its connections (faults.go).
//
// Some scatter runs, and some rounds, preempt (sites.go): at each step they want a few
// sites, which are too many to be states, and delay the goroutine that comes to one. Sites are drawn
// by kind, above all those between an unlock and a lock, then the least tried and the rarest first,
// and after an action mostly from those that it has reached before. While the goroutine is delayed,
// a call, a SIGTERM or a fault may follow. Without the class Pause a delay is at most 1 ms. Other
// rounds sweep the sites between an unlock and a lock, one by one (gaps.go).
//
// Random schedules, which the engine makes, have the first runs and then a quarter of the cost
// that operations leave (shares.go). Cost is counted in scheduling steps, never in time, so one worker with a
// seed is deterministic while its snapshots fit in memory.
//
// The ideas are from Go-Explore (Ecoffet et al., Nature 2021), Legolas (Wu et al., NSDI 2024) and
// IJON (Aschermann et al., S&P 2020).
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package steer
