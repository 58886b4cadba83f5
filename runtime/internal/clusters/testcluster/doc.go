//go:build go1.27

// Package testcluster is a model of a cluster, for the tests of the search. It has no processes, so a run
// takes a fraction of a millisecond. Only tests import it.
//
// Time passes in ticks of 10 ms. In most ticks a server visits the state "often", and in every hundredth
// "seldom". The model has a lock: the right fault at each record of "step" sets the next record some ticks
// later. Those records may also be the stages of a suspicion. Its servers store buckets, on which [Operations] work
// (store.go).
//
// The model also checks each run, and returns an error like a harness that refuses a scenario (check.go).
// Every step has to keep to the cluster's limits, the text of the scenario has to parse back to the steps that
// were played, and the replay of that text has to be the same run.
package testcluster
