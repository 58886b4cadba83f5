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
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\nat 1s: kill a for 2m, outage\nfrom 2s to 5s when rare on a: after 1ms, kill it\nwhen acked: delay it by 1ms"))
	if err != nil {
		t.Fatal(err)
	}
	got := WithoutFunc(s, func(int, scenario.Step) bool { return true })
	const want = "[at 1s: partition harness from harness for 2m0s, outage at 2s: partition harness from harness for 3s when acked: wait]"
	if _, err := scenario.Parse(got.Format()); fmt.Sprint(got.Steps) != want || err != nil || slices.ContainsFunc(got.Steps, IsFault) {
		t.Errorf("got %v, %v", got.Steps, err)
	}
}

func TestLossless(t *testing.T) {
	for step, want := range map[string]string{
		"partition a from b c for 1s": "[hold a to b c for 1s hold b c to a for 1s heal]",
		"lose everything from a to b": "[hold a to b heal]",
		"block a to b":                "[hold a to b heal]",
		"lose every Vote from a to b": "[postpone every Vote from a to b heal]",
	} {
		s, err := scenario.Parse([]byte("ijongo scenario 3 for nodes\n" + step + "\nheal"))
		if err != nil {
			t.Fatal(err)
		}
		if got := Lossless(s, 0); fmt.Sprint(got.Steps) != want || !got.IsValid() {
			t.Errorf("%s: got %v, want %s", step, got.Steps, want)
		}
	}
}
