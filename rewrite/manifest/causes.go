package manifest

import "slices"

// A Cause is code by which two runs of one input may differ.
type Cause struct {
	Pos  string // file:line:col
	Func string // as a sidecar names it
	What string // such as time.Now, rand.Intn, "go statement"
	Kind CauseKind

	Remedy string `json:",omitempty"` // if it is empty, Advice derives one from Kind

	// In a package that is made deterministic:
	Certain bool `json:",omitempty"` // it is named if it runs, even if no runs are seen to differ

	// Crossing says that a node uses something of the whole process here, such as a package variable or a real file.
	Crossing bool `json:",omitempty"`
	Own      bool `json:",omitempty"` // the crossing is a variable of which each node has its own value
}

// CauseKind says what helps against a cause.
type CauseKind string

// The kinds of cause.
const (
	ByClock  CauseKind = "clock"
	ByRandom CauseKind = "random" // a sidecar can replace it
	ByOrder  CauseKind = "order"  // of a map
	ByThread CauseKind = "thread" // who is first
)

// Advice is what to do about a cause.
func (c *Cause) Advice() string {
	switch {
	case c.Remedy != "":
		return c.Remedy
	case c.Kind == ByRandom:
		return "write in a sidecar: deterministic on, or replace " + c.What + " in " + c.Func + " : rand"
	case c.Kind == ByOrder || slices.Contains(ClockReads, c.What):
		return "write in a sidecar: deterministic on"
	case c.Kind == ByClock:
		return "let the harness pass the time in"
	}
	return "wait for it in order, or run it in a simulated cluster"
}

// These are the functions of package time whose results depend on when a run is.
var (
	ClockReads = []string{"time.Now", "time.Since", "time.Until"}
	Timers     = []string{"time.After", "time.AfterFunc", "time.NewTimer", "time.NewTicker", "time.Tick"}
)
