package life

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A conclusion has no time or offset of the value itself, so that values with one cause share it.

const encodings = "as under TLS, compression or a binary encoding"

func (t *trail) conclusion() string {
	var sentences []string
	hosts := ordered.Filter(t.hosts, func(h *host) bool { return h.name != clients && h.first != nil })
	slices.SortFunc(hosts, ordered.By(func(a *host) string { return a.name }))
	switch {
	case t.overflow != nil:
		return fmt.Sprintf("What became of it is not known: from %s on, %s has moved too many bytes to record.", seconds(t.overflow.At), t.overflow.Machine)
	case t.value.Fate == wire.Lost && len(t.later) > 0:
		return strings.TrimSpace(t.reader() + " It was not gone: after the read, it was still sent or written by " + list(t.later) + ".")
	case len(hosts) == 0:
		return t.nowhere()
	case t.value.Fate == wire.Duplicated && t.requests > 0:
		sentences = append(sentences, t.repetitions(hosts))
	case t.value.Fate == wire.Lost:
		sentences = append(sentences, t.reader())
	}
	return strings.TrimSpace(strings.Join(append(sentences, t.whereabouts(hosts)), " "))
}

// isGone reports whether servers have had the value, and none can have it any more: in a file, in a running process,
// or by a message that does not show it.
func (t *trail) isGone() (had bool) {
	for _, h := range t.hosts {
		if h.name != clients && (h.knows != nil || len(h.live()) > 0 || h.first != nil && h.lost == nil && !t.lacksOnDisk(h)) {
			return false
		}
		had = had || h.name != clients && h.first != nil
	}
	return had && t.overflow == nil && len(t.later) == 0 && !slices.Contains(t.opaqueLinks(), betweenServers)
}

const betweenServers = "between servers"

// nowhere is the conclusion for a value that no server is seen to have.
func (t *trail) nowhere() string {
	switch {
	case len(t.value.Text) < shortest:
		return "It is too short to be told from other bytes."
	case t.requests > 0:
		return "No server is seen to read it."
	case t.others == 0:
		return "Its bytes cannot be seen in any message or file, and there is no other value to tell whether they should be."
	case t.shows(func(p place) bool { return p.machine == clients }) && t.chance == 0:
		return "The clients never sent it, as they did other values."
	}
	why := encodings
	if len(t.streams) == 0 {
		why = "as those in memory are not recorded"
	}
	var showing []string
	for _, h := range t.hosts {
		if t.chance == 0 && t.shows(onDiskOf(h.name)) {
			showing = append(showing, h.name)
		}
	}
	slices.Sort(showing)
	if len(showing) > 0 {
		return fmt.Sprintf("Its messages cannot be seen, %s. It was never in the files of %s that show other values.", why, list(showing))
	}
	return fmt.Sprintf("Its bytes cannot be seen in messages, %s, nor in files. That does not mean that it was never sent or written.", why)
}

func (t *trail) repetitions(hosts []*host) string {
	text := fmt.Sprintf("The clients sent it %s", times(t.requests))
	if t.deliveries != t.requests {
		text += ", and servers received it " + times(t.deliveries)
	}
	if i := slices.IndexFunc(hosts, func(h *host) bool { return h.unanswered }); i >= 0 && t.requests > 1 {
		text += ": an answer of " + hosts[i].name + " did not reach them"
	}
	return text + "."
}

// reader says if the machine whose answer lacks the value has never had it, or else returns "".
func (t *trail) reader() string {
	h := ordered.Find(t.hosts, func(h *host) bool { return h.name == t.value.Reader })
	if h == nil || h.first != nil {
		return ""
	}
	name := t.value.Reader
	if t.shows(func(p place) bool { return p.peer == name && p.machine != clients }) {
		return fmt.Sprintf("The check read %s, which had received other values but not this one.", name)
	}
	return fmt.Sprintf("The check read %s, and no message shows the value arriving there.", name)
}

// whereabouts says where the value is, or else what has become of its last copy.
func (t *trail) whereabouts(hosts []*host) string {
	var files, memories []string
	last := hosts[0]
	for _, h := range hosts {
		if live := h.live(); len(live) > 0 {
			files = append(files, t.describe(h, live))
		} else if h.knows != nil {
			memories = append(memories, h.name)
		}
		if h.since() > last.since() {
			last = h
		}
	}
	when := "In the end"
	if t.value.Noticed != 0 {
		when = "At the time of the read"
	}
	switch {
	case len(files) > 0:
		return when + " it was in " + list(files) + "." + t.unread()
	case len(memories) > 0:
		return t.inMemory(hosts, memories)
	case last.lost != nil:
		return t.lastCopy(lastToLose(hosts, last))
	}
	return fmt.Sprintf("It was last seen in the memory of %s, which %s at %s%s.", last.name, endings[last.forgot.Note][1], seconds(last.forgot.At), t.neverWritten(last))
}

// since returns when a machine has last lost the value, from its disk or its memory.
func (h *host) since() (at time.Duration) {
	if h.forgot != nil {
		at = h.forgot.At
	}
	if h.lost != nil {
		at = max(at, h.lost.At)
	}
	return at
}

// describe names the files of a machine that have the value.
func (t *trail) describe(h *host, live []*stored) string {
	var names []string
	for _, copies := range ordered.Groups(live, func(c *stored) string { return c.name }) {
		name := copies[0].name
		if len(copies) > 1 && t.value.Fate == wire.Duplicated {
			name += " (" + times(len(copies)) + ")"
		}
		names = append(names, name)
	}
	text := list(names) + " on " + h.name
	if !slices.ContainsFunc(live, func(c *stored) bool { return !c.unsure }) {
		text += " (perhaps)"
	}
	return text
}

