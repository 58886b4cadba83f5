//go:build go1.26

// Package edit makes the variants of a scenario that the shrinker, the study of causes, the experiments and the
// mutants run. Each edit returns a copy, and makes no run.
//
// To add an edit for the shrinker, write it in edit.go, and call it from a proposer in ../repro/improve.go. Keep it
// only if "go run ./bench shrink" shows a gain.
package edit
