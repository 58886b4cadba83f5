//go:build go1.27

package generate_test

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func TestSomeRunsHaveNoCrash(t *testing.T) {
	isCrash := func(s scenario.Step) bool { return fault.Actions[s.Verb].Has(fault.Crashes) }
	for name, test := range map[string]struct {
		faults      fault.Class
		least, most int // of 100 runs
	}{
		"crashes and pauses": {fault.Kill | fault.Stop | fault.Power | fault.Pause, 18, 55},
		"only crashes":       {fault.Kill | fault.Stop | fault.Power, 0, 10},
	} {
		model := testcluster.Store()
		model.Spec.Faults = test.faults
		crashless := 0
		for _, o := range newPlayer(t, model).draw(100, atStates) {
			if !slices.ContainsFunc(o.Scenario.Steps, isCrash) {
				crashless++
			}
		}
		if crashless < test.least || crashless > test.most {
			t.Errorf("%s: %d of 100 runs have no crash, want %d to %d", name, crashless, test.least, test.most)
		}
	}
}
