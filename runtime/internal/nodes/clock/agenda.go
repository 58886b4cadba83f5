//go:build go1.27

package clock

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// An Ending is a step that ends a fault, at a time on the network's clock.
type Ending struct {
	At    time.Duration
	Step  course.Step
	Fault int // the index of the fault's step
}

// An Agenda has endings, the earliest first. Those of the same time keep the order in which they were added.
type Agenda []Ending

// Add schedules an ending.
func (a *Agenda) Add(e Ending) {
	i := len(*a)
	for i > 0 && (*a)[i-1].At > e.At {
		i--
	}
	*a = slices.Insert(*a, i, e)
}

// Until returns how long it is until the first ending, or Never.
func (a *Agenda) Until(now time.Duration) time.Duration {
	if len(*a) == 0 {
		return Never
	}
	return (*a)[0].At - now
}

// Take removes the first ending.
func (a *Agenda) Take() Ending {
	e := (*a)[0]
	*a = slices.Delete(*a, 0, 1)
	return e
}
