package background

import (
	"sync/atomic"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// A Crossing is code that uses something of the process, such as a package variable or a socket. That is a cause of
// wrong results only if a node does it.
type Crossing struct {
	draw.Cause

	crossed uint32 // 1 once a node has; it saves the cost of IsExcluded
}

// Crosses notes that the code runs.
func (c *Crossing) Crosses() {
	if draw.InNode() && atomic.LoadUint32(&c.crossed) == 0 && !IsExcluded() {
		atomic.StoreUint32(&c.crossed, 1)
		c.Ran()
	}
}

// Writes is like Crosses for code that changes a file.
func (c *Crossing) Writes() {
	if !draw.OwnDisk() {
		c.Crosses()
	}
}
