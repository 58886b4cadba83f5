// Package stages follows how far runs get along a suspicion, in order to judge a regression test that comes from one.
//
// A fix often makes the last stages impossible, and so does a harness that no longer tests anything. The stages before
// tell them apart: a [Progress] takes the loss of a stage for a fix only if runs still come near that stage.
//
// A suspicion also says which failures are the same bug. So unlike other scenarios of nodes, its scenario can be followed
// by a search, which finds the bug on a second path that a fix has forgotten. Another bug of the same check does not
// count, unless its run passes all stages too.
package stages
