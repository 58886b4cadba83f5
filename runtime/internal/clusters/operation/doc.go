//go:build go1.27

// Package operation describes the operations that a harness hands to the search, and their arguments.
package operation
