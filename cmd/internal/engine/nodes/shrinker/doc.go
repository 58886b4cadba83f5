// Package shrinker has the passes that shrink a scenario of nodes, in the loop of package failure/shrink.
//
// [Shrink] removes steps, varies them to remove more (vary.go), and edits single steps in between (edit.go).
//
// A long scenario is first cut down (thin.go), which may replace it by a new run with the same settings and the same
// failure. A short one loses a trigger only if its step fails as well without any cue, or if the trigger does not come.
package shrinker
