// Package fingerprint describes the source of a cluster by hashes, so that a later search can find what has been edited.
//
// The hashes leave out comments, layout, the names of files and the order of declarations. As in a merge of coverage,
// functions are matched by their names, so a renamed function is a new function.
//
// # What an edit does to the sweep
//
// A later search opens these cases again:
//
//   - None, if only other tests or code that never ran have changed.
//   - The places, gaps and disk calls of a function, if the function has changed, or a constant or variable that it
//     names, or the version of its module.
//   - Also the changes of an operation, if that function is named after it, as put and handlePut are after Put.
//   - All changes and timers, if a type, a constant, a variable, an embedded file or a module's version has changed.
//   - Every case, if the harness has changed, or its variables, an annotation that checks, a const line of a
//     sidecar or -set.
//
// The harness is the fuzz function and what it uses in test files, or in files that import cluster, workload or
// calls.
//
// Cases that may be gone leave the lists until a run reaches them. A place or gap that a search can no longer aim for
// is given up once the rest of its list is done. If no run has tried it, a later search still may.
package fingerprint
