package experiments

import (
	"context"
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A model is a machine that makes one write every 10 ms. Write n is in the function fN.
type model struct {
	window  [2]int // a kill does harm after the writes from the first to the last
	needed  int    // a power cut does harm if it loses this write
	twin    int    // this write has the same stack as the needed one
	other   int    // a kill after this write makes a server panic
	cut     bool   // the window is that of a power cut, whichever writes are spared
	either  bool   // the window is that of a kill and of a power cut
	silent  bool   // that power cut loses nothing
	noFiles bool   // the machine sends in place of writing
	late    bool   // the failure shows only after all steps
	clock   bool   // the window is about when the machine starts again
	lucky   bool   // only the run's own luck makes it fail

	prepares scenario.Verb // unless it is Wait, only a step after one with this verb does harm
}

const (
	modelWrites = 20
	modelPace   = 10 * time.Millisecond
)

func (m model) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		for r := range requests {
			s, err := scenario.Parse(r.Input)
			if err != nil || ctx.Err() != nil {
				yield(wire.Outcome{}, context.Cause(ctx))
				return
			}
			if !yield(m.run(s, *r.Experiment), nil) {
				return
			}
		}
	}
}

func (m model) run(s *scenario.Scenario, x wire.Experiment) wire.Outcome {
	o := wire.Outcome{Played: new(wire.Played)}
	for n := 1; n <= modelWrites; n++ {
		o.Played.Stacks = append(o.Played.Stacks, []wire.Frame{{Func: fmt.Sprint("m.f", n), Pos: fmt.Sprint("m.go:", n)}})
		o.Played.Trail = append(o.Played.Trail, wire.Point{
			At: time.Duration(n) * modelPace, Kind: "write", Name: fmt.Sprint("file", n), Machine: "a", Number: n, Stack: n, Hash: uint32(n),
		})
	}
	if m.noFiles {
		for i := range o.Played.Trail {
			o.Played.Trail[i].Kind = wire.PointSend
		}
	}
	if m.cut && !m.silent {
		o.Played.Records = []wire.Record{{Kind: wire.Disk, Name: wire.DiskLost, Machine: "a"}}
	}
	if m.twin > 0 {
		p := &o.Played.Trail[m.twin-1]
		p.Stack, p.Hash = m.needed, uint32(m.needed)
	}
	for i, step := range s.Steps {
		after := int(step.At / modelPace)
		if x.Point != 0 && x.Step == i {
			after = x.Point
		}
		if m.clock {
			after += int(step.For / modelPace)
		}
		o.Played.Acted = append(o.Played.Acted, step.At)
		o.Played.Trail = append(o.Played.Trail, wire.Point{At: step.At, Kind: wire.PointActed, Machine: "a", Step: i})
		lost := x.Spare&wire.SpareLoss == 0 || step.At >= x.Until || slices.Contains(x.Except, uint32(m.needed))
		harms := (step.Verb == scenario.Kill && !m.cut || step.Verb == scenario.PowerCut && (m.cut || m.either)) && m.window[0] <= after && after <= m.window[1] ||
			step.Verb == scenario.PowerCut && m.needed > 0 && after >= m.needed && lost
		isPrepared := m.prepares == scenario.Wait || slices.ContainsFunc(s.Steps[:i], func(s scenario.Step) bool { return s.Verb == m.prepares && edit.Acts(s) })
		if harms && isPrepared && (!m.lucky || x.Salt == 0) {
			o.Ending = wire.Violated
		}
		if step.Verb == scenario.Kill && m.other > 0 && after == m.other {
			o.Ending = wire.Panic
		}
		if o.Ending != wire.OK && !m.late {
			break
		}
	}
	return o
}

