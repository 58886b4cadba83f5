//go:build go1.27

package sharing

import (
	"slices"
	"sync/atomic"

	"github.com/ijongo/ijongo/runtime/internal/common/background"
	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// A Crossing is code that uses something of the process, such as a package variable or a socket. That is a cause of
// wrong results only if a node does it. The code calls one of the methods first.
type Crossing struct {
	draw.Cause

	Name         string    // by which a harness accepts it; "" if it is probably harmless
	What, Remedy string    // for the user
	Of           *Variable // that the code uses, or nil

	// Spoils says that the crossing can fail correct code even in the first run of a process.
	Spoils bool

	isRecord bool          // see Records
	notedIn  atomic.Uint64 // the latest run in which a node has passed it; it saves the cost of isInBackground
}

// Crosses notes that the code runs. If it has a variable, it changes that.
func (c *Crossing) Crosses() {
	if c.Of != nil && c.Of.change() {
		return
	}
	if draw.InNode() {
		c.note()
	}
}

// Writes is like Crosses for code that changes a file.
func (c *Crossing) Writes() {
	if !draw.OwnDisk() {
		c.Crosses()
	}
}

// Records is like Crosses for a variable of the harness. Nodes share that on purpose if the harness resets or checks it.
func (c *Crossing) Records() {
	c.Of.noteUser()
	if draw.InNode() && c.note() {
		c.isRecord = true
	}
}

// Draws is like Crosses for code that gives its variable a value once, which may be another in each process.
func (c *Crossing) Draws() {
	if !current.started { // then no node draws the value
		set(&c.Of.drawnOutside)
	}
	if !c.Of.change() && !c.Of.drawnOutside.Load() && draw.InNode() {
		c.note()
	}
}

// Joins is like Crosses for code whose variable leads to a goroutine that a package starts once.
func (c *Crossing) Joins() {
	switch {
	case c.Of.isOwn():
		current.lasting = c
	case draw.InNode() && c.note() && !c.isAccepted():
		current.Stop()
	}
}

// note adds the crossing to those of the run, and reports whether it was not among them.
func (c *Crossing) note() bool {
	if c.notedIn.Load() == current.number+1 || isInBackground() {
		return false
	}
	c.notedIn.Store(current.number + 1)
	c.Ran()
	if c.Name != "" {
		current.crossed = append(current.crossed, c)
	}
	return true
}

// isInBackground reports whether the calling goroutine merely runs at the same time as a node.
func isInBackground() bool { return draw.InNode() && background.IsExcluded() }

func (c *Crossing) isAccepted() bool {
	isOnPurpose := c.isRecord && c.Of.usedByHarness.Load()
	return isOnPurpose || accepts(c.Name) || c.Of != nil && c.Of.group.isAccepted()
}

// Unaccepted returns the crossings of the latest run that the harness has not accepted, one for each name.
// Those that spoil a run come first.
func Unaccepted() (list []*Crossing) {
	for _, spoils := range [...]bool{true, false} {
		for _, c := range current.crossed {
			isListed := slices.ContainsFunc(list, func(other *Crossing) bool { return other.Name == c.Name })
			if c.Spoils == spoils && !isListed && !c.isAccepted() {
				list = append(list, c)
			}
		}
	}
	return list
}
