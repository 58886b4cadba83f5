// Package args forwards to [github.com/ijongo/ijongo/runtime/fuzz/args].
//
// Deprecated: Import that package.
package args

import "github.com/ijongo/ijongo/runtime/fuzz/args"

// The types of package runtime/fuzz/args.
type (
	Signature = args.Signature
)

// The functions and variables of package runtime/fuzz/args.
var (
	Of          = args.Of
	ParseGoFile = args.ParseGoFile
)
