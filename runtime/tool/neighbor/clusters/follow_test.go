//go:build go1.27

package clusters

import (
	"fmt"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func TestWaitsForFormerCallers(t *testing.T) {
	s := parse("ijongo scenario 3 for a cluster\nwhen syscall fsync in kv.save on b: kill it")
	entries := []scenario.State{{Kind: scenario.Func, Name: "kv.move"}, {Kind: scenario.Func, Name: "kv.put"}}
	f := &follower{scenario: s}
	f.apply(move{0, Fate{Triggers: []*scenario.Trigger{s.Steps[0].When}, Replacements: 1, After: entries}})
	f.insertWaits()
	var got []string
	for _, step := range parse(string(f.scenario.Format())).Steps {
		got = append(got, step.When.String())
	}
	if want := []string{"func kv.move on b", "func kv.put on it", "syscall fsync in kv.save on it"}; !slices.Equal(got, want) || f.moves[0].step != 2 {
		t.Errorf("got %q and a move of step %d, want %q and step 2", got, f.moves[0].step, want)
	}
}

func parse(text string) *scenario.Scenario {
	s, err := scenario.Parse([]byte(text))
	if err != nil {
		panic(fmt.Sprintf("%v in\n%s", err, text))
	}
	return s
}
