package judge_test

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var harmlessEdits = []string{
	"", "sync", "write", "send", "heartbeat", "rename", "later", "slower", "faster", "draw", "visit", "batch",
	"later sync send", "rename draw heartbeat", "slower draw visit sync",
}

func bugNames() []string { return slices.Sorted(maps.Keys(logBugs)) }

// editedLog starts FuzzEditedLog in this test binary.
func editedLog(t *testing.T, edits string) repro.Harness {
	binary, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	target := process.Target{Binary: binary, Dir: t.TempDir(), Name: "FuzzEditedLog", Env: []string{editsVariable + "=" + edits}}
	d, err := process.Describe(t.Context(), target, time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	r := process.NewRunner(target, time.Minute)
	t.Cleanup(r.Fresh)
	return repro.Harness{Runner: r, Description: d}
}

// findBug searches for the next failure of a bug, and shrinks it.
func findBug(t *testing.T, h repro.Harness, bug string) *scenario.Scenario {
	like := "ijongo scenario 3 for nodes\nset bug = " + bug + "\ndo write on a\ndeliver a to b\n" + logBugs[bug]
	for range 10000 {
		for found, err := range h.Ask(t.Context(), slices.Values([]wire.Request{{Input: []byte(like), Redraw: 40}})) {
			if err != nil {
				t.Fatal(err)
			}
			if found.Ending != wire.OK {
				return shrunkFrom(t, h, found)
			}
		}
	}
	t.Fatalf("the search does not find %s", bug)
	return nil
}

func shrunkFrom(t *testing.T, h repro.Harness, found wire.Outcome) *scenario.Scenario {
	l := lab.New(t.Context(), h, func(o wire.Outcome) bool { return o.FailsWith(found.Key) })
	shrunk, err := engines.FailureOf(h, engines.Parse(found.Input, h.Description)).Shrink(t.Context(), l, shrink.Goal{Fixed: []string{"bug="}})
	if err != nil {
		t.Fatal(err)
	}
	if shrunk.Scenario.Fails == 0 {
		t.Fatalf("no other seed fails:\n%s", shrunk.Data)
	}
	shrunk.Scenario.Expect = found.Key
	return shrunk.Scenario
}

func decide(t *testing.T, h repro.Harness, text string) *rules.Verdict {
	s, err := judge.ParseScenario("test", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	n := s.Runs(engines.ReplayRule, h.Description)
	v, err := judge.Judge{Harness: h}.Decide(t.Context(), s, n)
	if err != nil {
		t.Fatal(err)
	}
	if most := 1 + 7*n/2; v.Tried > most { // the seeds, a variant, and the neighbors that undo half a fix
		t.Errorf("%d runs, want at most %d, for\n%s", v.Tried, most, text)
	}
	return v
}

func TestFailuresOfNodesOutliveEdits_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	const perBug = 2
	var saved []string
	original := editedLog(t, "")
	for _, bug := range bugNames() {
		for range perBug {
			saved = append(saved, string(findBug(t, original, bug).Format()))
		}
	}
	t.Log(strings.Join(saved, "\n"))
	for _, want := range []rules.Result{rules.Fails, rules.Fixed} {
		fix := ""
		if want == rules.Fixed {
			fix = " fix"
		}
		var right lab.Rate
		for turn, edit := range harmlessEdits {
			h := editedLog(t, edit+fix)
			for i, text := range saved {
				if want == rules.Fixed && i%perBug != turn%perBug { // a pass takes hundreds of runs
					continue
				}
				v := decide(t, h, text)
				right.Add(v.Result == want)
				if v.Doubt() != "" {
					t.Logf("scenario %d after %q: %s", i, edit+fix, v.Doubt())
				} else if v.Result != want {
					t.Errorf("scenario %d after %q: result %d, want %d: %s%s", i, edit+fix, v.Result, want, v.Remark, v.Outcome.Key)
				}
			}
		}
		t.Logf("result %d in %d of %d", want, right.Hits, right.Runs)
		if 10*right.Hits < 9*right.Runs {
			t.Error("that is less than nine in ten")
		}
	}
	off := editedLog(t, "off")
	for i, text := range saved {
		if v := decide(t, off, text); v.Doubt() == "" {
			t.Errorf("scenario %d on nodes that never serve: result %d: %s", i, v.Result, v.Remark)
		}
	}
}

func TestLostStepsOfNodes_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	const (
		write = "after 1s: do write on a, succeeded\n"
		gap   = "set bug = acceptsGap\n" + write
		stale = "set bug = readsLocally\n" + write + "partition a from b\n"
	)
	for _, test := range []struct {
		name, edits, steps string
		want               rules.Result
		says               string
	}{
		{"unanswered", "fix", stale + "do read on b, succeeded", rules.Fixed, "only without the faults"},
		{"removed message", "fix", gap + "lose b to c, met Entry", rules.Fixed, `no longer meets "Entry"`},
		{"unused kind", "fix", gap + "lose a to b, met Snapshot\nsaw Entry Lead Snapshot wal", rules.Ineffective, `in place of "Snapshot"`},
		{"renamed kind", "rename", gap + "lose every Entry from a to b for 1s\n" + write, rules.Fails, ""},
		{"unknown kind", "rename fix", gap + "lose every Entry from a to b", rules.Ineffective, "no such message"},
		{"no records", "off", "after 1s: do write on a", rules.Ineffective, "rejects the request"},
		{"unreached state", "fix", gap + "when phase = 1: kill it", rules.Inapplicable, "never came"},
		{"renamed state", "", "set bug = writesInMove\n" + write + "when stage = 1: do write on it", rules.Fails, ""},
		{"unknown state", "fix", "set bug = writesInMove\nwhen stage: do write on it", rules.Inapplicable, "no annotation for stage"},
	} {
		text := "ijongo scenario 3 for nodes\n" + test.steps + "\nexpect \"all nodes decide the same\"\nfails 30 of 100\n"
		v := decide(t, editedLog(t, test.edits), text)
		if says := v.Doubt() + v.Remark; v.Result != test.want || !strings.Contains(says, test.says) {
			t.Errorf("%s: result %d and %q, want %d and %q", test.name, v.Result, says, test.want, test.says)
		}
	}
}
