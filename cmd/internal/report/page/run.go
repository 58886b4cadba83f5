package page

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A run is what the script draws. Machines, kinds and texts are indexes into its lists, and -1 is none.
type run struct {
	Events bool   `json:"events"` // it has those in place of times, each a second long
	Start  micros `json:"start"`
	End    micros `json:"end"`
	Focus  micros `json:"focus"` // the end of the first view, if that is not the whole run

	Machines table `json:"machines"`
	Clients  int   `json:"clients"` // their machine
	Kinds    table `json:"kinds"`
	Texts    table `json:"texts"`

	Rows  rows   `json:"rows"`
	Key   []int  `json:"key"` // the rows that matter
	Marks []mark `json:"marks"`
	First int    `json:"first"` // the one that is selected at first

	Steps     []step   `json:"steps"`
	Violation *step    `json:"violation"`
	Chances   []chance `json:"chances"`
	Runs      int      `json:"runs"` // of each chance

	Faults     []fault    `json:"faults"`
	Recovery   *fault     `json:"recovery"`
	States     []*state   `json:"states"`
	Operations operations `json:"operations"`

	findings map[*explain.Finding]int // their rows
}

type micros int64

func microsOf(d time.Duration) micros { return micros(d.Microseconds()) }

// rows are the lines of the timeline, in columns.
type rows struct {
	At      []micros `json:"at"`
	Kind    []int    `json:"kind"`
	Machine []int    `json:"machine"`
	To      []int    `json:"to"`
	Text    []int    `json:"text"`
}

// A mark is a finding in the lane of its machine.
type mark struct {
	Kind wire.RecordKind `json:"kind"`
	Row  int             `json:"row"`
	Lead bool            `json:"lead"`
}

// A step is a flag above the lanes.
type step struct {
	Event  int    `json:"event"`
	At     micros `json:"at"`
	Text   string `json:"text"`
	Needed bool   `json:"needed"`
	Row    int    `json:"row"`
}

// A chance is how many runs fail that are this one until some time.
type chance struct {
	At   micros `json:"at"`
	Hits int    `json:"hits"`
}

type fault struct {
	Kind    wire.SpanKind `json:"kind"`
	Machine int           `json:"machine"`
	At      micros        `json:"at"`
	Until   micros        `json:"until"`
	Label   string        `json:"label"`
	Text    string        `json:"text"`
}

// operations are those of the clients, in columns.
type operations struct {
	Kinds   table `json:"kinds"`
	Results table `json:"results"`

	At      []micros `json:"at"`
	Latency []micros `json:"latency"`
	Kind    []int    `json:"kind"`
	Result  []int    `json:"result"`
	Machine []int    `json:"machine"`
	Text    []int    `json:"text"`
	Row     []int    `json:"row"`
}

// runOf returns the run of a report, or nil if that has no timeline.
func runOf(r *explain.Report, evidence []explain.Evidence) *run {
	x := &run{
		Clients: -1, Runs: r.Runs, findings: map[*explain.Finding]int{},
		Key: []int{}, Marks: []mark{}, Steps: []step{}, Chances: []chance{}, Faults: []fault{}, States: []*state{}, Operations: operations{At: []micros{}},
	}
	if r.HasLines() {
		x.addCluster(r, evidence)
	} else {
		x.addEvents(r)
	}
	if len(x.Rows.At) == 0 {
		return nil
	}
	x.End = max(x.End, x.Rows.At[len(x.Rows.At)-1], x.Start+1000)
	return x
}

// addRows adds one for each line of a text, and returns the first.
func (x *run) addRows(at micros, kind string, machine, to int, text string) int {
	first, r := len(x.Rows.At), &x.Rows
	for i, line := range strings.Split(strings.TrimSuffix(text, "\n"), "\n") {
		if i > 0 {
			line = "  " + line
		}
		r.At, r.Kind, r.Text = append(r.At, at), append(r.Kind, x.Kinds.index(kind)), append(r.Text, x.Texts.index(line))
		r.Machine, r.To = append(r.Machine, machine), append(r.To, to)
	}
	return first
}

// addChances adds how many runs fail from each event on, where that changes.
func (x *run) addChances(chances []int, events []micros) {
	for n, hits := range ordered.Head(chances, len(events)+1) {
		if n == 0 {
			x.Chances = append(x.Chances, chance{x.Start, hits})
		} else if hits != chances[n-1] {
			x.Chances = append(x.Chances, chance{events[n-1], hits})
		}
	}
}

// machine returns the number of one, or -1 for "".
func (x *run) machine(name string) int {
	if name == "" {
		return -1
	}
	return x.Machines.index(name)
}

// FaultKinds returns those that the legend needs.
func (x *run) FaultKinds() (kinds []wire.SpanKind) {
	for _, f := range x.Faults {
		kinds = ordered.Add(kinds, f.Kind)
	}
	return kinds
}

// MarkKinds returns those that the legend needs.
func (x *run) MarkKinds() (kinds []wire.RecordKind) {
	for _, m := range x.Marks {
		kinds = ordered.Add(kinds, m.Kind)
	}
	return kinds
}

// A choice is a button for an entry of a table.
type choice struct {
	Index, Count int
	Name         string
}

// resultName returns what the page calls a result. The stored name of a rejection reads like a violated check.
func resultName(r wire.Result) string {
	if r == wire.Rejected {
		return "rejected"
	}
	return string(r)
}

// Outcomes returns the results of the operations, with their counts.
func (o *operations) Outcomes() []choice {
	order := []string{string(wire.Succeeded), string(wire.Indeterminate), resultName(wire.Rejected)}
	return o.Results.choices(o.Result, order)
}

// KindChoices returns the kinds of the rows, with their counts.
func (x *run) KindChoices() []choice { return x.Kinds.choices(x.Rows.Kind, kindOrder) }

// kindOrder has the kinds of row. The script and the style sheet know some by name.
var kindOrder = []string{"step", "machine", "disk", "state", "operation", "log", "action", "message", "lost", "finding", "value", "note", "failure"}

// choices returns the entries of the table in some order, with how often a column has each.
func (t *table) choices(column []int, order []string) []choice {
	all := make([]choice, len(t.List))
	for i, name := range t.List {
		all[i] = choice{Index: i, Name: name}
	}
	for _, i := range column {
		all[i].Count++
	}
	slices.SortStableFunc(all, ordered.By(func(a choice) int { return slices.Index(order, a.Name) }))
	return all
}

// A table numbers texts. It has them with escapes in place of control characters.
type table struct {
	List    []string
	numbers map[string]int
}

func (t *table) index(text string) int {
	n, known := t.numbers[text]
	if !known {
		if t.numbers == nil {
			t.numbers = map[string]int{}
		}
		n = len(t.List)
		t.List, t.numbers[text] = append(t.List, quote.Terminal(text)), n
	}
	return n
}

// MarshalJSON returns the list, which is never null.
func (t table) MarshalJSON() ([]byte, error) { return json.Marshal(append([]string{}, t.List...)) }
