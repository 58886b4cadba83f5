package view

import (
	"sort"
	"strconv"
	"strings"
	"unicode"
)

// A Node is a view, or a part of one.
type Node struct {
	Key   string // its part of a place: ".Get(key=n0)", ".Value" or "[n0]"; the elements of a list may share one
	Field string // what has it: "Get()", "Entry.Value" or "Entry.Tags[]"
	Path  string // the way to it from the latest call: "Get().Value", "List()[].Tags" or "Stats()[requests]"
	Sent  string // the texts in its value that calls of the run have sent
	Text  string // its value, as it is shown; that of a struct or list is empty
	Traits
	Parts []*Node
}

// Traits say what sort of node one is.
type Traits uint16

// The traits.
const (
	Call     Traits = 1 << iota // the result of a call
	About                       // of a call that names an object
	Failed                      // of a call that has returned an error
	Silent                      // of a call without an answer
	Zero                        // the zero value of its type
	Clock                       // a time, or a duration that looks measured
	Deadline                    // of a time that is yet to come
	Keyed                       // of an element whose key is a name that a call has sent, or that of a machine
	Cut                         // of a list or a text that was too long to be read in full
)

// Has reports whether there is one of some traits.
func (t Traits) Has(some Traits) bool { return t&some != 0 }

// hasText reports whether a node is there, and is a text that is not empty.
func (n *Node) hasText() bool { return n != nil && strings.HasPrefix(n.Text, `"`) && !n.Has(Zero) }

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

// TextPath ends the path of a result that is one text, so that its mask is not that of the whole method.
const TextPath = ".result"

// SetPaths gives a call and its results their paths. An element keeps its key only if the server has chosen that,
// since the others stand for any object.
func (n *Node) SetPaths(path string) {
	if n.Path = path; path == n.Field && n.Has(Call) && strings.HasPrefix(n.Text, `"`) {
		n.Path += TextPath
	}
	for _, part := range n.Parts {
		switch key := part.Key; {
		case part.Has(Call): // it has its own
		case key[0] == '[' && (part.Has(Keyed) || !isPlain(key[1:len(key)-1])):
			part.SetPaths(path + "[]")
		default:
			part.SetPaths(path + key)
		}
	}
}

// isPlain reports whether a key can stand in a file of masks.
func isPlain(key string) bool {
	return strings.IndexFunc(key, func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("_-./:", r)
	}) < 0
}

// withoutKeys returns the path that stands for all elements: "Stats()[]" for "Stats()[requests]".
func withoutKeys(path string) string {
	var b strings.Builder
	for open := strings.IndexByte(path, '['); open >= 0 && strings.Contains(path[open:], "]"); open = strings.IndexByte(path, '[') {
		b.WriteString(path[:open+1])
		path = path[open+strings.IndexByte(path[open:], ']'):]
	}
	if b.Len() == 0 {
		return path
	}
	return b.String() + path
}

// sent returns what calls have sent of a node and of those below it.
func (n *Node) sent() string {
	var texts []string
	if n != nil {
		n.Walk(func(part *Node) {
			if part.Sent != "" {
				texts = append(texts, part.Sent)
			}
		})
	}
	sort.Strings(texts)
	return strings.Join(texts, " ")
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
