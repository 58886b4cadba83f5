//go:build go1.27

// Package clock has the time of a run of nodes: a clock for the network and one for each node, the timers of a node, and
// the agenda of the faults that end by themselves. It fires nothing; package environment asks it what is due.
package clock
