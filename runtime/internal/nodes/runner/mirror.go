//go:build go1.27

package runner

import (
	"encoding/binary"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A mirror copies each step that the search draws to shared memory, before the step is taken. So the campaign can
// recover the scenario if the run hangs or ends its process. The copy is in a binary encoding, called a draft, because
// formatting the scenario's text would slow every run.
type mirror struct {
	shared *wire.Shared
	draft  draft
	starts []int // the offset of each step in shared memory, and then the offset of the end
}

// reset prepares the mirror for a new run.
func (m *mirror) reset() { m.starts = m.starts[:0] }

// update writes c.Steps[from:] over any earlier version of these steps. Its first call in a run also writes the header.
func (m *mirror) update(c *course.Course, from int) {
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
func (r *Runner) fromDraft(x *translation) (err error) {
	d := draft{data: x.input[len(wire.DraftMark):], reads: true}
	x.course = new(course.Course)
	d.header(x.course)
	for len(d.data) > 0 {
		var s course.Step
		d.step(&s)
		x.course.Steps = append(x.course.Steps, s)
	}
	if x.spec, err = r.world.Harness.SpecWith(x.course.Settings); err != nil {
		return err
	}
	x.scenario, x.plan = x.course.Write(&x.spec.Setup)
	return nil
}

// A draft encodes a course as a list of varints, strings and heads of steps. The same methods encode and decode, so that the two
// directions cannot disagree.
type draft struct {
	data  []byte
	reads bool // the methods consume data and set their arguments; otherwise they append their arguments to data
}

func (d *draft) header(c *course.Course) {
	number(d, &c.Seed)
	number(d, &c.Away)
	number(d, &c.Pace.Work)
	number(d, &c.Pace.Preempt)
	d.flags(&c.Pace.Everywhere)
	settings := len(c.Settings)
	number(d, &settings)
	if d.reads {
		c.Settings = make(scenario.Choices, settings)
	}
	for i := range c.Settings {
		d.text(&c.Settings[i].Name, &c.Settings[i].Value)
	}
}

// A stepHead has the only fields that most steps use. It is copied as it lies in memory, and has no padding.
type stepHead struct {
	lasts, time        time.Duration
	op, args           int
	nodes, to          course.Set
	verb               nemesis.Verb
	ends, all, isWhole bool
}

func (h *stepHead) step() course.Step {
	return course.Step{For: h.lasts, Time: h.time, Op: h.op, Args: h.args, Nodes: h.nodes, To: h.to, Verb: h.verb, Ends: h.ends, All: h.all}
}

func (d *draft) step(s *course.Step) {
	head := stepHead{lasts: s.For, time: s.Time, op: s.Op, args: s.Args, nodes: s.Nodes, to: s.To, verb: s.Verb, ends: s.Ends, all: s.All}
	memory := unsafe.Slice((*byte)(unsafe.Pointer(&head)), unsafe.Sizeof(head))
	if d.reads {
		d.data = d.data[copy(memory, d.data):]
		*s = head.step()
	} else {
		head.isWhole = *s == head.step()
		d.data = append(d.data, memory...)
	}
	if head.isWhole {
		return
	}
	number(d, &s.NodesAre, &s.ToAre)
	number(d, &s.By)
	number(d, &s.Trigger.Nth, &s.Crash.Nth)
	number(d, &s.Crash.Loses)
	number(d, &s.Crash.Before)
	hasLie := s.Lie != nil
	d.flags(&hasLie, &s.AtVisit, &s.Trigger.Becomes, &s.Trigger.InCode, &s.Crash.Restart)
	d.text(&s.Kind, &s.Meets, &s.Trigger.Name, &s.Trigger.Value, &s.Callback, &s.Crash.File)
	if !hasLie {
		return
	}
	if d.reads {
		s.Lie = new(scenario.Lie)
	}
	number(d, &s.Lie.By)
	number(d, &s.Lie.Nth)
	d.flags(&s.Lie.Every, &s.Lie.IsMissing)
	d.text(&s.Lie.Kind, &s.Lie.Field, &s.Lie.To, &s.Lie.As)
}

// number encodes or decodes each field as a varint.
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

// flags encodes or decodes the fields as the bits of one number.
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

// text encodes or decodes each field as its length and its bytes.
func (d *draft) text(fields ...*string) {
	for _, field := range fields {
		size := len(*field)
		number(d, &size)
		if !d.reads {
			d.data = append(d.data, *field...)
			continue
		}
		*field = string(ordered.Head(d.data, size))
		d.data = d.data[len(*field):]
	}
}
