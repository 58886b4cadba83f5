//go:build go1.27

package environment

import (
	"fmt"
	"reflect"

	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file reports the records of the timeline that concern faulty nodes.

// traceFaulty logs which nodes are faulty.
func (ls *Liars) traceFaulty() {
	if !probe.Tracing() {
		return
	}
	for id := range ls.current.spec.Faulty.Each {
		text := "is faulty"
		if identity := ls.current.spec.Identity(id); identity != id {
			text = "is the twin of " + course.Name(identity)
		}
		ls.timeline.record(wire.Record{Kind: wire.NodeAction, Name: wire.FaultyNode, Machine: course.Name(id), Text: text})
	}
}

// traceLie logs what a lie does with a message, and the old and the new value of a changed field.
func (ls *Liars) traceLie(l *lie, o *outgoing, change *tamper.Result) {
	r := wire.Record{Kind: wire.MessageFalsified, Name: lieWords[l.verb], Step: l.event, Machine: course.Name(o.from), To: course.Name(o.to)}
	switch {
	case change != nil:
		r.Text = fmt.Sprintf("%s: %s from %s to %s", o.kind, l.Field, briefly(change.Old), briefly(change.New))
	case l.verb == nemesis.Impersonate:
		r.Text = o.kind + " as " + l.As
	default:
		r.Text = o.kind + " (" + ls.messages.describe(o.message) + ")"
	}
	ls.timeline.record(r)
}

// briefly describes the value of a field.
func briefly(value any) string {
	const mostRunes = 60
	if v := reflect.ValueOf(value); v.Kind() == reflect.Struct {
		if v.IsZero() {
			return "zero"
		}
		pointer := reflect.New(v.Type()) // which has the method String of a message of protobuf
		pointer.Elem().Set(v)
		value = pointer.Interface()
	}
	text := []rune(narrate.Describe(value))
	if len(text) > mostRunes {
		return string(text[:mostRunes]) + "…"
	}
	return string(text)
}

// lieWords has what becomes of a message, for the timeline.
var lieWords = [nemesis.Verbs]string{
	nemesis.Change: "changed", nemesis.Omit: "changed", nemesis.Repeat: "changed", nemesis.Impersonate: "sent",
	nemesis.Withhold: "withheld", nemesis.Replay: "replayed", nemesis.Forward: "forwarded",
}
