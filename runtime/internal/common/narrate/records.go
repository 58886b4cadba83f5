//go:build go1.27

package narrate

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Nodes know what happens in their run, so nothing has to be guessed from lines. They report typed records, and each
// line of their timeline is a record in words.

// Typed says that the run in progress reports records, and that the facts of package sim are not wanted.
func Typed() {
	if current != nil {
		current.typed = true
	}
}

// Record adds a record to the timeline. If no [Timeline] is collecting, the function of probe.Trace gets its line.
func Record(r wire.Record) {
	if current == nil {
		probe.Logf("%s", r)
		return
	}
	current.update(func(e *event) { e.entries = append(e.entries, entry{text: r.String(), record: &r}) })
}

// Reserve keeps a place in the timeline for records that only the end of the run decides on. The result adds one there.
func Reserve() func(wire.Record) {
	if current == nil {
		return Record
	}
	later := new([]wire.Record)
	current.update(func(e *event) { e.entries = append(e.entries, entry{later: later}) })
	return func(r wire.Record) { *later = append(*later, r) }
}

// annotationMark begins the line with which package probe logs the value of an annotation.
const annotationMark = "    ijon "

// Records returns the records of a [Typed] run, and nil for any other. A line that the run has logged is a record too.
func (t *Timeline) Records() (records []wire.Record) {
	if t == nil || !t.typed {
		return nil
	}
	t.update(func(e *event) { // such a run has only one event
		var latest wire.Record
		for _, x := range e.entries {
			switch {
			case x.later != nil:
				records = append(records, *x.later...)
				continue
			case x.record != nil:
				latest = *x.record
			case strings.HasPrefix(x.text, annotationMark):
				latest = wire.Record{At: latest.At, Kind: wire.Annotation, Text: x.text}
			default:
				latest = wire.Record{At: latest.At, Kind: wire.LoggedLine, Text: x.text}
			}
			records = append(records, latest)
		}
	})
	return records
}
