//go:build go1.27

package nodes

import (
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// neighborsOf returns the neighbors of some steps in a harness of five nodes, all of whose runs pass.
func neighborsOf(t *testing.T, steps string, limits wire.NodesLimits) (all []*scenario.Scenario) {
	parse := func(text []byte) *scenario.Scenario {
		s, err := scenario.Parse(text)
		if err != nil {
			t.Fatalf("%v in\n%s", err, text)
		}
		return s
	}
	played := func(s *scenario.Scenario) *wire.Played {
		p := &wire.Played{
			Machines: []string{"a", "b", "c", "d", "e"}, NodesTimeout: time.Second, NodesLimits: limits,
			Came: map[int]string{}, Achieved: make([]uint, len(s.Steps)),
		}
		for i := range s.Steps {
			p.Came[i] = "b"
		}
		return p
	}
	written := parse([]byte("ijongo scenario 3 for nodes\n" + steps + "expect lost\nfails 100 of 100\n"))
	play := func(inputs iter.Seq[[]byte]) iter.Seq2[wire.Outcome, error] {
		return func(yield func(wire.Outcome, error) bool) {
			for input := range inputs {
				s := parse(input)
				all = append(all, s)
				if !yield(wire.Outcome{Played: played(s)}, nil) {
					return
				}
			}
		}
	}
	if _, err := (Search{Scenario: written, Runs: LeastRuns}).Judge(play); err != nil {
		t.Fatal(err)
	}
	return all[1+LeastRuns:] // the stronger ones
}

func someHas(all []*scenario.Scenario, text string) bool {
	return slices.ContainsFunc(all, func(s *scenario.Scenario) bool { return strings.Contains(string(s.Format()), text) })
}

func TestStrongerNeighbors(t *testing.T) {
	limits := wire.NodesLimits{LongestFault: 10 * time.Minute, Latency: 50 * time.Millisecond, Tolerated: 2, Goroutines: true, Files: true}
	for steps, wanted := range map[string][]string{
		"do put on a\nafter 1s: kill b for 0s\n": {
			"after 1s: powercut b for 0s\n", "powercut b for 0s, losing tail\n", "powercut b for 0s, before 1st sync\ndo put on a\n",
			"kill b for 8s\n", "kill b for 10m", "kill b for 0s\nkill b for 0s\n", "kill all for 0s\n", "kill b d e for 0s\n",
			"do put on all\n", "do put on a\ndo put on a\n", "work 50ms\n", "preempt 25%\n", "without a b\n",
			"do put on a\npowercut all for 0s, before 1st sync\n",
		},
		"lose a to b, met Put\n":                        {"lose every Put from a to b for 8s\n", "block a to b for 8s\n", "lose a d to b e"},
		"hold a to b\nheal\n":                           {"hold a to b\nafter 8s: wait\nheal\n"},
		"block a to b\nafter 2s: wait\n":                {"after 2s: wait\nheal\nstart all\nafter 4s: wait\nblock a to b\n"},
		"pause a for 1s\ndo put on b\n":                 {"pause a for 9s\nafter 8s: wait\ndo put on b\n"},
		"do put on a\nduplicate a to b\n":               {"duplicate a to b\npostpone a to b for 1s\ndo put on a\n"},
		"kill a for 0s, before 1st send\ndo put on a\n": {"do put on a\nkill a for 0s\nkill a for 0s\n"},
		"advance a by 1s\n":                             {"advance a by 8s\n"},
		"when saved: delay it by 1ms\n":                 {"delay it by 4s\n", "by 1ms\nwhen saved: delay it by 1ms\n"},
		"when saved: kill it for 1s\n":                  {"kill it for 1s\nkill peers for 1s\n", "kill it for 1s\nkill d e for 1s\n"},
		"when saved: block it to peers\n":               {"when saved: block b d e to peers\n"},
		"kill a for 0s, before 2nd write\n":             {"kill a, before 2nd write\nafter 8s: wait\n"},
	} {
		all := neighborsOf(t, "work 1us\n"+steps, limits)
		for _, want := range wanted {
			if !someHas(all, want) {
				t.Errorf("no neighbor of\n%shas\n%s", steps, want)
			}
		}
	}
}

func TestStrongerNeighborsKeepLimits(t *testing.T) {
	const steps = "do put on a\nlose a to b, met Put\npause c for 2s\nafter 1s: kill b for 1s\nadvance a by 1s\n"
	for header, longest := range map[string]time.Duration{"work 1us\n": 5 * time.Second, "": 20 * time.Second} {
		limits := wire.NodesLimits{LongestFault: longest, Tolerated: 1}
		for _, s := range neighborsOf(t, header+steps, limits) {
			crashed := map[string]bool{}
			isWrong := s.Preempt > 0 || len(s.Without.Names) > limits.Tolerated || (s.Work == 0) != (header == "")
			for _, step := range s.Steps {
				isWrong = isWrong || step.For > longest || step.By > longest || step.Verb == scenario.PowerCut
				if step.Verb == scenario.Kill {
					crashed[step.Target.String()] = true
				}
			}
			isUnguarded := s.Work == 0 // the world does not count its crashes
			if isWrong || isUnguarded && (len(crashed) > 1 || !crashed["b"]) {
				t.Errorf("beyond the limits %+v:\n%s", limits, s.Format())
			}
		}
	}
}
