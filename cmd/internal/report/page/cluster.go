package page

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// rowKinds has the kind of row for each kind of line. Any other is a note.
var rowKinds = map[wire.RecordKind]string{
	wire.Printed: "log", wire.Unlabeled: "log", wire.Said: "log", wire.Packet: "message", wire.Disk: "disk",
	wire.Annotation: "state", wire.Changed: "state", wire.Injected: "step", wire.Lifecycle: "machine", wire.Violation: "failure",
	explain.FindingLine: "finding", explain.ValueLine: "value",
}

func (x *run) addCluster(r *explain.Report, evidence []explain.Evidence) {
	lines := r.Lines(evidence)
	for _, name := range r.Machines {
		x.machine(name)
	}
	x.Clients = x.machine(scenario.Clients)
	ends := x.addSpans(r.Spans)
	for i := range lines {
		x.addLine(r, &lines[i], ends)
	}
	if x.Violation == nil { // a process has died
		last := len(x.Rows.At) - 1
		x.Violation = &step{At: x.Rows.At[last], Text: quote.Line(r.Key), Row: last}
	}
	x.First = x.Violation.Row
	if row, ok := x.lead(evidence); ok && len(r.Diagnosis.Confirmed()) > 0 {
		x.First = row
	} else if i := slices.IndexFunc(x.Marks, func(m mark) bool { return m.Lead }); i >= 0 {
		x.First = x.Marks[i].Row
	} else if i := slices.IndexFunc(x.Steps, func(s step) bool { return s.Needed }); i >= 0 {
		x.First = x.Steps[i].Row
	}
	acted := ordered.Map(r.Acted, microsOf)
	if len(acted) > 0 {
		x.addChances(r.Chances, acted)
	}
	x.chooseStates(r.Scenario)
	x.Focus = x.focus()
}

// lead returns the row of the first finding that leads. The evidence begins with the cause.
func (x *run) lead(evidence []explain.Evidence) (row int, ok bool) {
	for _, e := range evidence {
		for _, f := range e.Findings {
			if row, shown := x.findings[f]; shown && f.Lead {
				return row, true
			}
		}
	}
	return 0, false
}

// focus returns where the first view ends if most of the run is a wait for the recovery, or else 0.
func (x *run) focus() (until micros) {
	if x.Recovery == nil {
		return 0
	}
	until = max(x.Recovery.At, x.Rows.At[x.First])
	until += until / 4
	if 3*until > x.Violation.At {
		return 0
	}
	return until
}

// addSpans adds faults, states and operations. It returns the operations that have each line, in order.
func (x *run) addSpans(spans []wire.Span) (ends map[string][]int) {
	ends = map[string][]int{}
	for _, s := range spans {
		at, until := microsOf(s.At), microsOf(s.Until)
		switch o := &x.Operations; s.Kind {
		case wire.SpanRecovery:
			x.Recovery = &fault{At: at, Until: until}
		case wire.SpanState:
			x.addValue(s.Name, x.machine(s.Machine), at, until, s.Text)
		case wire.SpanOperation:
			ends[s.Text] = append(ends[s.Text], len(o.At))
			machine, known := x.Machines.numbers[s.Machine]
			if !known { // the name stands for all
				machine = -1
			}
			o.At, o.Latency, o.Machine, o.Row = append(o.At, at), append(o.Latency, until-at), append(o.Machine, machine), append(o.Row, -1)
			o.Kind, o.Result, o.Text = append(o.Kind, o.Kinds.index(s.Name)), append(o.Result, o.Results.index(resultName(s.Result))), append(o.Text, x.Texts.index(s.Text))
		default:
			label := s.Text
			if s.Kind == wire.SpanDown {
				label = "down: " + s.Name
			}
			x.Faults = append(x.Faults, fault{s.Kind, x.machine(s.Machine), at, until, quote.Line(label), quote.Line(s.Text)})
		}
	}
	o := &x.Operations
	for _, same := range ends { // the calls of a move have equal lines
		slices.SortStableFunc(same, ordered.By(func(i int) micros { return o.At[i] + o.Latency[i] }))
	}
	return ends
}

func (x *run) addLine(r *explain.Report, l *explain.Line, ends map[string][]int) {
	at, kind, text := microsOf(l.At), cmp.Or(rowKinds[l.Kind], "note"), l.Text
	machine, to := x.machine(l.Machine), x.machine(l.To)
	switch same := ends[text]; {
	case len(same) > 0 && machine == x.Clients:
		kind, to, ends[text] = "operation", x.Operations.Machine[same[0]], same[1:]
		x.Operations.Row[same[0]] = len(x.Rows.At)
	case l.Kind == wire.Lifecycle, l.Kind == wire.Said && l.Name != "": // the harness writes them about others
		machine = x.machine(l.Name)
	case l.Kind == wire.Injected:
		machine, text = -1, fmt.Sprintf("step %d: %s", l.Step, text)
	case l.Kind == wire.Violation:
		machine, text = -1, "violated: "+text
	case l.Kind == explain.FindingLine && l.Findings[0].Value == "":
		text = l.Findings[0].Located() // the row has a column for the kind
	case l.Kind == wire.Annotation:
		text = strings.TrimSpace(text)
	case l.Kind == wire.End:
		text = "end of run " + text
	}
	row := x.addRows(at, kind, machine, to, text)
	if l.Key {
		x.Key = append(x.Key, row)
	}
	for _, f := range l.Findings {
		x.findings[f], x.Marks = row, append(x.Marks, mark{f.Kind, row, f.Lead})
	}
	switch flag := (step{Event: l.Step, At: at, Text: quote.Line(l.Text), Needed: r.Needed(l.Step), Row: row}); {
	case l.Kind == wire.Violation && x.Violation == nil:
		flag.Text, flag.Needed = quote.Line(r.Key), false
		x.Violation = &flag
	case l.Kind != wire.Injected:
	case len(x.Steps) > 0 && x.Steps[len(x.Steps)-1].Event == l.Step: // the action follows its trigger
		x.Steps[len(x.Steps)-1] = flag
	default:
		x.Steps = append(x.Steps, flag)
	}
}
