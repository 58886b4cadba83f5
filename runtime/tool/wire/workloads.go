//go:build go1.27

package wire

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/counts"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Workloads is what the workloads of a simulated cluster have done, in one run or in many.
type Workloads struct {
	Kinds     []OpKind `json:",omitempty"` // in the order of their first operations
	Undecided uint64   `json:",omitempty"` // runs without a failure in which a check was not decided
	Why       string   `json:",omitempty"` // in the first of them, and what to change
	Notes     []Note   `json:",omitempty"`
	Allowed   []Note   `json:"Excused,omitempty"` // what would have failed a run, or was not checked; each has only a Key
	Views     *Views   `json:",omitempty"`
}

// A Note is something that runs have seen, and that has not failed them, such as a panic of a client's library.
type Note struct {
	Key  string `sum:"key"` // tells notes apart
	Text string // of the first run that has it
	Runs uint64
}

// mostNotes bounds those of a sum.
const mostNotes = 32

func fewNotes(all []Note) []Note { return ordered.Head(all, mostNotes) }

// An OpKind counts the operations of one kind by their results.
type OpKind struct {
	Workload, Name string `sum:"key"` // such as "Set" and "remove"
	Results
	Error string `json:",omitempty"` // of the first that has not succeeded
}

// Results are numbers of operations.
type Results struct{ OK, Rejected, Indeterminate uint64 }

// Count adds an operation.
func (k *Results) Count(r Result) {
	switch r {
	case Succeeded:
		k.OK++
	case Rejected:
		k.Rejected++
	default:
		k.Indeterminate++
	}
}

// Total returns the number of operations.
func (k *Results) Total() uint64 { return k.OK + k.Rejected + k.Indeterminate }

// Summary returns those of a workload's kinds as text: "add 20 ok, 3 indeterminate; read 19 ok".
func (w *Workloads) Summary(workload string) string {
	var parts []string
	for _, k := range w.Kinds {
		if k.Workload != workload {
			continue
		}
		text := fmt.Sprintf("%s %d ok", k.Name, k.OK)
		if k.Rejected > 0 {
			text += fmt.Sprintf(", %d rejected", k.Rejected)
		}
		if k.Indeterminate > 0 {
			text += fmt.Sprintf(", %d indeterminate", k.Indeterminate)
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, "; ")
}

// Kind returns the counts of a kind, which it adds if need be. They are valid until the next call.
func (w *Workloads) Kind(workload, name string) *OpKind {
	return findOrAdd(&w.Kinds, OpKind{Workload: workload, Name: name}, func(k OpKind) bool { return k.Name == name && k.Workload == workload })
}

// Plus returns the sum, and changes neither. Nil stands for a cluster without workloads.
func (w *Workloads) Plus(more *Workloads) (sum *Workloads) {
	counts.Add(&sum, &w)
	counts.Add(&sum, &more)
	if sum != nil {
		sum.Notes, sum.Allowed = fewNotes(sum.Notes), fewNotes(sum.Allowed)
		sum.Views.sort()
	}
	return sum
}

// ExcusedRecovery begins the key of a note in [Workloads].Allowed if the recovery of nodes was not checked.
// All other such notes say what a cluster has tolerated.
const ExcusedRecovery = "the recovery, because "

// GaveUp follows ExcusedRecovery if env.GaveUp is the reason. Such a run does not count among those that did some work.
const GaveUp = "a node had given up"
