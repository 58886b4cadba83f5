//go:build go1.27

// Package migrate computes the key under which a failure of a cluster may be stored. That happens inside a run, so it
// cannot be in the command's package of the same name.
package migrate
