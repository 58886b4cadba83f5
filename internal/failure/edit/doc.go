// Package edit makes the variants of a scenario that the shrinker, the study of causes, the experiments and the
// mutants run. Each edit returns a copy, and makes no run.
package edit
