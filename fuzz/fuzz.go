// Package fuzz forwards to [github.com/ijongo/ijongo/runtime/fuzz].
//
// Deprecated: Import that package.
package fuzz

import "github.com/ijongo/ijongo/runtime/fuzz"

// The functions and variables of package runtime/fuzz.
var (
	Hook     = fuzz.Hook
	Minimize = fuzz.Minimize
)
