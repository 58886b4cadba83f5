package kit

import "encoding/json"

// An entry is one element of the replicated log.
type entry struct {
	Index, Term int
	Request     Request
}

// A snapshot is the state after the entries up to Index, the last of which had Term.
type snapshot struct {
	Index, Term   int
	App, Features json.RawMessage `json:",omitempty"`
}

// A ballot is a machine's current term, and the candidate that has its vote in that term.
type ballot struct {
	Term int
	Vote string
}

// A record is a line of a raftLog's journal. It has one of its fields.
type record struct {
	Ballot   *ballot   `json:",omitempty"`
	Snapshot *snapshot `json:",omitempty"`
	Entry    *entry    `json:",omitempty"` // replaces all entries from its index on
}

// A raftLog is all that Raft keeps on disk.
type raftLog struct {
	journal  *Journal[record]
	ballot   ballot
	snapshot snapshot
	entries  []entry // after the snapshot
}

func openLog() *raftLog {
	journal, records := OpenJournal[record]("raft")
	l := &raftLog{journal: journal}
	for _, r := range records {
		switch {
		case r.Ballot != nil:
			l.ballot = *r.Ballot
		case r.Snapshot != nil:
			l.snapshot = *r.Snapshot
		default:
			l.put(*r.Entry)
		}
	}
	return l
}

// last returns the index of the last entry.
func (l *raftLog) last() int { return l.snapshot.Index + len(l.entries) }

// after returns the entries after an index, which is not before the snapshot's.
func (l *raftLog) after(index int) []entry { return l.entries[index-l.snapshot.Index:] }

// term returns the term of the entry at an index, or -1 if the log does not know it.
func (l *raftLog) term(index int) int {
	switch {
	case index < l.snapshot.Index || index > l.last():
		return -1
	case index == l.snapshot.Index:
		return l.snapshot.Term
	}
	return l.after(index - 1)[0].Term
}

// put makes an entry the last one, in memory.
func (l *raftLog) put(e entry) {
	l.entries = append(l.entries[:e.Index-l.snapshot.Index-1], e)
}

// append writes consecutive entries in place of all that the log has from the first of them on.
func (l *raftLog) append(entries ...entry) {
	var records []record
	for _, e := range entries {
		l.put(e)
		records = append(records, record{Entry: &e})
	}
	l.journal.Append(records...)
}

func (l *raftLog) setBallot(b ballot) {
	l.ballot = b
	l.journal.Append(record{Ballot: &b})
}

// compact replaces the entries up to a snapshot by it. If the snapshot contradicts the log, or
// reaches beyond it, no entry remains.
func (l *raftLog) compact(s snapshot) {
	var rest []entry
	if l.term(s.Index) == s.Term {
		rest = l.after(s.Index)
	}
	l.snapshot, l.entries = s, rest
	records := []record{{Ballot: &l.ballot}, {Snapshot: &s}}
	for _, e := range rest {
		records = append(records, record{Entry: &e})
	}
	l.journal.Rewrite(records...)
}
