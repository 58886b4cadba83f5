// Package steer searches a simulated cluster by its protocol states. It decides where to
// inject which fault while the run is in progress, and writes what it does as a scenario.
// Package cluster makes the runs ([Cluster]).
//
// # States and ways
//
// A state is a value of a topic: of an annotation, a covergroup's item or a rare system call.
// For each the search keeps up to three ways, scenarios that end with "when STATE". One may be
// doomed, and each is another context; a way that has had its tries yields to a newer one. A
// snapshot at the end of a way only saves playing it again. Without one the way is played from
// the nearest snapshot before it, or from the start, and the search is otherwise the same.
//
// # Trips
//
// A trip is one run. It begins at the end of a way, or at the start of a new cluster, and
// strikes. Then it waits, with a [Monitor], for whichever wanted state comes first, and strikes
// there. If none comes it injects a random fault. What is wanted is what is new, or has had
// the least effort, so a state that comes a thousand times a second gets no more than one that
// comes once.
//
// # Arms
//
// The sweep (sweep.go) tries fault × target × delay at each state, least tried first. Its trips
// begin at the state with the least effort, strike several times, and play the recovery: most
// damage lasts, so one recovery checks many strikes.
//
// Chains (ladder.go) are short trips from the best records of a max, and from rare states, that
// look for the next step. The one that has been barren for the least time goes first. A trip that
// sets a record is frozen there and goes on, so the cost of a chain is the sum of its steps and
// not their product. A chain ends at some 380 steps, the length of a scenario, or when the
// until of its annotation has been true: from then on the records of that instance are no states.
//
// Scatter trips begin with a new cluster, strike at states that are chosen at random, and play
// the recovery. They wait for nothing rare and play no way again, so they strike more often
// for the cost. They are for bugs that need one strike in a narrow window of a common state,
// which the sweep, being fair to all states, is slow to repeat.
//
// Random schedules, which the engine makes, have the first runs and then at least a quarter of
// the cost (shares.go). Cost is counted in scheduling steps, never in time, so one worker with a
// seed is deterministic while its snapshots fit in memory.
//
// The ideas are from Go-Explore (Ecoffet et al., Nature 2021), Legolas (Wu et al., NSDI 2024) and
// IJON (Aschermann et al., S&P 2020).
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package steer
