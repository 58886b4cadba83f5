// Package build forwards to [github.com/ijongo/ijongo/campaign/build].
//
// Deprecated: Import that package.
package build

import "github.com/ijongo/ijongo/campaign/build"

// The types of package campaign/build.
type (
	Binary  = build.Binary
	Options = build.Options
	Package = build.Package
)

// The constants of package campaign/build.
const (
	NoCounters = build.NoCounters
)

// The functions and variables of package campaign/build.
var (
	Build        = build.Build
	Current      = build.Current
	Find         = build.Find
	FindCompiler = build.FindCompiler
	Install      = build.Install
	Mutator      = build.Mutator
)
