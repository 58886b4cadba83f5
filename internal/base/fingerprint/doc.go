// Package fingerprint describes the source of a cluster by hashes, so that a later search can find what has been edited.
//
// The hashes leave out comments, layout, the names of files and the order of declarations. As in a merge of coverage,
// functions are matched by their names, so a renamed function is a new function.
package fingerprint
