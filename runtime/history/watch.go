//go:build go1.27

package history

import "slices"

// A Watch must receive every revision from its start: complete, once and in order.
type Watch struct {
	h          *History
	from, next int64
}

// Watch records the start of a watch on all keys at a revision.
func (h *History) Watch(from int64) *Watch { return &Watch{h, from, from} }

// Got records the changes in one watch response.
func (w *Watch) Got(changes ...Change) {
	for len(changes) > 0 {
		revision, n := changes[0].Revision, 1
		for n < len(changes) && changes[n].Revision == revision {
			n++
		}
		w.advance(revision)
		w.h.add(revision, changes[:n])
		changes = changes[n:]
	}
}

// Progress records the store's claim that it has sent all changes up to a revision.
func (w *Watch) Progress(revision int64) {
	if revision >= w.next {
		w.h.violated("a watch hears that a revision is over when it has got it", "a watch is told that revision %d is over, and has not got %d", revision, w.next)
	}
}

// advance checks that a revision is the next one.
func (w *Watch) advance(revision int64) {
	const check = "a watch gets each revision once, in order"
	switch {
	case revision > w.next:
		w.h.violated(check, "a watch got revision %d in place of %d", revision, w.next)
	case revision < w.from:
		w.h.violated(check, "a watch got revision %d, and wants those from %d on", revision, w.from)
	case revision < w.next:
		w.h.violated(check, "a watch got revision %d again, after %d", revision, w.next-1)
	}
	w.next = max(w.next, revision+1)
}

// add notes the changes of a revision.
func (h *History) add(revision int64, changes []Change) {
	if known, ok := h.changes[revision]; ok && !slices.Equal(known, changes) {
		h.violated("all watches get the same changes", "revision %d is %v for one watch and %v for another", revision, known, changes)
	}
	h.changes[revision] = slices.Clone(changes)
	for h.changes[h.complete+1] != nil {
		h.complete++
	}
	h.hear(revision)
}
