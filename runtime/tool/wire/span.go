//go:build go1.27

package wire

import "time"

// A Span is something that lasts in a run of a simulated cluster: a fault, an operation of a
// client, or the value of a state. It ends with the run at the latest.
type Span struct {
	Kind      SpanKind
	At, Until time.Duration
	Machine   string `json:",omitempty"` // that has the fault or the state, or that the operation is sent to
	Name      string `json:",omitempty"` // the verb of a move, "exit", the kind of an operation, or a state
	Text      string `json:",omitempty"` // for a reader: the value of a state, or the line in the timeline at an operation's end
	Result    Result `json:",omitempty"` // of an operation
}

// A SpanKind says what a Span is.
type SpanKind string

// The kinds of span.
const (
	SpanDown        SpanKind = "down"        // no process runs
	SpanPaused      SpanKind = "paused"      // the process does not run, or one of its goroutines
	SpanPartitioned SpanKind = "partitioned" // all its packets to some machines are lost
	SpanNetwork     SpanKind = "network"     // some are lost or delayed, or connections are reset
	SpanDisk        SpanKind = "disk"        // the disk fails, is full or is slow
	SpanClock       SpanKind = "clock"       // the wall clock is off
	SpanRecovery    SpanKind = "recovery"    // the faults are over, on all machines
	SpanOperation   SpanKind = "operation"   // of a workload or a move
	SpanState       SpanKind = "state"       // the value that any instance in a process has taken last
)

// A Result is how an operation has ended. Jepsen calls these ok, info and fail.
type Result string

// The results.
const (
	Succeeded     Result = "ok"
	Indeterminate Result = "unknown" // it may or may not happen, or the run has ended first
	Rejected      Result = "failed"  // it has no effect
)
