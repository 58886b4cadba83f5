//go:build go1.27

package wire

import (
	"bytes"
	"strconv"

	"github.com/ijongo/ijongo/runtime/internal/common/counts"
)

// NearConfig names the scenarios that the search of a cluster edits.
type NearConfig struct {
	Dir  string `json:",omitempty"` // has a file for each; "" if there are none
	Only bool   `json:",omitempty"` // there is one, and the search does nothing else
	Done uint64 `json:",omitempty"` // with Only: the edits that earlier processes of the worker have played
}

// NearLog is the file in NearConfig.Dir that gets a line for each edit, if the search does nothing else.
const NearLog = "edits.txt"

// Near counts the edits of the user's scenarios that a search has tried.
type Near struct {
	Kinds []EditKind `json:",omitempty"` // the single edits of the scenario of -near
	Drawn uint64     `json:",omitempty"` // runs with a pair of its edits, or with edits of a committed scenario
	Whole uint64     `json:",omitempty"` // edited runs that have passed, lack no step, and in which each step had its effect
}

// An EditKind counts the single edits of one kind.
type EditKind struct {
	Name  string `sum:"key"`
	Edits int    `sum:"last"` // all processes have the same list, and try a part of it
	Tried int
}

// Kind returns the counts of a kind, which it adds if need be.
func (n *Near) Kind(name string) *EditKind {
	return findOrAdd(&n.Kinds, EditKind{Name: name}, func(k EditKind) bool { return k.Name == name })
}

// Plus returns the sum of the counts of two processes. Either may be nil.
func (n *Near) Plus(other *Near) (sum *Near) {
	counts.Add(&sum, &n)
	counts.Add(&sum, &other)
	return sum
}

const editComment = "\n# edit: "

// WithEdit returns the text of a scenario with a last comment that says which edit has made it.
func WithEdit(text []byte, edit string) []byte {
	return append(text, editComment+strconv.Quote(edit)+"\n"...)
}

// EditOf returns the edit of [WithEdit], or "" if an input has none.
func EditOf(input []byte) string {
	_, quoted, _ := bytes.CutLast(input, []byte(editComment))
	edit, _ := strconv.Unquote(string(bytes.TrimSpace(quoted))) // or it is a comment of the user's
	return edit
}
