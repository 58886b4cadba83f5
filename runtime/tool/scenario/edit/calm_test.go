//go:build go1.27

package edit

import (
	"fmt"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func TestFaultlessRunKeepsCallsAndComparisons(t *testing.T) {
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\nviews leader kill\nat 1s: kill a for 2m, outage\nwhen elected: delay it by 1ms\n" +
		"when elected: do compact on it\nat 9s: kill a\n"))
	if err != nil {
		t.Fatal(err)
	}
	got := WithoutRestarts(Faultless(Timed(s, []time.Duration{time.Second, 2 * time.Second, 3 * time.Second})))
	const want = "[machines leader] [at 1s: partition harness from harness for 2m0s, outage at 2s: wait when elected: do compact on it]"
	if _, err := scenario.Parse(got.Format()); fmt.Sprint(got.Views, got.Steps) != want || err != nil {
		t.Errorf("got %v %v, %v", got.Views, got.Steps, err)
	}
}
