// Package report words what the commands have found, for a person. Each report has its file, and builds a
// [doc.Document]. The command prints the result, and writes JSON itself.
//
// To add a section, write a function that adds to a [doc.Document], and call it from each form of the report. Pass
// the user's text as an argument, never in the format, because the writers escape and cut it.
//
// The manual explains the lines of "ijongo status" in docs/reference/search.md, and the columns of -why in
// docs/reference/commands.md. These details are not there:
//
//   - The CPU time of a search leaves out its build. The line "cpu" also has the time for comparing repeated runs.
//   - The requests of a Cluster.Client do not count for the quiet faults.
//   - In a cluster, COST is the annotation's share of the faults at states. For nodes it is its share of the steps,
//     counted from each strike to the next. For a plain fuzz function it is the share of the search that was spent on
//     the runs derived from its inputs.
package report
