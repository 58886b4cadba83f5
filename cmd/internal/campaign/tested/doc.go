// Package tested says what a search has not reached, so that the user knows what a pass is worth. From a profile of
// coverage, [Of] lists the functions that have never run and the checks that were never evaluated, and recommends a
// function for the harness to call. [Goals] lists the holes of each goal that are nearest to bins with hits.
package tested