// unread says whether the machine that lacks a value has read it from its files since it has started.
func (t *trail) unread() string {
	h := t.host(t.value.Reader)
	switch {
	case t.value.Fate != wire.Lost || len(h.live()) == 0 || h.forgot == nil || h.mapped:
		return ""
	case h.knows == nil:
		return fmt.Sprintf(" But %s had not read it from there since it %s at %s.", h.name, endings[h.forgot.Note][1], seconds(h.forgot.At))
	case h.knows.Kind == wire.EntryRead:
		return fmt.Sprintf(" And %s had read it from there after it %s at %s and started again.", h.name, endings[h.forgot.Note][1], seconds(h.forgot.At))
	}
	return ""
}

// inMemory is the conclusion for a value that is in no file, but that running processes have had.
func (t *trail) inMemory(hosts []*host, names []string) string {
	text := fmt.Sprintf("It was last seen in the memory of %s, with no crash since", list(names))
	h := lastToLose(hosts, t.host(names[0])) // a proxy has had the value, but another machine was to keep it
	if len(hosts) == 1 && !h.sent && t.shows(func(p place) bool { return p.machine == h.name && inMessages(p) }) {
		text += "; " + h.name + " never sent it on, as it did other values"
	} else if len(names) == 1 && h.lost == nil {
		text += t.neverWritten(h)
	}
	if h.lost != nil {
		return t.lastCopy(h) + " " + text + "."
	}
	return text + "."
}

// lastToLose returns the machine whose last copy in a file was destroyed latest, or h if there is none.
func lastToLose(hosts []*host, h *host) *host {
	for _, other := range hosts {
		if other.lost != nil && (h.lost == nil || other.lost.At > h.lost.At) {
			h = other
		}
	}
	return h
}

// lastCopy says what has destroyed that of a machine.
func (t *trail) lastCopy(h *host) string {
	text, last := "", "last"
	told := func(e Event) string {
		if len(e.Callers) > 0 {
			t.loss = new(e)
		}
		e.Callers = ordered.Head(e.Callers, 2)
		return seconds(e.At) + ": " + h.name + " " + e.Line() + "."
	}
	if len(t.opaque(h)) > 0 {
		last = "last visible"
	}
	if h.unsynced != nil {
		what := " synced copy"
		outlasts := func(other *host) bool { return other != h && other.lost != nil && other.lost.At > h.unsynced.At }
		if slices.ContainsFunc(t.hosts, outlasts) {
			what += " on " + h.name
		}
		text = "Its " + last + what + " was destroyed at " + told(h.unsynced.Event) + " "
	}
	return text + "Its " + last + " copy in a file was destroyed at " + told(h.lost.Event)
}

// neverWritten is a clause on the files of a machine, in which the value was never seen.
func (t *trail) neverWritten(h *host) string {
	switch {
	case !t.lacksOnDisk(h):
		return "; whether it was in a file cannot be seen"
	case h.maps && h.knows != nil:
		return "; it may also be in a mapped file, as writes to that are seen only when it is synced"
	case len(h.written) == 0:
		return "; " + h.name + " had written no file since"
	case len(t.opaque(h)) > 0:
		return "; it was never in the files that show other values"
	}
	return "; " + h.name + " never wrote it to a file, as it did other values"
}

// lacksOnDisk reports whether a copy in the files of a machine would be seen.
func (t *trail) lacksOnDisk(h *host) bool {
	return len(h.written) == 0 || t.shows(onDiskOf(h.name)) && t.chance == 0
}

// opaque returns the files that a machine has written since the value was, and in which none is seen.
func (t *trail) opaque(h *host) (names []string) {
	for f, name := range h.written {
		if len(t.seen[place{machine: h.name, file: f}]) == 0 && !h.held[f] && !h.unlinked[f] {
			names = append(names, name)
		}
	}
	return ordered.Distinct(names)
}

// doubts returns what limits the conclusion.
func (t *trail) doubts() (doubts []string) {
	add := func(holds bool, format string, args ...any) {
		if holds {
			doubts = append(doubts, fmt.Sprintf(format, args...))
		}
	}
	seen := len(t.spots) > 0
	links := t.opaqueLinks()
	add(t.others > 0 && len(links) > 0, "No value can be seen in the messages %s.", list(links))
	add(seen && len(t.streams) == 0, "Messages that pass in memory are not recorded.")
	for _, h := range t.hosts {
		if names := t.opaque(h); t.others > 0 && (h.first != nil || !seen) && len(h.live()) == 0 {
			add(len(names) > 0, "No value can be seen in %s on %s: it may be there in another form.", list(names), h.name)
		}
	}
	add(t.chance > 0, "Its bytes occur %s where that is likely to be chance.", times(t.chance))
	add(t.value.Ambiguous, "Another workload writes the same texts, so some events may be of its value.")
	add(t.OneProcess && slices.ContainsFunc(t.hosts, func(h *host) bool { return h.forgot != nil }),
		"The machines share a process: a variable of the harness or of a package may keep it through a crash.")
	return doubts
}

// opaqueLinks returns the kinds of link that carry bytes, but no value that can be seen.
func (t *trail) opaqueLinks() (links []string) {
	for _, kind := range []struct {
		name string
		has  func(place) bool
	}{
		{"from clients", func(p place) bool { return p.machine == clients }},
		{betweenServers, func(p place) bool { return inMessages(p) && p.machine != clients && p.peer != clients }},
	} {
		used, shown := false, t.shows(kind.has)
		for i := range t.steps {
			if s := &t.steps[i]; s.Kind == wire.EntrySend && kind.has(s.place()) {
				used, shown = true, shown || len(t.spots[i]) > 0
			}
		}
		if used && !shown {
			links = append(links, kind.name)
		}
	}
	return links
}
