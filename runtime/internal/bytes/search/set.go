//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// values is the channel of set, inc and state. New is a value, or a class of
// its count that it never had.
type values struct {
	class [1 << 16]byte // those seen of each value
	hit   int
	notes *notes
}

// look learns at once what a muted annotation reports: that is remembered, and
// is no news.
func (v *values) look(f *feedback.Run, n *news) {
	touches := f.Maps[probe.Values]
	for i := range touches {
		switch t := &touches[i]; {
		case feedback.CountClass(t.Value)&^v.class[t.Element] == 0:
		case v.notes.Muted(t.ID):
			v.learn(*t, nil)
		default:
			n.add(*t)
		}
	}
}

func (v *values) learn(t probe.Touch, _ *entry) {
	if v.class[t.Element] == 0 {
		v.hit++
		v.notes.value(t.ID)
	}
	v.class[t.Element] |= feedback.CountClass(t.Value)
	v.notes.admit(channelSet, t.ID)
}

func (v *values) ignore(m probe.Map, t probe.Touch) {
	if m == probe.Values {
		v.class[t.Element] |= feedback.CountClass(t.Value)
	}
}

func (v *values) describe(r *wire.Stats) { r.Values = v.hit }
