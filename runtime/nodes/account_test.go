//go:build go1.27

package nodes

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestKillsAndPowerCutsAreCountedApart(t *testing.T) {
	// The last power cut never comes, because b does not sync.
	const text = `ijongo scenario 3 for nodes
kill a for 0s
powercut b for 0s
powercut c, before 1st write
do write on c
powercut b, before 1st sync
`
	h, err := environment.NewHarness(describerOf(func(c *puppets) { describePuppets(c, new([]string)) }), nil)
	if err != nil {
		t.Fatal(err)
	}
	n := runner.New("FuzzPuppets", environment.New(h))
	if err := n.Run([]byte(text), new(run.Outcome)); err != nil {
		t.Fatal(err)
	}
	account := n.TakeAccount()
	for _, want := range []wire.FaultCount{
		{Name: "kill", Allowed: true, Injected: 1},
		{Name: "powercut", Allowed: true, Injected: 2},
	} {
		if got := *account.Fault(want.Name); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}
