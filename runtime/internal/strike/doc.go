//go:build go1.26

// Package strike is the search of a harness of nodes. It draws the steps of a run while the run goes on, so it can
// act at the moment at which a node visits a state. Such an action is a strike.
package strike
