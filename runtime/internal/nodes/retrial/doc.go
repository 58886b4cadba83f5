//go:build go1.27

// Package retrial plays the trials of nodes: runs that repeat an earlier run with the faults that a goal has not had
// yet. Package trial says what they are for, and plans them.
//
// A [Run] guides the world by itself. So the search of package strike learns nothing from it, and draws the same runs
// however many trials come between them.
package retrial
