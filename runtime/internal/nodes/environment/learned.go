//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Learned is what the nodes have shown of themselves in all runs so far. A search draws its faults by it.
type Learned struct {
	States  *states.Table
	Catalog tamper.Catalog // the fields that the search has learned for its lies

	Files         []string // the names of the files of records that nodes have opened
	TrustsRecords bool     // a start has returned without a sync of the records that it has found
	HasDirs       bool     // a node has asked for its directory
	HasConns      bool     // a node has had a TCP connection
	AsksMild      bool     // the harness has asked whether a run is mild
	hasHungUp     bool     // a node has called HangUp

	senderUse   probe.SenderUse // of the functions that have got messages
	HasDecoded  bool            // c.Decode has read a message
	DecodeError error           // its latest error

	// Timers has the longest timer that a node has set, by the number of bits in its duration.
	Timers [64]time.Duration

	conclusive bool // a run has had an outcome
}

// Suits reports whether the nodes have anything on which a search could use a verb, as far as their runs have shown.
func (w *World) Suits(verb nemesis.Verb) bool {
	switch verb.Row().Meets {
	case nemesis.Goroutine:
		return w.current.spec.Goroutines && w.current.pace.TakesTime()
	case nemesis.Sync:
		return w.current.spec.Goroutines && w.current.pace.TakesTime() && (w.Learned.HasDirs || len(w.Learned.Files) > 0)
	case nemesis.Directory:
		return w.Learned.HasDirs
	case nemesis.Connection:
		return w.Learned.HasConns
	case nemesis.Callback:
		return len(w.Places.Callbacks) > 0
	case nemesis.FailableCallback:
		return slices.ContainsFunc(w.Places.Callbacks, func(at *Place) bool { return at.MayFail })
	}
	return !verb.IsLie() || w.current.spec.HasLiars
}
