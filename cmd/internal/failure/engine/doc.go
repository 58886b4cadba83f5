// Package engine is the one place that knows which engine runs a target: the search of bytes, that of nodes, or that of
// clusters.
//
// Other packages do not ask which it is. They ask a [Failure] for its steps, a smaller input or its timeline, and
// [Judge] for a verdict, and each engine answers with its own code. Where only a choice or a wording differs, they ask
// the [Kind] for the property that is the reason, such as whether a run is costly. The table in kind.go has all three
// engines, so an engine gains a feature by a change there.
package engine
