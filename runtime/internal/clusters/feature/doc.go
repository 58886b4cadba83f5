//go:build go1.27

// Package feature is the coverage model of a cluster's search, and its corpus. It has one [Table] of all
// that runs have reached, and keeps the cheapest scenario for each such [Feature].
//
// # Features
//
// A state is a value of a [Topic]: of an annotation, a covergroup's item or a system call. The three best
// records of a max are states too (records.go). Of the sites of a program (sites.go), log calls, error
// paths and aimed code are states, and those just before a second lock are gaps. Other new code, and a new
// result of an operation, are features at which no step can wait.
//
// A state is written if the code declares it: a value of an annotation without observe, a bin of a covergroup, or a
// failpoint. The search prefers those. It finds the unwritten states by itself: a rare system call, a disk call
// together with its callers, a log call or error path that only faults reach, and in code without annotations the
// entry of a function.
//
// A point of a covergroup counts as reached when its value changes. An eventually has two states: eventually(NAME)
// where the obligation opens, and NAME where it is fulfilled. New code is the first new statement that a step has
// reached, or a new edge. A new result is the first success of an operation, or a new error from it.
//
// Each stage of a suspicion is a written state, such as votesTwice/2, and its near misses are records. A stage keeps a
// scenario for each of a few seeds. [Table.PickStage] prefers the furthest stages (ways.go).
//
// # Priority
//
// [Table.Pick] draws a kind of feature by a fixed weight, and takes the feature of that kind whose load is
// least. The load is the effort that a feature has had, times the runs that have reached it on their own,
// divided by its weight. So a state that one run in a hundred reaches gets a hundred times the effort of
// one that all reach. Common states need no prefix: they get their faults in passing ([Table.Watch]).
//
// # Crosses
//
// A [Cross] counts the tries and hits of pairs, such as a state and a fault. Package generate fills
// the crosses, and prefers their holes. Those of the sweep go on from earlier searches ([Cross.Resume]), and
// are divided among workers and shards ([Part]).
//
// The items of a goal have a [Grid], which says how many holes are next to each of their bins.
//
// The ideas are from Go-Explore (Ecoffet et al., Nature 2021), Legolas (Wu et al., NSDI 2024) and
// IJON (Aschermann et al., S&P 2020).
package feature
