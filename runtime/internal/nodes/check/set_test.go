//go:build go1.27

package check

import (
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file has what the tests of all checks need.

const (
	a, b, c    = 0, 1, 2 // the nodes
	write, get = 0, 1    // the operations
)

var all = course.AllOf(3)

// A testRun is a run that consists only of the events that a test lists. It is the [World] and the [Reporter] of its
// checks, and a test may change what it answers.
type testRun struct {
	Set
	now       time.Duration
	nodes     [3]any
	processes [3]testProcess
	impaired  course.Set
	faultAt   time.Duration
	isSevere  bool
	waived    string
	failures  []Failure
}

type testProcess struct {
	id       int
	hasEnded bool
}

func (p *testProcess) ID() int                 { return p.id }
func (p *testProcess) IsFaulty() bool          { return false }
func (p *testProcess) HasEnded() bool          { return p.hasEnded }
func (p *testProcess) Attends(int) (int, bool) { return 0, false }

func (r *testRun) Now() time.Duration               { return r.now }
func (r *testRun) Node(id int) any                  { return r.nodes[id] }
func (r *testRun) IsUp(id int) bool                 { return r.nodes[id] != nil }
func (r *testRun) Absence(id int) string            { return course.Name(id) + " is down" }
func (r *testRun) Honest() []any                    { return r.nodes[:] }
func (r *testRun) HonestAtEnd() []any               { return r.nodes[:] }
func (r *testRun) IsAtRest() bool                   { return r.impaired == 0 }
func (r *testRun) IsImpaired(id int) bool           { return r.impaired.Has(id) }
func (r *testRun) IsCalmSince(t time.Duration) bool { return r.faultAt <= t }
func (r *testRun) Mildness() (int, bool)            { return 0, !r.isSevere }
func (r *testRun) Waived() string                   { return r.waived }
func (r *testRun) IsOver() bool                     { return len(r.failures) > 0 }
func (r *testRun) Fail(f Failure)                   { r.failures = append(r.failures, f) }
func (*testRun) Remark(int, string, ...any)         {}
func (*testRun) Statement(int, string, ...any) int  { return 0 }

// play begins a run of three nodes that are up, and passes it some events.
func play(d Declared, events ...Event) *testRun {
	r := &testRun{nodes: [3]any{"a", "b", "c"}, processes: [3]testProcess{{id: a}, {id: b}, {id: c}}}
	setup := &course.Setup{Nodes: 3, Timeout: time.Second, Ops: []course.Op{write: {Name: "write"}, get: {Name: "get"}}}
	r.Begin(Run{Setup: setup, Declared: &d, Latency: 50 * time.Millisecond, Recovery: time.Minute}, r, r)
	return r.then(events...)
}

// then passes further events. It adds the process to each, and numbers the requests.
func (r *testRun) then(events ...Event) *testRun {
	for _, e := range events {
		e.By = &r.processes[e.Node]
		if e.Kind == Requested {
			e.Request = uint64(len(r.History.Requests) + 1)
		}
		r.now += e.Lasted
		r.Observe(e)
	}
	return r
}

// wantFailure compares the first failure with a text such as "check, state: details". The text "" wants none.
func (r *testRun) wantFailure(t *testing.T, want string) {
	t.Helper()
	got := ""
	if r.IsOver() {
		got = probe.ViolationKey(r.failures[0].Check, r.failures[0].State) + ": " + r.failures[0].Text
	}
	if got != want {
		t.Errorf("the failure is %q, want %q", got, want)
	}
}

// wantStall is like wantFailure for the stall at a poll of all nodes.
func (r *testRun) wantStall(t *testing.T, p Poll, want string) {
	t.Helper()
	p.Present, p.Members, p.Demands = all, all, &r.context.Demands
	got := ""
	if s := r.Poll(&p); s != nil {
		got = probe.ViolationKey(s.Check, s.State) + ": " + s.Why()
	}
	if got != want {
		t.Errorf("the stall is %q, want %q", got, want)
	}
}

func decides(node int, slot uint64, value any) Event {
	return Event{Kind: Decided, Node: node, Slot: slot, Value: value}
}

func gets(node, op int) Event { return Event{Kind: Requested, Node: node, Op: op} }

func passes(d time.Duration) Event { return Event{Kind: TimePassed, Lasted: d} }

func TestNamesFollowTheTable(t *testing.T) {
	d := Declared{Progress: true, InOrder: true, Always: []Condition{{Name: "one leader"}}, Finally: []Condition{{Name: "all empty"}}}
	if got, want := d.AppendNames(nil), []string{Progress, "all empty", InOrder, "one leader"}; !slices.Equal(got, want) {
		t.Errorf("the checks are %q, want %q", got, want)
	}
}
