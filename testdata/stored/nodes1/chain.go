// Package chain copies a log from one primary to its backups.
package chain

// An Entry is a value at a place in the log.
type Entry struct {
	Index int
	Value uint64
}

// A Log is the entries of one replica.
type Log struct {
	Values  []uint64
	Careful bool // without it, an entry that has overtaken another takes its place
}

// Accept reports whether it has added the entry.
func (l *Log) Accept(e Entry) bool {
	if e.Index < len(l.Values) {
		//ijon:cover repeated; goal network
		return false
	}
	if l.Careful && e.Index > len(l.Values) {
		return false
	}
	l.Values = append(l.Values, e.Value)
	return true
}
