// Package lab runs the variants of a failing scenario. The shrinker (package shrink), the study of what a failure
// needs (package cause), the experiments (package experiment) and the command explain all ask a [Lab], with the
// edits of package edit.
//
// A cluster is deterministic, so a lab makes no run twice: what one question has paid for, the next one gets for
// nothing. A run that records its visits or its points is too large to keep, and is the exception.
//
// A lab has one budget, a context. When that ends or a run has an error, the lab makes no more runs and returns
// fewer outcomes than were asked for. So a search can go on as if those had passed, and check [Lab.Err] before it
// believes its result.
package lab
