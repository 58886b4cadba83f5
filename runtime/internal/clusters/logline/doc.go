//go:build go1.27

// Package logline finds the message that says why a program has ended, and reduces a line of a
// log to the key by which failures are grouped.
package logline
