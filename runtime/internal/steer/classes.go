package steer

import "math"

// The states that the user has written, and those that nobody has: system calls, log calls, error
// paths and the entries of functions. There may be many more of these, so they are weighed as a class.

// unwrittenRatio bounds the weight of the states that nobody has written, for each unit of the
// others'. Beside the runs that preempt, that leaves these half of the steered effort.
const unwrittenRatio = 2.0 / 3

// A class is the written states, or the others.
type class struct {
	cells []*cell // but for records
	scale float64 // of their weights
}

func (a *archive) classOf(t *topic) *class {
	if t.Written {
		return &a.written
	}
	return &a.unwritten
}

// rebalance scales the weights of the unwritten states. It is called when there is a new state.
func (a *archive) rebalance() {
	var written, unwritten float64
	for _, t := range a.topics {
		sum := t.Weight * math.Sqrt(float64(t.states))
		if t.Ranked && t.states > 0 { // only the best record is swept
			sum = t.Weight
		}
		if t.Written {
			written += sum
		} else {
			unwritten += sum
		}
	}
	if a.unwritten.scale = 1; written > 0 && unwritten > unwrittenRatio*written {
		a.unwritten.scale = unwrittenRatio * written / unwritten
	}
}

// overspent reports whether the unwritten states have had more than their share of the injections.
// Weights alone do not prevent that: of many states, one comes sooner than any of a few.
func (a *archive) overspent() bool {
	var written, unwritten uint64
	for _, t := range a.topics {
		if t.Written {
			written += t.injections
		} else {
			unwritten += t.injections
		}
	}
	if least := a.reserved / 3; written < least { // they do not come, and must not starve the others
		written = least
	}
	return a.unwritten.scale < 1 && len(a.written.cells) > 0 && float64(unwritten) > unwrittenRatio*float64(written)
}

// candidates returns the states that a run may want at its next step.
func (r *run) candidates(p phase) []*cell {
	if !r.overspent() {
		return r.cells
	}
	if p == seeking {
		r.reserved++
	}
	return r.written.cells
}
