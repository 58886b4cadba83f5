//go:build go1.26

package mutator

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/internal/generate"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// inputOf returns an input whose feature has an entry with some steps, 100 ms apart. The last one is its cue.
func inputOf(t *testing.T, seed uint64, steps string) Input {
	t.Helper()
	s, err := scenario.Parse([]byte("ijongo scenario 1\n" + strings.ReplaceAll(steps, "; ", "\n")))
	if err != nil {
		t.Fatal(err)
	}
	run, last := &feature.Run{Scenario: s}, len(s.Steps)-1
	for i := range s.Steps {
		run.Times = append(run.Times, time.Duration(i+1)*100*time.Millisecond)
	}
	trigger := s.Steps[last].When
	f := &feature.Feature{Topic: new(feature.Topic), Trigger: trigger, Entry: &feature.Entry{Run: run, Length: last, Waits: trigger != nil}}
	return Input{RNG: mutate.NewRNG(testseed.Of(seed), 0, 0), Workload: generate.AllCalls, From: f}
}

// callSteps returns steps that call operations A, B and so on, and one that waits.
func callSteps(n int) (text string) {
	for i := range n {
		text += fmt.Sprintf("after 100ms: do %c on a; ", 'A'+i)
	}
	return text + "after 100ms: wait"
}

var editMarks = map[generate.Edit]string{generate.Varied: "~", generate.Moved: "'", generate.NewCall: "+call", generate.NewFault: "+fault"}

// outline returns the operations of a plan with their edits. A bar ends its prefix.
func outline(p *generate.Plan) string {
	var words []string
	for _, s := range p.Prefix.Steps[:len(p.Prefix.Steps)-1] {
		words = append(words, s.Name)
	}
	words = append(words, "|")
	for _, s := range p.Steps[:len(p.Steps)-1] {
		words = append(words, s.Name+editMarks[s.Edit])
	}
	return strings.Join(words, " ")
}

func TestEachEditOfVary(t *testing.T) {
	got := map[string]bool{}
	for seed := range uint64(100) {
		for _, e := range edits {
			d := newDraft(inputOf(t, seed, callSteps(3)))
			e.apply(d, 1)
			got[outline(d.plan())] = true
		}
	}
	for edit, want := range map[string]string{
		"a call before": "A | +call B C", "a call after": "A B | +call C", "a fault": "A | +fault B C",
		"a variation": "A | B~ C", "a copy": "| B A B C", "a move": "| B A C", "a removal": "A | C",
	} {
		if !got[want] {
			t.Errorf("no edit makes %s, %q, among %v", edit, want, got)
		}
	}
}

func TestAStepWithinAFaultKeepsItsTime(t *testing.T) {
	for first, want := range map[string]time.Duration{"kill b for 1s": 500 * time.Millisecond, "do A on a": 200 * time.Millisecond} {
		d := newDraft(inputOf(t, 1, "at 1s: "+first+"; after 200ms: do B on a; after 300ms: do C on a; after 1ms: wait"))
		if d.remove(1); d.steps[1].Name != "C" || d.steps[1].At != want {
			t.Errorf("after %q and a removal comes %v, want it after %v", first, d.steps[1].Step, want)
		}
	}
}

func TestNothingComesBetweenACallAndItsTrigger(t *testing.T) {
	d := newDraft(inputOf(t, 1, "at 1s: do A on a; after 1ms: do B on a; when full: wait"))
	d.insert(2, generate.Step{Edit: generate.NewCall})
	if p := d.plan(); outline(p) != "A | +call B" || p.Steps[2].When.Name != "full" || p.Steps[2].At <= 100*time.Millisecond {
		t.Errorf("the plan is %s, and ends with %+v", outline(p), p.Steps[2])
	}
}

// The generator writes into the prefix of a plan, and later runs start from the same entry.
func TestPlansLeaveTheEntryAsItIs(t *testing.T) {
	for _, steps := range []string{
		"when full: wait",
		"when full: kill it for 1s; when empty: delay it by 1s; when full: wait",
		"at 1s: wait; from 1s to 2s when rare on a: after 1ms, kill it; at 3s: wait; at 4s: wait",
		strings.Repeat("after 1ms: do A k=x on a; when full: after 1ms, kill it for 1s; after 1s: wait; ", 6) + "when empty: wait",
	} {
		for _, m := range All {
			for seed := range uint64(30) {
				in := inputOf(t, seed, steps)
				if m.Suits == nil || !m.Suits(in.From) {
					break
				}
				before, p := in.From.Entry.Format(), m.Plan(in)
				if _, err := scenario.Parse(p.Prefix.Format()); err != nil {
					t.Fatalf("%s: %v in\n%s", m.Name, err, p.Prefix.Format())
				}
				for i := range p.Prefix.Steps {
					p.Prefix.Steps[i].Seed++
				}
				p.Prefix.Watch, p.Prefix.Steps = true, append(p.Prefix.Steps, scenario.Step{})
				if after := in.From.Entry.Format(); !bytes.Equal(after, before) {
					t.Fatalf("%s has changed\n%s\nto\n%s", m.Name, before, after)
				}
			}
		}
	}
}
