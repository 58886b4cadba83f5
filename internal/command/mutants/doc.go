// Package mutants scores a harness by the faults in the servers' code that it notices.
//
// One build has all mutants behind a switch; package rewrite/mutant says which there are. A [Session] then
//
//   - makes one search without a mutant, the baseline, which reports the runs that reach each;
//   - draws a sample, in an order that depends only on the seed and the names of the mutants;
//   - tries each of those without a fault, then with runs of the baseline, then with a short search that
//     injects faults where the mutant is, and last with the scenarios in testdata.
//
// A failure catches a mutant only if the same input passes without it. Every step is bounded by runs and has one
// worker, so a seed gives the same verdicts on any machine and in any order. That is why they can be stored one
// by one, for a session that resumes and for shards.
package mutants
