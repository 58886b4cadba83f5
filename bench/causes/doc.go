// Package causes gives real failures with known causes to ijongo explain, and keeps what it says and costs.
//
// The failures are those of the pages in docs/found that have a scenario, and those in testdata, which are from
// public reports. A page states the true cause in its head, and a folder of testdata in CAUSE.txt.
//
// The same failures have guided the work on explain, and their scenarios are short already. So the figures say how
// well it can do, and not how it does on a new system.
package causes
