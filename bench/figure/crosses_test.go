package figure

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/mutant"
)

func TestSimulatorHasCrossesOfExample(t *testing.T) {
	group := func(file string) []string {
		text, err := os.ReadFile(filepath.Join(root, file))
		if err != nil {
			t.Fatal(err)
		}
		joined := regexp.MustCompile(`\\\n\s*`).ReplaceAllString(string(text), "")
		return regexp.MustCompile(`.* : (group|point|cross) .*`).FindAllString(joined, -1)
	}
	want := group(filepath.Join(mutant.Example, "raft.ijon"))
	if got := group(crossesFile); len(got) == 0 || !slices.Equal(got, want) {
		t.Errorf("%s has %q, want %q", crossesFile, got, want)
	}
}

func TestBaseChoosesRareBinsForAllRivals(t *testing.T) {
	const (
		rare   = "reads: cross node.x rare"
		common = "reads: cross node.x common"
	)
	text := reportOf(t, "raft-crosses", nil,
		Column{Name: "random", Records: campaigns("", firsts{rare: 8, common: 0.1, "other: cross node.y rare": 50})},
		Column{Name: "simulator", Records: campaigns("", firsts{rare: 0.5})},
		Column{Goal: "reads", Records: campaigns("", firsts{rare: 2, common: 0.1})},
		Column{Goal: "election", Records: campaigns("", nil)})
	for _, want := range []string{
		`reads \| random \| 1 \| 4.00.* \| 0 \| 0 \|`,
		`reads \| simulator \| 1 \| 0.25.* \| 1 \| 0 \|`,
		`election \| random \| 0 \| - \| - \|`,
	} {
		if !regexp.MustCompile(want).MatchString(text) {
			t.Errorf("no %s in\n%s", want, text)
		}
	}
}
