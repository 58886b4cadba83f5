//go:build go1.27

package executor

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/timeline"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A runLog is what one run has left for a timeline.
type runLog struct {
	hash             uint64
	records, packets []wire.Record
	spans            []wire.Span // of operations and states
}

func (e *Executor) readLog(j *compiled.Job, output []byte) (t runLog, err error) {
	t.hash, t.records = e.head.Summary.Hash, ofTimeline(timeline.Read(output, e.Roster(), j.Scenario).Records)
	if j.Spans {
		ended := e.ended(j, output)
		t.spans = append(ended.Operations(), ended.States()...)
	}
	t.packets, err = timeline.Packets(e.dir, e.host.workDir, e.Roster(), e.Protocols)
	return t, err
}

// ended returns the run that has just ended. It is valid until the next one begins.
func (e *Executor) ended(j *compiled.Job, output []byte) *timeline.Run {
	return &timeline.Run{Output: output, Names: e.Roster(), Scenario: j.Scenario, Injected: e.injected(), End: time.Duration(e.head.Summary.Now)}
}

// trace returns the timeline of the run that has just ended, and its spans if they are asked for.
func (e *Executor) trace(j *compiled.Job, f *run.Failure, output []byte) (_ []wire.Record, spans []wire.Span, err error) {
	last, err := timeline.End(e.dir, e.head.Summary)
	if err != nil {
		return nil, nil, err
	}
	if e.request.Spans {
		spans = e.ended(j, output).Faults()
	}
	t, err := e.readLog(j, output)
	if err == nil && (len(probe.Annotations()) > 0 || e.request.Spans) {
		t, err = e.annotate(j, f, t)
	}
	if err != nil {
		return nil, nil, err
	}
	if f != nil && f.Check == raceCheck {
		t.packets = slices.DeleteFunc(t.packets, func(r wire.Record) bool { return r.At > time.Duration(e.head.Summary.Now) })
	}
	records := timeline.InOrder(append(t.records, t.packets...))
	if os.Getenv(wire.EnvWholeTimeline) == "" && !e.request.Spans {
		records = timeline.Shorten(records)
	}
	return append(records, last...), append(spans, t.spans...), nil
}

// annotate adds annotations and spans to what a run has left, from another run that records them.
// That takes no simulated time, but it moves objects in memory, on which the order of a map may depend.
// If the two runs diverge, the additions end where their packets last agree.
func (e *Executor) annotate(j *compiled.Job, f *run.Failure, plain runLog) (runLog, error) {
	j.Watch.Annotations, j.Spans = true, e.request.Spans
	again, output, err := e.once(j)
	if err != nil {
		return plain, err
	}
	annotated, err := e.readLog(j, output)
	if err != nil {
		return plain, err
	}
	same := groupOf(again) == groupOf(f)
	if violated := annotationOf(f); violated != "" && annotationOf(again) == violated { // only this run knows the values
		same, f.Text = true, timeline.WithOtherValue(again.Text, annotated.records)
	}
	if same && annotated.hash == plain.hash {
		return annotated, nil
	}
	until := agreeUntil(timeline.InOrder(plain.packets), timeline.InOrder(annotated.packets))
	for _, record := range annotated.records {
		if record.Kind == wire.Annotation && record.At < until {
			plain.records = append(plain.records, record)
		}
	}
	for _, s := range annotated.spans {
		if s.Kind == wire.SpanState && s.At < until && until < s.Until {
			s.Until = until
		}
		if s.Until <= until {
			plain.spans = append(plain.spans, s)
		}
	}
	missing := "annotations"
	if j.Spans {
		missing += ", and without states and operations in the chart"
	}
	text := fmt.Sprintf("(from %.6f on without %s: recording them changes the run)", until.Seconds(), missing)
	plain.records = append(plain.records, wire.Record{At: until, Kind: wire.Remark, Text: text})
	return plain, nil
}

// annotationOf returns the beginning of a failure's text that names the annotation which it violates, or "".
func annotationOf(f *run.Failure) string {
	if f == nil || f.Check != control.AnnotationCheck {
		return ""
	}
	return strings.SplitN(strings.SplitN(f.Text, "\n", 2)[0], "): ", 2)[0]
}

// agreeUntil returns the time of the last record with which two lists begin alike.
func agreeUntil(a, b []wire.Record) (until time.Duration) {
	for i := 0; i < len(a) && i < len(b) && a[i] == b[i]; i++ {
		until = a[i].At
	}
	return until
}

// ofTimeline leaves out the records that only a verdict needs.
func ofTimeline(records []wire.Record) []wire.Record {
	return slices.DeleteFunc(records, func(r wire.Record) bool { return r.Kind == wire.Struck || r.Kind == wire.RecordFailed })
}
