package shrinker

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func TestShrinkWeakensSteps(t *testing.T) {
	for step, want := range map[string]string{
		"at 1s: powercut a for 1s, losing all": "at 1s: kill a for 1s",
		"at 1s: faildisk a for 1s":             "at 1s: kill a for 1s",
		"when applies on a: wipe it for 1s":    "at 1.34s: kill a for 1s",
	} {
		m := trioModel(func(c *trio) bool { return c.last().Verb != scenario.Wait })
		wantSteps(t, shrunk(t, m, parse("ijongo scenario 3 for a cluster\n"+step), 100), shrink.RateSeeds, want)
	}
}

func TestShrinkKeepsAStepThatFailsMoreOften(t *testing.T) {
	m := trioModel(func(c *trio) bool {
		return c.last().Verb == scenario.PowerCut || c.last().Verb == scenario.Kill && c.leader != "b"
	})
	const step = "at 500ms: powercut a for 1s"
	wantSteps(t, shrunk(t, m, parse("ijongo scenario 3 for a cluster\n"+step), 100), shrink.RateSeeds, step)
}
