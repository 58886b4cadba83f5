//go:build go1.27

package sharing

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// A Run says what the harness of a run allows.
type Run struct {
	Nodes    int
	Accepted []string // the names of the crossings and variables that nodes may share

	// Stop is called before a node uses a shared goroutine that is not accepted. It does not return.
	Stop func()
}

// current is the run in progress.
var current struct {
	Run
	number   uint64 // counts the calls of Begin
	started  bool   // a node has been entered
	node     int    // whose values the variables have
	checking bool   // see SetChecking

	groups  []*group    // of which a node has had a value
	crossed []*Crossing // that may change the verdict
	lasting *Crossing   // see Lasting
}

// Begin starts a run, after the harness has described it.
func Begin(r Run) {
	End()
	current.Run = r
	current.number++
	current.crossed = current.crossed[:0]
	current.lasting = nil
}

// End gives the variables the values of the process again.
func End() {
	for _, g := range current.groups {
		g.reset()
	}
	current.groups = current.groups[:0]
	current.started = false
	current.checking = false
}

// Enter gives the variables the values of a node, until the next call. It returns the node that had them.
func Enter(node int) (previous int) {
	previous = current.node
	if node != previous {
		for _, g := range current.groups {
			g.exchange(previous, node)
		}
	}
	current.node = node
	current.started = true
	return previous
}

// Restart is [Enter] for a node that starts, and so has no values yet.
func Restart(node int) {
	Enter(node)
	for _, g := range current.groups {
		g.forget(node)
	}
}

// SetChecking says whether a check of all nodes runs. It cannot say whose value of a variable it wants.
func SetChecking(on bool) { current.checking = on }

// NoteHeldLocks is called when all goroutines of a node are blocked. Go finds the goroutines that wait for a lock by
// its address, which is the same for all nodes. So it is a crossing if two nodes hold their locks in a variable.
func NoteHeldLocks() {
	for _, g := range current.groups {
		if g.values[current.node] == nil {
			continue
		}
		for _, v := range g.variables {
			v.holders &^= 1 << current.node
			if slices.ContainsFunc(v.locks, isHeld) {
				if v.holders != 0 {
					v.held.note()
				}
				v.holders |= 1 << current.node
			}
		}
	}
}

// Lasting returns a goroutine that a package has started once for a node of the latest run, or nil.
func Lasting() *Crossing { return current.lasting }

func accepts(name string) bool { return slices.Contains(current.Accepted, name) }

// The values of a group are indexed by node.
const maxNodes = draw.Nodes
