//go:build go1.27

// Package migrate gives a stored scenario of nodes the rules under which it was saved. That happens inside a run, so it
// cannot be in the command's package of the same name.
package migrate
