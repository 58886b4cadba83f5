//go:build go1.27

// Package feedback reads what package probe has recorded. A [Run] is all that one run has touched, [Notes] add up what
// each annotation has brought over many runs, and an [AFLMap] shows a run to a tool of AFL++.
package feedback
