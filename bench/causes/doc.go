// Package causes gives real failures with known causes to ijongo explain, and keeps what it says and costs.
//
// The failures are those of the pages in docs/found that have a scenario, and those in testdata, which are from
// public reports. A page states the true cause in its head, and a folder of testdata in CAUSE.txt.
//
// The same failures have guided the work on explain, and their scenarios are short already. So the figures say how
// well it can do, and not how it does on a new system.
//
// # Method
//
// No harness has anything added for explain. The CPU time is that of all processes of explain -markdown, after the
// first build. The jobs have no network, so run "./test.sh found" first: it downloads the other releases that three
// scenarios need.
//
// A model that had no part in the code compared each first screen with the true cause. The file labels.tsv has its
// labels, with a reason each:
//
//   - names: The screen names a function at fault, or its direct caller. A name in the steps does not count, because
//     many scenarios were written with the bug in mind.
//   - where: It does so in a confirmed "cause", or in an "other" part, such as a stack or a suspect.
//   - verdict: The confirmed cause is "right", "wrong", or true but "vague"; or there is "none".
package causes
