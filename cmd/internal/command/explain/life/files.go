package life

import (
	"maps"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A file is one of a machine, whatever its names are.
type file struct {
	name  string // the latest
	links int
}

// A step is an entry of the journal, or what one does to one file.
type step struct {
	*wire.Entry
	file   *file
	effect effect
	name   string // of the file, before the step
	to     string // if it is moved
}

// An effect is what a change of names does to a file.
type effect int

const (
	none     effect = iota
	moved           // it has another name
	unlinked        // it has none left
	relinked        // it has one again
)

// A directory is the files of a machine.
type directory struct {
	byID    map[uint64]*file
	byName  map[string]*file
	changes []change // that a power cut may undo

	entry *wire.Entry // in hand
	steps *[]step
}

// A change is a rename or an unlink, with the file that has lost its name by it.
type change struct {
	*wire.Entry
	victim *file
}

// stepsOf resolves the names and IDs of files.
func stepsOf(entries []wire.Entry) (steps []step) {
	machines := map[string]*directory{}
	for i := range entries {
		e := &entries[i]
		d := machines[e.Machine]
		if d == nil {
			d = &directory{byID: map[uint64]*file{}, byName: map[string]*file{}, steps: &steps}
			machines[e.Machine] = d
		}
		d.entry = e
		d.apply(e)
	}
	return steps
}

func (d *directory) apply(e *wire.Entry) {
	switch e.Kind {
	case wire.EntrySend, wire.EntryDrop, wire.EntryArrive, wire.EntryReceive, wire.EntryOverflow:
		d.add(nil, none, "")
	case wire.EntryEnd:
		d.end()
	case wire.EntryCreate:
		delete(d.byID, e.ID)
		d.file(e)
	case wire.EntryLink:
		d.link(e.Name, d.file(e))
	case wire.EntryUnlink:
		d.changes = append(d.changes, change{e, d.unlink(e.Name)})
	case wire.EntryRename:
		victim := d.byName[e.To]
		delete(d.byName, e.To)
		d.move(e.Name, e.To) // first, so that a value that both files have is never without a copy
		d.release(victim, e.To)
		d.changes = append(d.changes, change{e, victim})
	case wire.EntryExchange:
		d.move(e.Name, e.To, e.To, e.Name)
	case wire.EntryUndo:
		d.undo(e)
	case wire.EntryWipe:
		for _, name := range slices.Sorted(maps.Keys(d.byName)) {
			d.unlink(name)
		}
		clear(d.byID)
	case wire.EntryCorrupt:
		if f := d.byName[e.Name]; f != nil {
			d.add(f, none, "")
		}
	default:
		d.add(d.file(e), none, "")
	}
}

func (d *directory) add(f *file, effect effect, to string) {
	s := step{Entry: d.entry, file: f, effect: effect, to: to}
	if f != nil {
		s.name = f.name
	}
	*d.steps = append(*d.steps, s)
}

// end adds the end of a process. That by a power cut goes before what it loses.
func (d *directory) end() {
	end, steps := *d.entry, *d.steps
	at := len(steps)
	for ; end.Note == "power" && at > 0 && steps[at-1].Machine == end.Machine && byPowerCut(steps[at-1].Entry); at-- {
		end.At = steps[at-1].At
	}
	*d.steps = slices.Insert(steps, at, step{Entry: &end})
}

func byPowerCut(e *wire.Entry) bool {
	return e.Kind == wire.EntryUndo || e.Kind == wire.EntryContents || e.Kind == wire.EntryRevert && e.Err == ""
}

// file returns that of an entry, or nil if it has none. It may have been there from the start.
func (d *directory) file(e *wire.Entry) *file {
	if e.ID != 0 && d.byID[e.ID] == nil {
		f := &file{name: e.Name, links: 1}
		d.byID[e.ID], d.byName[e.Name] = f, f
	}
	return d.byID[e.ID]
}

func (d *directory) link(name string, f *file) {
	if f == nil || d.byName[name] == f {
		return
	}
	d.byName[name] = f
	f.links++
	if f.links == 1 {
		f.name = name
		d.add(f, relinked, "")
	}
}

// unlink takes a name from the file that it returns, which may be nil.
func (d *directory) unlink(name string) *file {
	f := d.byName[name]
	delete(d.byName, name)
	d.release(f, name)
	return f
}

// release is called when a file, or nil, has lost a name.
func (d *directory) release(f *file, name string) {
	if f == nil {
		return
	}
	f.links--
	if f.links == 0 {
		f.name = name
		d.add(f, unlinked, "")
		return
	}
	for _, other := range slices.Sorted(maps.Keys(d.byName)) {
		if f.name == name && d.byName[other] == f {
			d.add(f, moved, other)
			f.name = other
		}
	}
}

// below returns the names of a file, or of a directory and all in it.
func (d *directory) below(top string) (names []string) {
	for name := range d.byName {
		if rest, ok := strings.CutPrefix(name, top); ok && (rest == "" || rest[0] == '/') {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// move renames files or directories at once, given pairs of an old and a new name.
func (d *directory) move(pairs ...string) {
	renamed := map[string]*file{}
	for pair := range slices.Chunk(pairs, 2) {
		for _, name := range d.below(pair[0]) {
			f, to := d.byName[name], pair[1]+name[len(pair[0]):]
			delete(d.byName, name)
			f.name = name
			d.add(f, moved, to)
			f.name, renamed[to] = to, f
		}
	}
	maps.Copy(d.byName, renamed)
}

func (d *directory) undo(e *wire.Entry) {
	kind, victim := wire.EntryKind(e.Note), (*file)(nil)
	for i, c := range slices.Backward(d.changes) {
		if c.Kind == kind && c.Name == e.Name && c.To == e.To {
			victim, d.changes = c.victim, slices.Delete(d.changes, i, i+1)
			break
		}
	}
	switch kind {
	case wire.EntryCreate:
		for _, name := range d.below(e.Name) {
			d.unlink(name)
		}
	case wire.EntryUnlink:
		d.link(e.Name, victim)
	case wire.EntryRename:
		d.move(e.To, e.Name)
		d.link(e.To, victim)
	case wire.EntryExchange:
		d.move(e.Name, e.To, e.To, e.Name)
	}
}
