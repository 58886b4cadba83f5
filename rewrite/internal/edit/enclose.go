package edit

import (
	"maps"
	"slices"
	"strings"
)

// An Enclosure is text around the code between two offsets.
type Enclosure struct {
	From, To    int
	Open, Close string
}

// Enclose inserts enclosures, of which inner ones come first in the list. Statements that have been inserted
// at their ends stay outside them, and all other text there is inside. It has to be the last edit.
func (b *Buffer) Enclose(list []Enclosure) {
	opens, closes := map[int]string{}, map[int]string{}
	for _, e := range list {
		opens[e.From], closes[e.To] = e.Open+opens[e.From], closes[e.To]+e.Close
	}
	earlier := b.list
	b.list = make([]edit, 0, len(earlier)+2*len(list))
	insert := func(texts map[int]string, at int) {
		if text, ok := texts[at]; ok {
			b.Insert(at, text)
			delete(texts, at)
		}
	}
	for _, e := range earlier {
		if e.isStatement() || e.to > e.from {
			insert(closes, e.from)
		}
		if !e.isStatement() {
			insert(opens, e.from)
		}
		b.list = append(b.list, e)
	}
	for _, texts := range []map[int]string{closes, opens} {
		for _, at := range slices.Sorted(maps.Keys(texts)) {
			insert(texts, at)
		}
	}
}

// InExpressions returns the offsets at which an edit begins or ends that is no statement of its own.
func (b *Buffer) InExpressions() map[int]bool {
	offsets := map[int]bool{}
	for _, e := range b.list {
		if !e.isStatement() {
			offsets[e.from], offsets[e.to] = true, true
		}
	}
	return offsets
}

// isStatement reports whether an edit inserts statements, which a semicolon sets off from the user's.
func (e edit) isStatement() bool {
	text := strings.TrimSpace(e.text)
	return strings.HasPrefix(text, ";") || strings.HasSuffix(text, ";")
}
