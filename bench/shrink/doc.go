// Package shrink measures what ijongo minimize makes of real failures.
//
// A [Failure] is a bug of package figure, with the scenario by which a search first found it. A [Job]
// gives that to an ijongo command, interrupts it at a limit of CPU time, and replays the result with
// fresh seeds, before and after a log line is added to the server. It knows the command only by its
// arguments and output, so that any commit is measured in the same way. [Table] compares [Result]s.
//
// The twelve failures were fixed before the shrinker was written. Each input, in the directory finds, is the unshrunk
// first find of the lowest seed from 1001 that has one. Choosing among finds would make the figure worthless. When a
// change of the simulator makes an input pass, replace it with the first find of "ijongo fuzz -shrink off". The
// directory .ijongo/shrink keeps each result.
//
// # Method
//
// A result is good if it has at most six steps, including waits, and shows the bug with at least 10 of 20 fresh
// seeds, both before and after the log line is added.
//
//   - The harness is built first. The command gets 90 s of user and system time, of all processes in its PID
//     namespace, and SIGINT 2 s before that. A result that takes longer is not good.
//   - There is one ijongo replay for each of 20 seeds that no shrinker tries, because replay -rate would use some of
//     those by which a shrinker has rated its result. A seed counts if its failure and timeline match the bug's
//     patterns.
//   - The log line is an [Edit] of the source: in each request or round if the example has its own server, and else
//     where the server starts. The timeline must have the line, and the run another hash. A result with fewer than 10
//     seeds is not rated again.
//
// For three bugs, the pattern that recognizes the bug also matches other failures. Any lost sample counts for
// Prometheus, any write that times out for etcd's first start, and for memberlist any disagreement once a member has
// been declared dead.
package shrink
