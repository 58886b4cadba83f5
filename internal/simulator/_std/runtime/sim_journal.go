package runtime

import (
	simabi "internal/runtime"
	"unsafe"
)

// simJournal is the state of the report's lines for the journal. Like those for a timeline, they
// take no simulated time and allocate nothing.
var simJournal struct {
	data   int             // bytes of Data so far
	stacks [1 << 12]uint64 // hashes of those that the report has
}

// simJournals reports whether the run keeps a journal.
//
//go:linkname simJournals
func simJournals() bool { return simReport.journal }

// simJournalEntry writes an entry, and before it its callers if they are new.
//
//go:linkname simJournalEntry
func simJournalEntry(e *simabi.Entry) {
	gp, stack := getg(), simStackHash()
	if e.At == 0 {
		e.At = simNow()
	}
	systemstack(func() { // or the goroutine's would grow, which moves other memory
		f, j := &simReport, &simJournal
		for len(e.Data) > 0 && e.Data[len(e.Data)-1] == 0 {
			e.Data = e.Data[:len(e.Data)-1]
		}
		if e.Kind != simabi.EntryValue {
			if j.data > simabi.JournalLimit {
				return
			}
			if j.data += len(e.Data) + int(unsafe.Sizeof(*e)); j.data > simabi.JournalLimit {
				*e = simabi.Entry{Kind: simabi.EntryOverflow, Machine: e.Machine, At: simNow()}
			}
		}
		if known := &j.stacks[stack>>1%uint64(len(j.stacks))]; stack != 0 && *known != stack {
			*known = stack
			f.string("callers\t")
			f.number(stack)
			f.string("\t")
			f.stack(gp, 24)
			f.string("\n")
		}
		f.entry(e, stack)
	})
}

func (f *simFile) entry(e *simabi.Entry, stack uint64) {
	f.string("entry\t")
	f.string(e.Kind)
	f.string("\t")
	f.string(e.Note)
	f.hex(e.Name)
	f.hex(e.To)
	f.hex(unsafe.String(unsafe.SliceData(e.Data), len(e.Data)))
	numbers := [...]uint64{uint64(e.At), uint64(e.Machine), uint64(e.Peer), e.ID, uint64(e.Number), uint64(e.Offset), uint64(e.Size), uint64(e.Errno), stack}
	f.numbers(numbers[:])
	f.string("\n")
}
