//go:build go1.27

package check

import (
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// An observer is a check that gets the events that its row names.
type observer interface{ observe(Event) }

// A waiter is a check of liveness. It returns nil if it is true now.
type waiter interface{ stall(*Poll) *Stall }

// A World answers the questions of checks.
type World interface {
	// Now returns the time on the network's clock.
	Now() time.Duration
	// Node returns the user's value of a node, or nil unless its c.Start has returned. The caller may pass it to a
	// function of the harness, which then sees the clock and the package variables of that node.
	Node(id int) any
	// IsUp reports whether Node would return a value.
	IsUp(id int) bool
	// Absence says why a node is not up.
	Absence(id int) string
	// Honest returns the nodes that are up and not faulty. The result is valid until the next call.
	Honest() []any
	// HonestAtEnd is like Honest, and lets time.Now return the latest time of any node.
	HonestAtEnd() []any

	// IsAtRest reports whether all nodes have had their first start, and none is in the middle of its work.
	IsAtRest() bool
	// IsImpaired reports whether a node is down, has a fault of its own, or is in the middle of its work.
	IsImpaired(id int) bool
	// IsCalmSince reports whether no fault has been in force since a time on the network's clock.
	IsCalmSince(time.Duration) bool
	// Mildness returns the number of faults so far, and whether they lie within the bounds of c.Mild.
	Mildness() (faults int, isMild bool)
	// Waived says why the nodes need no longer work together, or returns "".
	Waived() string
	// IsOver reports whether the run has ended. After a failure that is known it has not.
	IsOver() bool
}

// A Reporter takes what checks find.
type Reporter interface {
	// Fail need not return if the failure has a process.
	Fail(Failure)
	// Remark adds a line about a node to the timeline. It is called only if there is one.
	Remark(node int, format string, args ...any)
	// Statement is like Remark for a line to which a failure may refer. It returns the ID of the record.
	Statement(node int, format string, args ...any) int
}

// A Run is what the checks need to know of a run in advance.
type Run struct {
	*course.Setup
	*Declared
	Latency  time.Duration
	Recovery time.Duration
}

// A Set has the checks of the current run. It keeps its memory from run to run.
type Set struct {
	History  History
	Evidence Evidence

	context context
	hears   Kind
	checks  []running
}

type running struct {
	*row
	observer
	waiter
}

// A context is all that a check has, beside its own fields.
type context struct {
	Run
	World
	history  *History
	evidence *Evidence
	reporter Reporter
	set      *Set
}

// Begin forgets the previous run, and makes the checks of the next.
func (s *Set) Begin(r Run, w World, reporter Reporter) {
	s.History.reset(r.Setup)
	s.Evidence.reset()
	s.context = context{r, w, &s.History, &s.Evidence, reporter, s}
	s.hears, s.checks = 0, s.checks[:0]
	for i := range table {
		row := &table[i]
		if row.new == nil || !row.appliesTo(r.Declared) {
			continue
		}
		check, c := row.new(&s.context), running{row: row}
		if row.hears != 0 {
			c.observer = check.(observer)
		}
		if row.polled != 0 {
			c.waiter = check.(waiter)
		}
		s.hears |= row.hears
		s.checks = append(s.checks, c)
	}
}

// Hears reports whether any check observes a kind of event. The world asks that to save itself the frequent events.
func (s *Set) Hears(k Kind) bool { return s.hears&k != 0 }

// Observe adds an event to the history, and then passes it to the checks.
func (s *Set) Observe(e Event) {
	e.At = s.context.Now()
	s.History.add(&e)
	for i := range s.checks {
		if c := &s.checks[i]; c.hears&e.Kind != 0 {
			c.observe(e)
		}
	}
}

// Poll returns the first stall of a stage, or nil.
func (s *Set) Poll(p *Poll) *Stall {
	for i := range s.checks {
		if c := &s.checks[i]; c.polled == p.Stage {
			if stall := c.stall(p); stall != nil {
				return stall
			}
		}
	}
	return nil
}

// fail reports a failure, with the text that the format gives.
func (c *context) fail(f Failure, format string, args ...any) {
	if !c.IsOver() {
		f.Text = fmt.Sprintf(format, args...)
	}
	c.reporter.Fail(f)
}

func (c *context) isWaived() bool { return c.Waived() != "" }

func (c *context) honest(nodes course.Set) course.Set { return nodes &^ c.Faulty }
