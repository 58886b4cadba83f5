package life

import (
	"cmp"
	"math"
	"slices"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A host is what one machine has of a value.
type host struct {
	name   string
	copies []*stored

	first, knows *step // by which it has had the value at all, and its current process has; or nil
	forgot       *step // the end of the latest process that had it
	sent         bool
	unanswered   bool // it has received a request with the value, and the client no answer
	maps, mapped bool // its current process has mapped any file; one that has it

	unlinked map[*file]bool
	written  map[*file]string // since the value was written, with their names
	held     map[*file]bool   // those that have ever had it

	lost     *event // its last copy
	unsynced *event // its last synced copy, while others were left
}

// A stored is a copy of the value in a file.
type stored struct {
	*spot
	file   *file
	name   string
	number int // of the operation that has written it
	synced bool

	cached  bool // a failed fsync has left it only in the page cache
	skipped bool // the next sync does not write it, for that reason
	ignored bool // the server has synced it, but the disk has ignored that
}

// overlaps reports whether the copy has bytes in a part of a file.
func (c *stored) overlaps(f *file, at, size int64) bool {
	return c.file == f && c.end > at && c.at-at < size
}

func (h *host) learn(s *step) {
	h.knows = cmp.Or(h.knows, s)
	h.first = cmp.Or(h.first, s)
}

// live returns the copies in files that have a name.
func (h *host) live() []*stored {
	return slices.DeleteFunc(slices.Clone(h.copies), func(c *stored) bool { return h.unlinked[c.file] })
}

func (h *host) durable() bool {
	return slices.ContainsFunc(h.copies, func(c *stored) bool { return c.synced && !h.unlinked[c.file] })
}

// in returns the first copy with bytes in a part of a file, or nil.
func (h *host) in(f *file, at, size int64) *stored {
	for _, c := range h.copies {
		if c.overlaps(f, at, size) {
			return c
		}
	}
	return nil
}

func (t *trail) sync(h *host, s *step) {
	told := map[*file]bool{}
	for _, c := range h.live() {
		if s.file != nil && c.file != s.file {
			continue
		}
		skipped := c.skipped
		c.skipped = false
		if c.synced || c.number > s.Number || c.at < s.Offset || c.end-s.Offset > s.Size {
			continue
		}
		c.synced = s.Kind == wire.EntrySync && s.Err == "" && !skipped
		c.cached = skipped
		c.ignored = s.Kind == wire.EntryIdleSync && s.Err == ""
		if told[c.file] {
			continue
		}
		told[c.file] = true
		switch {
		case c.synced:
			t.add(s, Synced, "syncs %s", c.name)
			h.unsynced = nil
		case s.Err != "":
			t.add(s, Synced, "fails to sync %s: %s", c.name, s.Err)
		case skipped:
			t.add(s, Synced, "syncs %s, but not the copy that the failed fsync has left in the page cache", c.name)
		default:
			t.add(s, Synced, "syncs %s, which this disk ignores", c.name)
		}
	}
}

// change plays a step on a file, which leaves the value at some spots.
func (t *trail) change(h *host, s *step, spots []*spot) {
	durable, told := h.durable(), len(t.events)
	if s.effect != none {
		t.rename(h, s)
	} else {
		t.access(h, s, spots)
	}
	for i := told; i < len(t.events); i++ {
		if e := &t.events[i]; e.Kind == Destroyed && len(h.live()) == 0 {
			e.Decisive, h.lost = true, new(*e)
		} else if e.Kind == Destroyed && durable && !h.durable() {
			e.Decisive, h.unsynced = true, new(*e)
		}
	}
	if h.durable() {
		h.unsynced = nil
	}
}

func (t *trail) access(h *host, s *step, spots []*spot) {
	switch s.Kind {
	case wire.EntryWrite, wire.EntryStore:
		if s.At >= t.value.Began && len(s.Data) > 0 {
			h.written[s.file] = s.name
		}
		t.write(h, s, spots)
		t.destroy(h, s, s.Offset, s.Size, spots, "overwrites it in %s", s.name)
	case wire.EntryTruncate:
		t.destroy(h, s, s.Offset, math.MaxInt64, nil, "truncates %s to %s", s.name, plural.Of(s.Offset, "byte"))
	case wire.EntryCorrupt:
		t.destroy(h, s, s.Offset, s.Size, nil, "loses the copy in %s to a corruption", s.name)
	case wire.EntryRevert:
		t.revert(h, s, spots)
	case wire.EntryUnwritten:
		for _, c := range h.copies {
			c.skipped = c.skipped || c.overlaps(s.file, s.Offset, s.Size)
		}
	case wire.EntryRead:
		if c := h.in(s.file, s.Offset, s.Size); c != nil {
			t.add(s, Read, "reads it from %s", s.name).Unsure = c.unsure
			h.learn(s)
		}
	case wire.EntryMap:
		h.maps = true
		if h.in(s.file, s.Offset, s.Size) != nil {
			t.add(s, Read, "maps %s, which has it", s.name)
			h.mapped = true
		}
	}
}

// store adds a copy, and reports whether it is new.
func (h *host) store(s *step, o *spot, synced bool) bool {
	if slices.ContainsFunc(h.copies, func(c *stored) bool { return c.file == s.file && c.at == o.at }) {
		return false
	}
	h.copies = append(h.copies, &stored{spot: o, file: s.file, name: s.name, number: s.Number, synced: synced})
	h.held[s.file] = true
	return true
}

func (t *trail) write(h *host, s *step, spots []*spot) {
	format := "writes it%s to %s at offset %d"
	if s.Kind == wire.EntryStore {
		format = "has written it%s to %s at offset %d, through a mapping"
	}
	for _, o := range spots {
		if h.store(s, o, false) {
			t.add(s, Written, format, o.as(), s.name, o.at).Unsure = o.unsure
			h.learn(s)
		}
	}
}

// destroy removes the copies in a part of a file, but for those at some spots.
func (t *trail) destroy(h *host, s *step, at, size int64, kept []*spot, format string, args ...any) {
	before := len(h.copies)
	h.copies = slices.DeleteFunc(h.copies, func(c *stored) bool {
		return c.overlaps(s.file, at, size) && !slices.ContainsFunc(kept, func(o *spot) bool { return o.at == c.at })
	})
	if len(h.copies) < before && !h.unlinked[s.file] {
		t.add(s, Destroyed, format, args...)
	}
}

// revert plays the loss of what was not synced. What is left is on the disk.
func (t *trail) revert(h *host, s *step, spots []*spot) {
	cause, synced, cached := "the power cut", false, false
	if s.Err != "" {
		cause = "the failed fsync"
	}
	for _, c := range h.copies {
		if c.file == s.file {
			gone := !slices.ContainsFunc(spots, func(o *spot) bool { return o.at == c.at })
			synced, cached = synced || gone && c.synced, cached || gone && c.cached
			c.synced, c.cached = true, false
		}
	}
	for _, o := range spots {
		if h.store(s, o, true) && !h.unlinked[s.file] {
			t.add(s, Restored, "has it in %s again, as %s undoes a change", s.name, cause).Unsure = o.unsure
		}
	}
	format := "loses the unsynced copy in %s to %s"
	if synced { // a truncation that is undone in part may take it along
		format = "loses the copy in %s to %s"
	} else if cached && s.Err == "" {
		format = "loses the copy in %s to %s, as a failed fsync had left it only in the page cache"
	}
	t.destroy(h, s, 0, math.MaxInt64, spots, format, s.name, cause)
}

// rename plays a change of names.
func (t *trail) rename(h *host, s *step) {
	h.unlinked[s.file] = s.effect == unlinked
	name := s.name
	if s.effect == moved {
		name = s.to
	}
	if h.written[s.file] != "" {
		h.written[s.file] = name
	}
	has := false
	for _, c := range h.copies {
		if c.file == s.file {
			has, c.name = true, name
		}
	}
	switch undone := s.Kind == wire.EntryUndo; {
	case !has:
	case s.effect == relinked && undone:
		t.add(s, Restored, "has %s again, as the power cut undoes its removal", s.name)
	case s.effect == relinked:
		t.add(s, Restored, "links the file as %s", s.name)
	case s.effect == moved && undone:
		t.add(s, Renamed, "has it in %s again: the power cut undoes the rename to %s, whose directory was not synced", s.to, s.name).Decisive = true
	case s.effect == moved && s.Kind == wire.EntryUnlink:
		t.add(s, Renamed, "removes %s, which has the other name %s", s.name, s.to)
	case s.effect == moved:
		t.add(s, Renamed, "renames %s to %s", s.name, s.to)
	case undone:
		t.add(s, Destroyed, "loses %s to the power cut, as its directory was not synced", s.name)
	case s.Kind == wire.EntryWipe:
		t.add(s, Destroyed, "loses %s, as its disk is wiped", s.name)
	case s.Kind == wire.EntryRename:
		t.add(s, Destroyed, "renames %s over %s, which had it", s.Name, s.name)
	default:
		t.add(s, Destroyed, "removes %s", s.name)
	}
}
