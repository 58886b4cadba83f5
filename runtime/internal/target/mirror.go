//go:build go1.26

package target

import (
	"strconv"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// A mirror keeps the scenario of a drawn run in shared memory, before each step is taken. So the campaign has the
// scenario if the run hangs, or ends its process. Each step has a line of its own, and most lines are formatted only once.
type mirror struct {
	target *Target
	shared *wire.Shared
	starts []int  // the offset of each step's line, and of the end
	tail   []byte // memory for update

	lines [step.MaxNodes + 1]map[step.Step]string // by the number of nodes
	calls map[step.Step]string                    // of this run, because operations depend on the settings
}

// mostLines bounds each map of lines.
const mostLines = 1 << 13

func newMirror(t *Target, shared *wire.Shared) *mirror {
	m := &mirror{target: t, shared: shared, calls: map[step.Step]string{}}
	for i := range m.lines {
		m.lines[i] = map[step.Step]string{}
	}
	return m
}

// reset comes before each run.
func (m *mirror) reset() {
	m.starts = m.starts[:0]
	clear(m.calls)
	for _, lines := range m.lines {
		if len(lines) > mostLines {
			clear(lines)
		}
	}
}

// update writes the steps of a course from an index on.
func (m *mirror) update(c *step.Course, from int) {
	if len(m.starts) == 0 {
		empty := *c
		empty.Steps = nil
		header := m.target.textOf(&empty, 0)
		m.shared.Update(header)
		m.starts = append(m.starts, len(header))
	}
	m.starts = m.starts[:from+1]
	m.tail = m.tail[:0]
	for i := from; i < len(c.Steps); i++ {
		m.tail = m.appendLine(m.tail, c.Steps[i:])
		m.starts = append(m.starts, m.starts[from]+len(m.tail))
	}
	m.shared.UpdateFrom(m.starts[from], m.tail)
}

// appendLine appends the line of the first of some steps.
func (m *mirror) appendLine(text []byte, steps []step.Step) []byte {
	cache := m.lines[m.target.world.Spec().Nodes]
	switch s := &steps[0]; {
	case s.Verb == step.Wait: // few waits are equal
		text = strconv.AppendInt(append(text, "after "...), s.Time.Milliseconds(), 10)
		return append(text, "ms: wait\n"...)
	case len(steps) > 1 && steps[1].AtVisit:
		return append(text, m.format(steps[:2])...)
	case s.AtVisit: // it is in the line of its trigger
		return text
	case s.Verb == step.Do:
		cache = m.calls
	}
	line, isKnown := cache[steps[0]]
	if !isKnown {
		line = m.format(steps[:1])
		cache[steps[0]] = line
	}
	return append(text, line...)
}

func (m *mirror) format(steps []step.Step) (lines string) {
	for _, s := range step.PlanOf(steps, &m.target.world.Spec().Setup).Steps {
		lines += s.String() + "\n"
	}
	return lines
}
