// Package load is the first stage of the rewriter. It decides which packages a [Config] and its sidecars select, gives
// them their types, and reads their files. The result is a [Code], to whose packages and files the passes add their edits.
// It knows none of the passes.
//
// With a [Cache], a package that has not changed is not checked or rewritten: its part of the last plan is restored.
// Each pass therefore leaves its results in the package's part (part.go), or couples the packages that it looks at
// together (coupled.go).
//
// Whether an annotation is valid does not depend on the patterns: what it needs of other packages is loaded on demand
// (beyond.go).
package load
