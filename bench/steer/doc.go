// Package steer measures the search that protocol state steers, on whole servers.
//
// A [Subject] is a harness with its settings and frozen annotations. A [Job] is one campaign on it,
// with one worker, until a limit of CPU time. Its [Record] has the CPU time of each first find: of a
// bug, a bin, or a value of a max. One campaign thus times every bug that its subject allows.
// Records are appended to a file, from which [Figures] make their tables.
//
// The annotations in frozen/, the bugs and their division into sets were fixed before the search
// was written. Changing them for a better figure would make the figure worthless.
// bench/README.md has the method.
package steer
