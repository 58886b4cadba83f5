// Package mutate forwards to [github.com/ijongo/ijongo/runtime/fuzz/mutate].
//
// Deprecated: Import that package.
package mutate

import "github.com/ijongo/ijongo/runtime/fuzz/mutate"

// The types of package runtime/fuzz/mutate.
type (
	Maker      = mutate.Maker
	Parent     = mutate.Parent
	RNG        = mutate.RNG
	Vocabulary = mutate.Vocabulary
)

// The constants of package runtime/fuzz/mutate.
const (
	BurstMax = mutate.BurstMax
)

// The functions and variables of package runtime/fuzz/mutate.
var (
	New    = mutate.New
	NewRNG = mutate.NewRNG
	None   = mutate.None
)