func diagnose(ctx context.Context, t *testing.T, m model, steps string) *experiment.Diagnosis {
	t.Helper()
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\n" + steps))
	if err != nil {
		t.Fatal(err)
	}
	d, err := Diagnose(lab.New(ctx, m, func(o wire.Outcome) bool { return o.Ending != wire.OK }), s, experiment.CausesOnly)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func TestDiagnose(t *testing.T) {
	const kill, powerCut = "at 75ms: kill a for 1ms\n", "at 75ms: powercut a for 1ms\n"
	const closesNothing = "A kill there is harmless, but no file loses anything: unlike a kill, a power cut closes no connection."
	for _, test := range []struct {
		name string
		model
		steps, want string // want is the confirmed cause
		needless    []int
	}{
		{"a power cut in a window", model{window: [2]int{5, 9}, cut: true}, powerCut,
			"a ends between the write in m.f5 and the write in m.f10. A kill there is harmless, so the bug is in what the power cut loses.", nil},
		{"a power cut that loses nothing", model{window: [2]int{5, 9}, cut: true, silent: true}, powerCut,
			"a ends between the write in m.f5 and the write in m.f10. " + closesNothing, nil},
		{"a power cut without files", model{window: [2]int{5, 9}, cut: true, silent: true, noFiles: true}, powerCut,
			"a ends between the send in m.f5 and the send in m.f10. " + closesNothing, nil},
		{"a crash in a window", model{window: [2]int{5, 9}}, kill, "a ends between the write in m.f5 and the write in m.f10", nil},
		{"a crash at any later time", model{window: [2]int{5, modelWrites}}, kill, "", nil},
		{"a window that the clock closes", model{window: [2]int{5, 9}, clock: true}, kill, "", nil},
		{"a lost write", model{needed: 3}, powerCut, "the power cut loses the write of file3 in m.f3, which nothing has synced", nil},
		{"one stack, two files", model{needed: 3, twin: 4}, powerCut, "the power cut loses the write of file4 in m.f3 (or its write of another file), which nothing has synced", nil},
		{"a needless step", model{needed: 3}, "at 15ms: kill a for 1ms\n" + powerCut, "the power cut loses the write of file3 in m.f3, which nothing has synced", []int{0}},
		{"a second chance", model{needed: 3}, powerCut + "at 95ms: powercut a for 1ms\n", "the power cut loses the write of file3 in m.f3, which nothing has synced", []int{1}},
		{"a second chance that is taken", model{window: [2]int{5, 9}, late: true}, kill + "at 85ms: kill a for 1ms\n", "a ends between the write in m.f5 and the write in m.f10", []int{1}},
		{"a lucky crash", model{window: [2]int{5, 9}, lucky: true}, kill, "", nil},
		{"a lucky loss", model{needed: 3, lucky: true}, powerCut, "", nil},
	} {
		t.Run(test.name, func(t *testing.T) {
			d, got := diagnose(t.Context(), t, test.model, test.steps), ""
			for _, c := range d.Confirmed() {
				got += strings.TrimSuffix(c.Sentence+". "+c.Control, ". ")
			}
			if got != test.want || !slices.Equal(d.Needless, test.needless) || len(d.Needed) != 1 {
				t.Errorf("got %q, which needs %v and not %v; want %q, which does not need %v", got, d.Needed, d.Needless, test.want, test.needless)
			}
		})
	}
}

func TestNoFsyncIsNamedWithoutFiles(t *testing.T) {
	const fails = "A kill in place of the power cut of step 0 fails too"
	for noFiles, want := range map[bool]string{false: fails + ", so an fsync alone is no fix.", true: fails + "."} {
		m := model{window: [2]int{5, 9}, either: true, noFiles: noFiles}
		if d := diagnose(t.Context(), t, m, "at 75ms: powercut a for 1ms\n"); !slices.Equal(d.Controls, []string{want}) {
			t.Errorf("got %q, want %q", d.Controls, want)
		}
	}
}

func TestDiagnoseEndsWithItsContext(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	stop()
	if d := diagnose(ctx, t, model{needed: 3}, "at 75ms: powercut a for 1ms\n"); !d.Unfinished || len(d.Causes) > 0 {
		t.Errorf("got %+v, want an unfinished diagnosis without a cause", d)
	}
}

func TestFewest(t *testing.T) {
	candidates := []int{1, 2, 3, 4, 5, 6, 7, 8, 9}
	for _, test := range []struct{ needs, want []int }{
		{[]int{1}, []int{1}},
		{[]int{9}, []int{9}},
		{[]int{7, 2}, []int{7, 2}},
		{[]int{8, 5, 3, 1}, nil}, // too many
	} {
		got := fewest(candidates, mostCulprits, func(some []int) bool {
			return !slices.ContainsFunc(test.needs, func(n int) bool { return !slices.Contains(some, n) })
		})
		if !slices.Equal(got, test.want) {
			t.Errorf("if %v are needed: got %v, want %v", test.needs, got, test.want)
		}
	}
}

// A twin that fails in another way has not passed, and the cause has to say so.
func TestTwinThatFailsOtherwise(t *testing.T) {
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\nat 75ms: kill a for 1ms\n"))
	if err != nil {
		t.Fatal(err)
	}
	same := func(o wire.Outcome) bool { return o.Ending == wire.Violated }
	d, err := Diagnose(lab.New(t.Context(), model{window: [2]int{6, 8}, other: 5}, same), s, experiment.CausesOnly)
	if err != nil || len(d.Causes) != 1 || !strings.Contains(d.Causes[0].Change, "4 of those fail in another way") {
		t.Errorf("got %+v, %v", d.Causes, err)
	}
}
