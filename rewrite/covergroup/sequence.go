package covergroup

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// maxEvents is how many bits a sample has for them.
const maxEvents = 64

// An event is a condition that a sequence is about.
type event struct {
	*member
	cond *annot.Expr
	bit  int
}

// events are the different conditions of the group's sequences, in the order
// of their bits. What reads the same is the same.
func (r *resolver) events() (list []event) {
	for _, m := range r.g.members {
		if m.Seq == nil {
			continue
		}
		for _, ev := range m.Seq.Events {
			for _, cond := range append([]*annot.Expr{ev.Cond}, ev.Not...) {
				if !slices.ContainsFunc(list, func(have event) bool { return have.cond.Text == cond.Text }) {
					list = append(list, event{m, cond, len(list)})
				}
			}
		}
	}
	return list
}

// event checks an event at a place and makes the text of its bit.
func (r *resolver) event(ev event, at *Place) string {
	b := r.builder(at, ev.Directive)
	b.Names = r.pointNames()
	defer r.take(b, at)
	text := r.varying(b, ev.member, ev.cond, at, "leave it out", r.g.points...)
	if name, _, _ := strings.Cut(ev.cond.Text, "("); len(b.Errors) > 0 && slices.Contains(r.stages, name) {
		b.Errors[0].Hint = "the seq of a group has conditions; " + annot.PlacesHint
	}
	if followed := at.guard.Untested(b); b.Wild() || len(followed) > 0 {
		text = b.Protected("bool", "0 != 0", b.IfNil(followed, "0 != 0")+"return "+text)
	}
	return b.Invoke("event", text, fmt.Sprint(uint64(1)<<ev.bit))
}

// seq makes the spec of a sequence.
func (r *resolver) seq(m *member, item probe.ItemSpec) {
	s := probe.SeqSpec{ItemSpec: item}
	list := r.events()
	if len(list) > maxEvents {
		r.failAt(m.Pos, "use two groups", "the sequences of group %s have %d events, more than %d", r.g.name, len(list), maxEvents)
		return
	}
	bit := func(cond *annot.Expr) int {
		return slices.IndexFunc(list, func(have event) bool { return have.cond.Text == cond.Text })
	}
	for _, ev := range m.Seq.Events {
		step := probe.SeqStep{Event: bit(ev.Cond), Next: ev.Op == annot.OpNext}
		for _, not := range ev.Not {
			step.Forbid = append(step.Forbid, bit(not))
		}
		s.Steps = append(s.Steps, step)
	}
	r.g.Spec.Events = r.g.Spec.Events[:0]
	for _, ev := range list {
		r.g.Spec.Events = append(r.g.Spec.Events, ev.cond.Text)
	}
	r.g.Spec.Seqs = append(r.g.Spec.Seqs, s)
}
