//go:build go1.26

// Package operation describes the operations that a harness hands to the search, and their arguments.
package operation
