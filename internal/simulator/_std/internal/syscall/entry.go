package kernel

import (
	abi "internal/runtime"
	_ "unsafe"
)

//go:linkname simJournals runtime.simJournals
func simJournals() bool

//go:linkname simJournalEntry runtime.simJournalEntry
//go:noescape
func simJournalEntry(*abi.Entry)

// writeEntry is Kernel.Journal. A method would be allocated, and only in runs with a journal.
func writeEntry(e abi.Entry) { simJournalEntry(&e) }

// journalEnd notes why the process of this machine has ended.
func (m *member) journalEnd(cause string) { m.k.journal(&abi.Entry{Kind: abi.EntryEnd, Note: cause}) }

// journalCall is abi.OpJournal.
func journalCall(e *abi.Entry) int {
	if simJournals() && e != nil {
		writeEntry(*e)
	}
	return bitIf(simJournals(), 1)
}
