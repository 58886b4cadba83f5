//go:build go1.27

package nemesis

import "github.com/ijongo/ijongo/runtime/internal/common/fault"

// A Row describes a verb.
type Row struct {
	// Syntax says how a scenario writes the verb. It has only the word if clusters have the same verb, and is empty
	// if no scenario has the verb.
	fault.Syntax

	Needs  Faults // what a harness has to allow; 0 if the verb is no fault
	Traits Traits
	Meets  Subject

	// Share is the chance that the search picks this [Trouble] when it draws one. It is 0 for the faults that package
	// strike draws in a way of their own.
	Share float64

	// Idle says why a step may have had no effect. It is empty if the only reason is that the node does not run.
	Idle string
}

// Traits say what a verb means for the world and for the search.
type Traits uint

// The traits.
const (
	Harmless   Traits = 1 << iota // it begins no fault, and makes no message late
	Repair                        // it ends a fault
	OnLinks                       // it acts on the links between two sets of nodes
	Trouble                       // it lasts for a while, and has an effect only if a node makes a call that meets it
	Expires                       // the step Expire ends it
	Interrupts                    // at a trigger it acts in the middle of the node's work, and not after that
	Absence                       // it takes a node away from its peers
	Tried                         // a goal holds only after this fault has been tried
	NeedsPeer                     // that does not apply to a single node
	Lie                           // only a faulty node takes it
)

// A Subject is what the nodes need to have, so that a fault can matter to them.
type Subject uint8

// The subjects.
const (
	AnyNode          Subject = iota
	Goroutine                // goroutines, whose work takes time
	Sync                     // those, and files that they sync
	Directory                // a directory on the simulated disk
	Connection               // a TCP connection
	Callback                 // a callback that may stall
	FailableCallback         // a callback that may fail
)

// Row returns the row of the verb, which the caller must not change.
func (v Verb) Row() *Row { return &table[v] }

// Is reports whether the verb has any of some traits.
func (v Verb) Is(t Traits) bool { return table[v].Traits&t != 0 }

// Word returns the verb as a scenario writes it, or "".
func (v Verb) Word() string { return table[v].Verb }

// IsLie reports whether only a faulty node can take a step with the verb.
func (v Verb) IsLie() bool { return v.Is(Lie) }

// Disturbs reports whether the verb begins a fault or makes messages late. A lie does not count, because no bound on
// faults applies to it.
func (v Verb) Disturbs() bool { return !v.Is(Harmless | Repair | Lie) }
