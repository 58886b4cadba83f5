//go:build go1.27

package history

import (
	"fmt"
	"slices"
)

// A Change records the value of a key at a revision. A deleted key has the value "".
type Change struct {
	Revision   int64
	Key, Value string
}

func (c Change) String() string { return fmt.Sprintf("%s=%q", c.Key, c.Value) }

// A History holds the changes that watches received and the responses that must match
// them.
type History struct {
	violated func(check, format string, args ...any)
	changes  map[int64][]Change
	answers  []Change

	empty    int64 // the revision before the first change
	complete int64 // all changes up to this one are known
	newest   int64 // the highest one that any client has heard of
}

// New returns the history of a store that is empty at the given revision. It calls
// violated as soon as a guarantee is broken.
func New(empty int64, violated func(check, format string, args ...any)) *History {
	return &History{violated: violated, changes: map[int64][]Change{}, empty: empty, complete: empty, newest: empty}
}

// Complete returns the revision up to which all changes are known. The store may compact those.
func (h *History) Complete() int64 { return h.complete }

// Was records a response that gives the value of a key at a revision, and prints it
// for the timeline.
func (h *History) Was(revision int64, key, value string) {
	fmt.Printf("at revision %d %s is %q\n", revision, key, value)
	h.answers = append(h.answers, Change{revision, key, value})
}

// Explain checks all responses against the history. It also returns an error while the
// watches have not yet received every change.
func (h *History) Explain() error {
	if h.complete < h.newest {
		return fmt.Errorf("watches have seen revisions up to %d, and not yet %d", h.complete, h.newest)
	}
	for _, a := range h.answers {
		if value := h.value(a.Key, a.Revision); value != a.Value {
			return fmt.Errorf("%s was %q at revision %d, but an answer says %q", a.Key, value, a.Revision, a.Value)
		}
	}
	return nil
}

// value is that of a key at a revision.
func (h *History) value(key string, revision int64) string {
	for ; revision > h.empty; revision-- {
		for _, c := range slices.Backward(h.changes[revision]) {
			if c.Key == key {
				return c.Value
			}
		}
	}
	return ""
}

func (h *History) hear(revision int64) { h.newest = max(h.newest, revision) }

// An Operation is a request to the store. Its response must not be older than anything
// a client had seen when it began.
type Operation struct {
	h     *History
	known int64
}

// Begin starts an operation. Call it before sending the request.
func (h *History) Begin() Operation { return Operation{h, h.newest} }

// Read records the response to a read-only operation.
func (o Operation) Read(revision int64, key, value string) { o.end(o.known, revision, key, value) }

// Wrote records the response to an operation that created a revision.
func (o Operation) Wrote(revision int64, key, value string) { o.end(o.known+1, revision, key, value) }

func (o Operation) end(least, revision int64, key, value string) {
	if revision < least {
		o.h.violated("revisions do not go back", "an answer has revision %d, and should have at least %d", revision, least)
	}
	o.h.hear(revision)
	o.h.Was(revision, key, value)
}
