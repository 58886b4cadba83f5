// Package replay plays a scenario with many seeds.
//
// One run proves that a failure exists, and nothing once the code has changed: the same
// seed is then another run. What lasts is the share of seeds with which a scenario fails.
// [Judge] uses it to decide whether a stored failure is still there, and [Shrink] to
// choose among scenarios that are shorter or that name states instead of instants.
package replay
