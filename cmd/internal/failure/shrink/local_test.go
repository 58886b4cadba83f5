package shrink

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestAnUnfinishedResultHasTheStagesOfItsOwnRun(t *testing.T) {
	text := []byte("ijongo scenario 3 for nodes\nkill a\nstages 4 of 4 of late\n")
	s, err := scenario.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	w := Witness{Scenario: s, Data: text, Played: &wire.Played{Stages: wire.Stages{Suspicion: "late", Passed: 3, Of: 4}}}
	if got := string(w.withOwnStages().Data); !strings.Contains(got, "stages 3 of 4 of late") || s.Stages.Passed != 4 {
		t.Errorf("got %q, and the witness has %+v", got, s.Stages)
	}
}
