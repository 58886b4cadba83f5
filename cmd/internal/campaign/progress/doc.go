// Package progress is the record of a search so far. A campaign fills in a [Progress] about once a second, for the
// progress line, for -json and for stats.jsonl.
//
// [AddVerdict] decides from that record whether the search has passed, by the rule of package runtime/tool/verdict. If
// it is inconclusive, each doubt says why and what to change. The doubts are in verdict.go, operations.go and
// checks.go.
package progress
