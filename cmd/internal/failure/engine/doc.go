// Package engine is the one place that knows which engine runs a target: the search of bytes, that of nodes, or that of
// clusters.
//
// Other packages do not ask which it is. They ask a [Failure] for its steps, edits, neighbors and timeline, and each
// engine answers with its own code. Where only a choice or a wording differs, they ask the [Kind] for the property that
// is the reason, such as whether a run is costly. So an engine gains a feature by a change here.
package engine
