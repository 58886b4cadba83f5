//go:build go1.27

package control

import (
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
)

// A Limit bounds the cost of one run of a search. The executor sets the Terms, and the harness the
// rest. It has no pointers.
type Limit struct {
	Terms
	Overrun

	Counted uint64 // the turns of the run from which on its cost counts
}

// Terms say what a run may cost, and what happens if it costs more.
type Terms struct {
	Turns uint64 // 0 is no limit

	// EachStep applies the limit to each step anew. It is for a scenario whose length somebody has chosen.
	EachStep bool

	// A run that has passed the limit goes on, unless its kind of overrun is in Cuts, or until a check
	// in Reported fails.
	Cuts, Reported Keys
}

// Keys are some numbers, and then zeros.
type Keys [64]uint64

// An Overrun says what a run was doing when it passed its limit. The zero value is none.
type Overrun struct {
	Passed bool
	Cut    bool         // the run has ended there
	Healed bool         // the faults were over
	Check  monitor.Text // the final check that was failing, or ""
}

// Exceeded reports whether a run with so many turns has just passed its limit.
func (l *Limit) Exceeded(turns uint64) bool {
	return l.Turns > 0 && !l.Passed && turns > l.Counted+l.Turns
}

// Review notes an overrun, and reports whether the run is to be cut now. The check is the final one that has
// just failed, or "".
func (l *Limit) Review(turns uint64, healed bool, check string) (cut bool) {
	first := l.Exceeded(turns)
	reported := (first || l.Passed) && check != "" && slices.Contains(l.Reported[:], monitor.Key(check))
	if !first && !reported {
		return false
	}
	l.Passed, l.Healed = true, healed
	l.Check.Set(check)
	l.Cut = reported || slices.Contains(l.Cuts[:], l.Kind())
	return l.Cut
}

// Kind returns a number that is the same for overruns with the same Place. It is never 0.
func (o *Overrun) Kind() uint64 {
	if check := o.Check.View(); check != "" {
		return monitor.Key(check)
	}
	return monitor.Key(o.Place())
}

// Place returns in words what the run was doing.
func (o *Overrun) Place() string {
	switch check := o.Check.View(); {
	case check != "":
		return "while " + strconv.Quote(check) + " was failing"
	case o.Healed:
		return "during the recovery"
	}
	return "during the faults"
}
