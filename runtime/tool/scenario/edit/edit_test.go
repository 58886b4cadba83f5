//go:build go1.27

package edit

import (
	"fmt"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A removed fault leaves the run as long as it was, or a failure that needs time would seem to need it.
func TestWithoutKeepsTheLength(t *testing.T) {
	s, err := scenario.Parse([]byte("ijongo scenario 1\nat 1s: kill a for 2m, outage\nfrom 2s to 5s when rare on a: after 1ms, kill it\nwhen acked: delay it by 1ms"))
	if err != nil {
		t.Fatal(err)
	}
	got := WithoutFunc(s, func(int, scenario.Step) bool { return true })
	const want = "[at 1s: partition harness from harness for 2m0s, outage at 2s: partition harness from harness for 3s when acked: wait]"
	if _, err := scenario.Parse(got.Format()); fmt.Sprint(got.Steps) != want || err != nil || slices.ContainsFunc(got.Steps, IsFault) {
		t.Errorf("got %v, %v", got.Steps, err)
	}
}
