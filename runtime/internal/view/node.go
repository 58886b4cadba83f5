package view

import (
	"sort"
	"strconv"
)

// A Node is a view, or a part of one.
type Node struct {
	Key   string // its part of a place: ".Get(key=n0)", ".Value" or "[n0]"; the elements of a list may share one
	Field string // what masks go by: "Get()", "Entry.Value" or "Entry.Tags[]"
	Text  string // its value, as it is shown; that of a struct or list is empty
	Traits
	Parts []*Node
}

// Traits say what sort of node one is.
type Traits uint8

// The traits.
const (
	Call     Traits = 1 << iota // the result of a call
	About                       // of a call that names an object
	Failed                      // of a call that has returned an error
	Silent                      // of a call without an answer
	Zero                        // the zero value of its type
	Clock                       // a time, or a duration that looks measured
	Deadline                    // of a time that is yet to come
	Sent                        // a text that a call of the run has sent
)

// Has reports whether there is one of some traits.
func (t Traits) Has(some Traits) bool { return t&some != 0 }

// Add adds a part, and returns it.
func (n *Node) Add(key, field string) *Node {
	part := &Node{Key: key, Field: field}
	n.Parts = append(n.Parts, part)
	return part
}

// Walk calls f for a node and for all below it.
func (n *Node) Walk(f func(*Node)) {
	f(n)
	for _, part := range n.Parts {
		part.Walk(f)
	}
}

// Contains reports whether a node or one below it has one of some traits.
func (n *Node) Contains(some Traits) (found bool) {
	if n != nil {
		n.Walk(func(part *Node) { found = found || part.Has(some) })
	}
	return found
}

// A Set has texts.
type Set map[string]bool

// SetOf returns the set of some texts.
func SetOf(texts []string) Set {
	s := Set{}
	for _, text := range texts {
		s[text] = true
	}
	return s
}

// Sorted returns its texts.
func (s Set) Sorted() (texts []string) {
	for text := range s {
		texts = append(texts, text)
	}
	sort.Strings(texts)
	return texts
}

// Limits of what a difference shows of a struct or list.
const (
	shownParts = 3
	shownDepth = 2
)

// show returns a value in brief. That of nil is "absent".
func (n *Node) show(depth int) string {
	switch {
	case n == nil:
		return "absent"
	case n.Has(Failed) && len(n.Parts) > 0:
		return n.Text + ": " + n.Parts[0].Text
	case n.Text != "":
		return n.Text
	case depth == shownDepth:
		return "{...}"
	}
	text, shown := "", 0
	for _, part := range n.Parts {
		if part.Has(Zero) {
			continue
		}
		if shown++; shown > 1 && shown <= shownParts {
			text += ", "
		}
		if shown <= shownParts && part.Key[0] == '.' {
			text += part.Key[1:] + ": "
		}
		if shown <= shownParts {
			text += part.show(depth + 1)
		}
	}
	if shown > shownParts {
		text += ", and " + strconv.Itoa(shown-shownParts) + " more"
	}
	return "{" + text + "}"
}
