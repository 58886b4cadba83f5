// Package shrink has the loop that looks for a smaller input with the same failure. Each engine has the passes for its
// inputs.
//
// A pass edits the best input, and hands each candidate to [Loop.Accept], which checks the budget, runs the candidate,
// judges it, and keeps it if it is better. Every result has failed in a run of its own, so the search can stop at any
// time. The runs of bytes and nodes may be flaky, and their loop is a [Local]. Shrinking a flaky input may lose about a
// quarter of its rate (flaky.go).
//
// To add a pass, write it in the folder of its engine, and add it to the list in shrink.go there. An edit that other
// packages need too belongs in package runtime/tool/scenario/edit. Keep the pass only if it shortens the failures of real
// servers for few runs: "ijongo minimize -json" reports the runs and the gain of each pass.
package shrink
