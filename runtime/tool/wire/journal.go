//go:build go1.27

package wire

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// A Journal is where bytes have gone in a run of a simulated cluster whose failure is about values
// or transactions.
type Journal struct {
	Values  []Value   // those that the failed check names, and the others that clients have written
	Cycle   *Cycle    `json:",omitempty"` // that the failed check has found
	Entries []Entry   // in order of time
	Stacks  [][]Frame // outside the standard library, the innermost frame first

	OneProcess bool `json:",omitempty"` // machines share their memory, which outlasts their crashes
}

// A Value is a unique text that a client has written.
type Value struct {
	Text string
	Fate Fate `json:",omitempty"` // none if the check has no complaint

	// The write, as far as the check knows it:
	Write        string        `json:",omitempty"` // such as "#4 add v2 at a"
	Began, Ended time.Duration `json:",omitempty"`
	Result       Result

	// The read that shows its Fate, if there is one:
	Read    string        `json:",omitempty"`
	Reader  string        `json:",omitempty"` // the machine that was asked
	Noticed time.Duration `json:",omitempty"` // when it ended; 0 is the end of the run

	Ambiguous bool `json:",omitempty"` // another workload makes the same texts
}

// A Fate is what a check finds wrong with a value.
type Fate string

// The fates.
const (
	Lost       Fate = "lost"
	Duplicated Fate = "duplicated"
	Unexpected Fate = "unexpected" // it is read, though it was removed or its write was rejected
)

// An Entry is one thing that has happened to bytes on a machine.
type Entry struct {
	At      time.Duration
	Kind    EntryKind
	Machine string
	Peer    string `json:",omitempty"` // at the other end of a message

	// ID tells the streams of a run apart, or the files of a machine, where a new one may get
	// that of one that is gone. It is 0 for a datagram.
	ID     uint64 `json:",omitempty"`
	Number int    `json:",omitempty"` // rises with the operations of a process on its disk

	Name, To     string `json:",omitempty"` // paths, relative to the working directory if they are below it
	Offset, Size int64  `json:",omitempty"`
	Data         []byte `json:",omitempty"` // without the zeros at the end, which Size counts
	Note, Err    string `json:",omitempty"`
	Stack        int    `json:",omitempty"` // 1 + an index into Stacks
}

// An EntryKind says what an Entry is.
type EntryKind string

// The kinds of entry for messages between two machines.
const (
	EntrySend    EntryKind = abi.EntrySend    // the program writes Data to a socket, or gets Err
	EntryDrop    EntryKind = abi.EntryDrop    // it sends the datagram Data, which is lost
	EntryArrive  EntryKind = abi.EntryArrive  // the next Size bytes of a stream are at a socket that is still open
	EntryReceive EntryKind = abi.EntryReceive // the program reads the next Size bytes of a stream, or the datagram Data
)

// The kinds of entry for the contents of the file ID, which has or had the Name.
const (
	EntryWrite    EntryKind = abi.EntryWrite    // Data at Offset
	EntryStore    EntryKind = abi.EntryStore    // the same through a mapping, noticed at a sync or an end
	EntryRead     EntryKind = abi.EntryRead     // Size bytes at Offset
	EntryMap      EntryKind = abi.EntryMap      // likewise, but what the program then does is not known
	EntryTruncate EntryKind = abi.EntryTruncate // to the length Offset
	EntrySync     EntryKind = abi.EntrySync     // of Size bytes at Offset, up to operation Number, unless Err; ID 0 is all files
	EntryIdleSync EntryKind = abi.EntryIdleSync // one that the disk ignores
	EntryContents EntryKind = abi.EntryContents // Data at Offset is part of what the next EntryRevert leaves
	EntryRevert   EntryKind = abi.EntryRevert   // a power cut, or the Err of a sync, leaves the length Offset
	EntryCorrupt  EntryKind = abi.EntryCorrupt  // a fault overwrites Size bytes at Offset; there is no ID

	// EntryUnwritten says that the next EntrySync of the file leaves out Size bytes at Offset: a
	// failed sync has left them in the page cache, where they can be read, and not on the disk.
	EntryUnwritten EntryKind = abi.EntryUnwritten
)

// The kinds of entry for names.
const (
	EntryCreate   EntryKind = abi.EntryCreate // the new file ID
	EntryLink     EntryKind = abi.EntryLink   // the file ID gets another Name
	EntryUnlink   EntryKind = abi.EntryUnlink
	EntryRename   EntryKind = abi.EntryRename // of Name, which may be a directory, to To
	EntryExchange EntryKind = abi.EntryExchange
	EntryUndo     EntryKind = abi.EntryUndo // a power cut undoes the latest change with these names, of the kind Note
)

// The kinds of entry for a whole machine.
const (
	EntryWipe     EntryKind = abi.EntryWipe     // a fault erases its disk
	EntryEnd      EntryKind = abi.EntryEnd      // of its process; Note is kill, power, exit, panic, or end with the run
	EntryOverflow EntryKind = abi.EntryOverflow // the further entries of its process are left out
)
