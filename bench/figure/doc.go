// Package figure has what the search is measured on, and makes tables of the records.
//
// A [Figure] is some subjects, arms and a limit. The subjects are the small servers, which [Small] finds
// by their directories; real servers, which are listed in [Subjects] and in systems.csv; and etcd/raft, as
// it is or with a fault. A report has a [Column] of records for each arm, and compares them with the first.
//
// The annotations in ../steer/frozen, the bugs of real servers and their division into sets were fixed
// before the search was written. Changing them for a better figure would make the figure worthless.
// bench/README.md has the method.
package figure
