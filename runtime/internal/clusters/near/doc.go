//go:build go1.27

// Package near lists the scenarios that differ from one scenario by a single edit, or by two.
//
// The arms of a search draw their steps while a run is in progress, and so know only the steps that a search
// writes. A person's scenario may have any cue and target. So an [Edit] changes only the text, and the result is
// played as a whole, with all checks.
//
// Each edit has a weight, which is a guess at how likely it is to be what the scenario lacks. The weights depend
// only on the scenario, the harness and a [Survey] of one run, so every worker has the same order. Most weight
// goes to one more request on the scenario's own objects (requests.go), and to one more fault between the steps or at a
// state that few of them pass (faults.go). The rest goes to changes of the steps that are there (steps.go).
//
// The search tries up to 10,000 single edits, the likeliest first, and then random pairs. Every search begins again
// with the first edit, whatever its -seed. No edit changes an outage, a window, a change of version or a view. A
// new fault lasts at most 4 s.
//
// Searches without -near and -set spend about a twentieth of their cost on edits of the committed scenarios. They
// leave out scenarios that fail, need another build, or have a step such as an outage or a heal.
package near
