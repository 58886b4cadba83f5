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
//
// The command resumes until the code, the harness, its testdata, a setting or ijongo changes.
//
// A name in testdata/harmless.txt, beside the harness, has a hash of the mutant's statement, so it stays valid
// while other code is edited. The command reports a line that no longer applies.
//
// # JSON
//
// With -json, the object of the type "mutants" has Score and NeedFault, each with Percent, Low and High. Each of
// its Verdicts has Name, Kind, Func, Pos, File, Line, Changed and Fate. The fate is "caught", "caught without a
// fault", "reached but not noticed", "never reached" or "invalid". A caught mutant adds Check, Text and Scenario.
//
// # Limits
//
//   - Verdicts repeat only if the runs replay, and none is near the timeout.
//   - A mutant that is not reached in a third of its runs is given up.
//   - A committed scenario gets one run. It is left out with -set, if it has other tags, and if it has a line known,
//     env or with.
//   - A check that has failed in the baseline catches mutants only in runs without faults.
//   - A dropped lock is not scored if other code then unlocks that mutex.
//   - A dependency may have most of the mutants, so the report also scores each module.
package mutants
