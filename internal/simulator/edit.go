package simulator

import (
	"fmt"
	"strings"
)

// An edit changes a file of the Go sources at an anchor, a text that occurs
// exactly once where it is looked for. It has one of three forms:
//
//	after ANCHOR add TEXT
//	before ANCHOR add TEXT
//	replace ANCHOR with TEXT
type edit struct {
	file string // below GOROOT/src
	in   string // how the declaration begins in which the anchor is; empty: the whole file
	why  string

	after, before, replace string
	add, with              string
}

// apply returns the text of the file with the edit in it.
func (e *edit) apply(text string) (string, error) {
	from, to := 0, len(text)
	if e.in != "" {
		if n := strings.Count(text, "\n"+e.in); n != 1 {
			return "", fmt.Errorf("%s: %q occurs %d times, not once (%s)", e.file, e.in, n, e.why)
		}
		from = strings.Index(text, "\n"+e.in) + 1
		to = from + strings.Index(text[from:], "\n}\n") + len("\n}\n")
	}
	anchor := e.after + e.before + e.replace
	if n := strings.Count(text[from:to], anchor); n != 1 {
		return "", fmt.Errorf("%s: %q occurs %d times in %q, not once (%s)", e.file, anchor, n, e.in, e.why)
	}
	at := from + strings.Index(text[from:to], anchor)
	middle := e.with
	switch {
	case e.after != "":
		middle = e.after + e.add
	case e.before != "":
		middle = e.add + e.before
	}
	return text[:at] + middle + text[at+len(anchor):], nil
}
