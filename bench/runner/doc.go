// Package runner builds, isolates, runs, limits and records the campaigns of the benchmarks.
//
// A [Subject] is a harness with its settings and its bugs. An [Arm] is a way to search: some flags of
// ijongo fuzz. A [Job] is one campaign of an arm on a subject, with a seed and a limit. Its [Record] has
// the cost of each first find: of a bug, a stage or a bin.
//
// A campaign is built and configured by the code of ijongo fuzz, as with -workers 1 -keep-going -shrink off and a
// fixed -date. It starts with an empty corpus, in its own PID and network namespaces, and ends at its limit or when
// it has found every bug of its subject. A find counts if a replay from the start fails in the same way.
//
// The cost is the CPU time of the worker's processes. Builds and the confirmation of failures are free. A table
// compares that cost with the time of all processes. If the gap differs much between arms, distrust the result.
//
// Each finished campaign is appended to results.jsonl, and the directory finds gets the input and timeline of each
// find. A record is reused only for the same binary, source and settings.
//
// An arm may use another [Engine] instead, which is charged the time of all its processes.
//
// A bug may declare the states that lead to it, so that a search that misses the bug still shows how close it came.
// These [Stage]s are covers that only observe. The campaign counts the runs that reach each, and makes the same runs
// as without them (go test -run ChangeNoRun_Slow). Like any change of the code, they move the addresses of objects,
// so all arms have them in their build.
//
// Paths are relative to the current directory, which for the benchmarks is the root of the repository.
package runner
