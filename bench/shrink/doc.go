// Package shrink measures what ijongo minimize makes of real failures.
//
// A [Failure] is a bug of package figure, with the scenario by which a search first found it. A [Job]
// gives that to an ijongo command, interrupts it at a limit of CPU time, and replays the result with
// fresh seeds, before and after a log line is added to the server. It knows the command only by its
// arguments and output, so that any commit is measured in the same way. [Table] compares [Result]s.
//
// The failures were fixed before the shrinker was written, and each input is the first find of the
// lowest seed that has one. Choosing among finds would make the figure worthless. bench/README.md
// has the method.
package shrink
