// Package owned tells what ijongo has written from the user's files, at the paths that the user names. Only the
// former may be replaced.
//
// A single file goes through [Check] and [Write]. A directory that is replaced as a whole, such as a bundle, lists its
// files with [Seal], and [Added] finds what has happened to it since.
//
// A command that may not replace a file exits with 2, and names it. Pages, coverage, JUnit XML and binaries replace
// any earlier output of the same format.
package owned
