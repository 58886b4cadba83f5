// Package coverage adds up what the campaigns in a directory have covered, and decides how much of that still holds
// after the code has been edited (resume.go, edit.go).
//
// The workers count in memory that they share with the campaign: the hits of each bin,
// and for each edge the runs that took it. A worker that hits a bin first sends the
// input, even if that does not enter the corpus. The campaign writes the sums every few
// seconds and at the end, and the next campaign in the directory adds to them. Runs that
// end their process are not counted, and a kill loses the coverage of the last seconds.
//
// What is known about an input, such as its edges and bins, belongs to one build of the
// target, whose manifest the files name. When the target has changed, all inputs run
// again before the search goes on. Coverage is kept for items and bins whose keys and
// names are the same.
package coverage
