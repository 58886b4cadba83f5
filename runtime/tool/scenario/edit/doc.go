//go:build go1.27

// Package edit has the edits of scenarios that shrinking, the study of causes, the experiments, the mutants and the
// neighbors share. An edit returns a copy, and makes no run. Harnesses do not need the package.
package edit
