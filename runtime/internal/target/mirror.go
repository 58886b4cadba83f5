//go:build go1.26

package target

import (
	"encoding/binary"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A mirror keeps the draft of a drawn run in shared memory, before each step is taken. So the campaign can get the
// scenario if the run hangs, or ends its process. To keep the text itself there would slow every run.
type mirror struct {
	shared *wire.Shared
	draft  draft
	starts []int // the offset of each step, and of the end
}

// reset comes before each run.
func (m *mirror) reset() { m.starts = m.starts[:0] }

// update writes the steps of a course from an index on.
func (m *mirror) update(c *step.Course, from int) {
	d := &m.draft
	if len(m.starts) == 0 {
		d.data = append(d.data[:0], wire.DraftMark...)
		d.header(c)
		m.shared.Update(d.data)
		m.starts = append(m.starts, len(d.data))
	}
	m.starts = m.starts[:from+1]
	offset := m.starts[from]
	d.data = d.data[:0]
	for i := from; i < len(c.Steps); i++ {
		d.step(&c.Steps[i])
		m.starts = append(m.starts, offset+len(d.data))
	}
	m.shared.UpdateFrom(offset, d.data)
}

// fromDraft converts what a mirror has written in another process of this binary.
func (t *Target) fromDraft(x *translation) (err error) {
	d := draft{data: x.input[len(wire.DraftMark):], reads: true}
	x.course = new(step.Course)
	d.header(x.course)
	for len(d.data) > 0 {
		var s step.Step
		d.step(&s)
		x.course.Steps = append(x.course.Steps, s)
	}
	if x.spec, err = t.world.SpecWith(x.course.Settings); err != nil {
		return err
	}
	x.scenario, x.plan = x.course.Write(&x.spec.Setup)
	return nil
}

// A draft is a course as a list of varints and strings. Each method both writes and reads, so the two cannot disagree.
type draft struct {
	data  []byte
	reads bool
}

func (d *draft) header(c *step.Course) {
	number(d, &c.Seed)
	number(d, &c.Away)
	settings := len(c.Settings)
	if number(d, &settings); d.reads {
		c.Settings = make(scenario.Choices, settings)
	}
	for i := range c.Settings {
		d.text(&c.Settings[i].Name, &c.Settings[i].Value)
	}
}

func (d *draft) step(s *step.Step) {
	number(d, &s.Verb)
	number(d, &s.Nodes, &s.To)
	number(d, &s.NodesAre, &s.ToAre)
	number(d, &s.For, &s.Time)
	number(d, &s.Op, &s.Args, &s.Trigger.Nth, &s.Crash.Nth)
	number(d, &s.Crash.Loses)
	number(d, &s.Crash.Before)
	d.flags(&s.Ends, &s.AtVisit, &s.All, &s.Trigger.Becomes, &s.Crash.Restart)
	d.text(&s.Kind, &s.Meets, &s.Trigger.Name, &s.Trigger.Value)
}

func number[T ~uint8 | ~uint16 | ~uint64 | ~int | ~int64](d *draft, fields ...*T) {
	for _, field := range fields {
		if !d.reads {
			d.data = binary.AppendUvarint(d.data, uint64(*field))
			continue
		}
		value, size := binary.Uvarint(d.data)
		if size <= 0 { // the draft is cut short
			size = len(d.data)
		}
		*field = T(value)
		d.data = d.data[size:]
	}
}

func (d *draft) flags(fields ...*bool) {
	var bits uint64
	for i, field := range fields {
		if *field {
			bits |= 1 << i
		}
	}
	number(d, &bits)
	for i, field := range fields {
		*field = bits&(1<<i) != 0
	}
}

func (d *draft) text(fields ...*string) {
	for _, field := range fields {
		size := len(*field)
		if number(d, &size); !d.reads {
			d.data = append(d.data, *field...)
			continue
		}
		*field = string(d.data[:min(size, len(d.data))])
		d.data = d.data[len(*field):]
	}
}
