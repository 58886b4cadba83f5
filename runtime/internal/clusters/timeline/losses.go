//go:build go1.27

package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// losses is what the simulation has reported of disks: the operations after which faults came, and
// what power cuts have undone.
type losses struct {
	names spec.Roster
	dir   string // in which the machines start
	list  []*loss
	index map[lossKey]*loss
}

// A lossKey is what operations have in common that share a line.
type lossKey struct {
	machine        int
	at             time.Duration
	fate           string // rare, last, lost or torn
	call, name, to string
}

// A loss is one or more operations.
type loss struct {
	lossKey
	file         string // see wire.Record
	count        int
	bytes        uint64
	first, limit uint64 // of all that was written; first is also the length of a truncate
}

func (l *losses) add(fate string, f *fields) {
	call, name, to := f.text(), f.bytes(), f.bytes()
	key := lossKey{fate: fate, call: call, name: l.path(name), to: l.path(to)}
	key.machine, key.at = int(f.number()), time.Duration(f.number())
	offset, size := f.number(), f.number()
	if f.bad {
		return
	}
	x := l.index[key]
	if x == nil {
		if x = (&loss{lossKey: key, file: cmp.Or(relative(to, l.dir), relative(name, l.dir)), first: offset}); l.index == nil {
			l.index = map[lossKey]*loss{}
		}
		l.list, l.index[key] = append(l.list, x), x
	}
	x.count, x.bytes = x.count+1, x.bytes+size
	x.first = min(x.first, offset)
	x.limit = max(x.limit, offset+size)
}

// path returns a name as the program is likely to have written it.
func (l *losses) path(name []byte) string {
	path := relative(name, l.dir)
	if quoted := fmt.Sprintf("%q", path); len(quoted) != len(path)+2 || strings.Contains(path, " ") {
		return quoted
	}
	return path
}

// maxLosses bounds the lines of one power cut.
const maxLosses = 20

func (l *losses) records() (records []wire.Record) {
	// Lost data comes before lost names, of which there may be many.
	slices.SortStableFunc(l.list, ordered.By((*loss).rank))
	lines := map[lossKey]int{} // of each machine and instant
	for _, x := range l.list {
		lines[lossKey{machine: x.machine, at: x.at}]++
	}
	shown := map[lossKey]int{}
	for _, x := range l.list {
		cut, text := lossKey{machine: x.machine, at: x.at}, lossIntros[x.fate]+x.String()
		switch shown[cut]++; {
		case shown[cut] == maxLosses && lines[cut] > maxLosses:
			text = fmt.Sprintf("the power cut loses %d more", lines[cut]-maxLosses+1)
		case shown[cut] > maxLosses:
			continue
		}
		records = append(records, wire.Record{At: x.at, Kind: wire.Disk, Machine: l.names[x.machine], Name: x.fate, File: x.file, Text: text})
	}
	return records
}

var lossIntros = map[string]string{
	wire.DiskRare: "rare operation: ",
	wire.DiskLast: "the power fails after ",
	wire.DiskLost: "the power cut loses ",
	wire.DiskTorn: "the power cut tears ",
}

func (x *loss) rank() int {
	switch {
	case x.fate == wire.DiskRare || x.fate == wire.DiskLast:
		return 0
	case x.call == "write" || x.call == "truncate" || x.call == "unwritten":
		return 1
	}
	return 2
}

// String returns the operations for a reader.
func (x *loss) String() string {
	text := strings.TrimSpace(x.call + " " + x.name)
	switch {
	case x.call == "write" && x.count > 1:
		return fmt.Sprintf("%d writes to %s: %d bytes between %d and %d", x.count, x.name, x.bytes, x.first, x.limit)
	case x.call == "write":
		return fmt.Sprintf("write %s: %s at %d", x.name, bytesText(x.bytes), x.first)
	case x.call == "unwritten":
		return fmt.Sprintf("what a failed fsync left in the page cache of %s: %s between %d and %d", x.name, bytesText(x.bytes), x.first, x.limit)
	case x.call == "truncate" && x.count == 1:
		text += " to " + bytesText(x.first)
	case x.to != "":
		text += " to " + x.to
	}
	if x.count > 1 {
		text += fmt.Sprintf(", %d times", x.count)
	}
	return text
}
