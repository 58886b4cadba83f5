// Package custom forwards to [github.com/ijongo/ijongo/runtime/fuzz/mutate/custom].
//
// Deprecated: Import that package.
package custom

import "github.com/ijongo/ijongo/runtime/fuzz/mutate/custom"

// The types of package runtime/fuzz/mutate/custom.
type (
	Mutator = custom.Mutator
)

// The functions and variables of package runtime/fuzz/mutate/custom.
var (
	New  = custom.New
	Room = custom.Room
)
