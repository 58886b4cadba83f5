//go:build go1.27

// Package verdict is the one rule by which runs become an exit code.
//
// Every run ends in one [Class]: it passes with its checks, it fails, it fails as a person has
// said it may, or it tells nothing. A search, a replay and a job of many shards each count their runs
// in an [Account], and [Account.Verdict] decides. The commands fuzz, test, replay and status, their
// Markdown, and plain go test have no rule of their own, so they cannot disagree.
package verdict
