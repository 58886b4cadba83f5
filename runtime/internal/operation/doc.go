// Package operation describes the operations that a harness hands to the search, and their arguments.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package operation
