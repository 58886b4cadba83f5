//go:build go1.27

package executor

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func TestRechecksOfAHarmlessWaitGetRare(t *testing.T) {
	var b recheckBudget
	usual := suspectCrash{waits: []abi.InterruptedWait{{Sort: 1, AtLock: true}}}
	var runs []int
	for run := 1; run <= 300; run++ {
		if b.choose([]suspectCrash{usual}, 1000, 1000) != nil {
			runs = append(runs, run)
		}
	}
	if want := []int{1, 20, 40, 64, 256}; !slices.Equal(runs, want) {
		t.Errorf("rechecked the runs %v, want %v", runs, want)
	}
	b.spent = 2 * b.earned
	crashes := []suspectCrash{usual, {waits: []abi.InterruptedWait{{Sort: 3, AtLock: true}}}}
	if b.choose(crashes, 1000, 1000) != &crashes[1] {
		t.Error("a new wait for a lock is not rechecked")
	}
}

func TestStepsBeforeACrash(t *testing.T) {
	const header = "ijongo scenario 3 for a cluster\n"
	for _, test := range []struct {
		crash       suspectCrash
		steps, want string
	}{
		{
			suspectCrash{step: 1, nextStep: 2},
			"at 1s: pause a for 1s\nwhen syscall rename on a: kill it for 1s\nafter 1s: stop a for 1s\n",
			"at 1s: pause a for 1s\nwhen syscall rename on a: wait\n",
		},
		{
			suspectCrash{at: 3 * time.Second, step: 0, nextStep: 2},
			"from 1s to 9s when rare on a: kill it\nat 2s: pause b for 1s\nat 4s: stop a for 1s\n",
			"until 3s\n\nat 1s: wait\nat 2s: pause b for 1s\n",
		},
	} {
		s, err := scenario.Parse([]byte(header + test.steps))
		if err != nil {
			t.Fatal(err)
		}
		if got := string(test.crash.before(s).Format()); !strings.HasSuffix(got, test.want) {
			t.Errorf("got:\n%swant at its end:\n%s", got, test.want)
		}
	}
}
