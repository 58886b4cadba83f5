//go:build go1.26

// Package mutator is the table of the ways in which a search plans a run. A mutator starts a new cluster, or
// takes the scenario of a feature and continues or varies it. It returns a plan for package generate.
//
// An edit changes all that follows it in a simulated cluster. So a mutator keeps a prefix exactly, and the
// generator checks each later step against the state that the run then has, as Hypothesis does.
//
// The weights are shares of the cost, which package search scales as the sweep ends. A mutator stays only if
// a benchmark is worse without it, which "-x without=NAME" measures (bench/README.md).
package mutator
