//go:build go1.27

package scenario

import (
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

// readFixture parses a file that is written as Format writes it.
func readFixture(t *testing.T, path string) *Scenario {
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	s := mustParse(t, string(text))
	if got := string(s.Format()); got != current(text) {
		t.Errorf("%s is formatted as\n%s", path, got)
	}
	return s
}

func TestVersion2(t *testing.T) {
	s := readFixture(t, "testdata/version2.scenario")
	work := readFixture(t, "testdata/version2-work.scenario")
	lies := readFixture(t, "testdata/version2-lies.scenario")
	for _, v := range nodeVerbs {
		if !slices.ContainsFunc(slices.Concat(s.Steps, work.Steps, lies.Steps), func(step Step) bool { return step.Verb == v }) {
			t.Errorf("the fixtures lack %v", v)
		}
	}
	if work.Work != 2500*time.Microsecond || work.Preempt != 25 || s.Work != 0 {
		t.Errorf("got work %v and preempt %d, and work %v without a line", work.Work, work.Preempt, s.Work)
	}
	accesses := readFixture(t, "testdata/version2-accesses.scenario")
	if !accesses.Everywhere || work.Everywhere {
		t.Errorf("got everywhere %v, and %v without the word", accesses.Everywhere, work.Everywhere)
	}
	var states []string
	for _, state := range work.States() {
		states = append(states, fmt.Sprint(state.Kind == Code, " ", state.Name))
	}
	if want := []string{"true lock in kv.(*Log).Append", "true callback save state", "false callback"}; !slices.Equal(states, want) {
		t.Errorf("got the states %q, want %q", states, want)
	}
	want := Action{Verb: PowerCut, Target: Target{Pos: Pos{25, 10}, Kind: Named, Names: []string{"a"}}, Losing: "tail", Before: Call{"send", 2}}
	if got := s.Steps[18]; !got.AtOnce || !reflect.DeepEqual(got.Action, want) {
		t.Errorf("got %#v", got)
	}
}

func TestMistakesOfVersions(t *testing.T) {
	for text, want := range map[string]string{
		"1\nat 1s: deliver a to b":              "2:8: deliver is only for nodes",
		"1\ndeliver a to b":                     "2:1: a step without a cue is only for nodes",
		"1\nwithout a":                          "2:1: the line without is only for nodes",
		"1\nat 1s: kill a, before send":         "2:16: before is only for nodes",
		"2\nwipe a":                             "2:1: wipe is only for clusters of servers, and this scenario is for nodes (write one of wait, advance, deliver,",
		"2\nfrom 1s to 2s when rare on a: heal": "2:1: a window is only for clusters",
		"2\nwhen syscall rename: kill it":       "2:6: the trigger syscall is only for clusters",
		"2\nwhen x: after 1s, kill it":          "2:9: a delay after a trigger is only for clusters",
		"2\nwhen x on it: heal":                 "2:11: it is the node of a trigger",
		"2\nwhen x: wait\nat 1s: heal":          "3:1: the time of a step after a trigger is not known",
		"2\nwhen x: kill peer":                  "2:14: the target peer is only for clusters",
		"2\nhold every Vote from a to b":        "2:6: only postpone and lose take every",
		"2\nlose every from a to b":             "2:12: want a kind of message",
		"2\nlose a to b for 1s":                 `2:13: unexpected "for"`,
		"2\nthink 1ms":                          "2:1: the line think is only for clusters",
		"2\nkill it":                            "2:6: it is the node of a trigger",
		"2\nkill a for ever":                    "2:12: for ever is only for clusters",
		"2\nkill a, seed 3":                     "2:9: seed in a step is only for clusters",
		"2\nkill":                               "2:5: want a node, it, peers or all",
		"2\nkill a, b":                          `2:9: want losing or before, found "b"`,
		"2\nkill peers":                         "2:6: peers needs a node at the other end",
		"2\nblock peers to peers":               "2:7: peers needs a node at the other end",
		"2\ndelivr a to b":                      `2:1: unknown word "delivr" (did you mean deliver? `,
		"2\nafter 1s: delivr a to b":            `2:11: unknown action "delivr" (did you mean deliver? `,
		"2\nwait 2s":                            "2:6: the time of a wait is in its cue (write, for example: after 2s: wait)",
		"2\nreorder everything from a to b":     "2:9: only deliver and lose take everything",
		"2\nkill a, losing tail":                "2:9: only a power cut",
		"2\npowercut a, losing names":           "2:20: want tail, some, or writes of a file",
		"2\npowercut a, losing writes":          `2:26: want "of"`,
		"2\nwhen lokc in kv.put: heal":          `2:6: unknown operation "lokc" (write one of lock, unlock,`,
		"2\nstall on a":                         "2:7: want a callback",
		"2\npreempt 20":                         "2:9: want a share from 0% to 100%",
		"1\nwork 1ms":                           "2:1: the line work is only for nodes",
		"1\nat 1s: stall apply on a":            "2:8: stall is only for nodes",
		"2\npause a, before send":               "2:10: only kill and powercut",
		"2\nkill a, before 0th send":            "2:16: want a count",
		"2\nkill a, before 2nd read":            "2:20: want one of write, sync, send",
		"2\nkill a, before send, before sync":   "2:22: a second before",
		"2\n" + strings.Repeat("heal\n", 20001): "20002:1: too many steps",
	} {
		if _, err := Parse([]byte("ijongo scenario " + text)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%.50q:\n got %v\nwant %s", text, err, want)
		}
	}
}
