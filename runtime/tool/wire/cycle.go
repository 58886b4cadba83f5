//go:build go1.27

package wire

import "time"

// A Cycle is one of dependencies between transactions, which an isolation level forbids.
type Cycle struct {
	Anomaly      string        // such as "G-single"
	Transactions []Transaction // each precedes the next, and the last precedes the first
}

// A Transaction is one of a [Cycle].
type Transaction struct {
	Number       int // as in "#4"
	Machine      string
	Result       Result
	Began, Ended time.Duration // Ended is 0 while it is running
	Ops          []MicroOp
	Next         Dependency // why it precedes the next
}

// A MicroOp is one read or write of a transaction.
type MicroOp struct {
	Key    string
	Writes bool   `json:",omitempty"`
	Text   string // such as "read key1 = [v2 v5]"
}

// A Dependency is an edge of a [Cycle].
type Dependency struct {
	Kind string // ww, wr or rw: a write or a read of Key, then another; rt: real time
	Key  string `json:",omitempty"`
	Why  string // "#4 did not see v7, which #9 appended to key1"
}
