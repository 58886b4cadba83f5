package causes

import (
	"os"
	"path/filepath"
	"testing"
)

func TestFailures(t *testing.T) {
	all, err := Failures("../..")
	if err != nil || len(all) < 25 {
		t.Fatalf("%d failures: %v", len(all), err)
	}
	for _, f := range all {
		if _, err := os.Stat(filepath.Join("../..", f.Scenario)); err != nil {
			t.Errorf("%s: %v", f.Name, err)
		}
	}
}

func TestWithReport(t *testing.T) {
	got := WithReport("# Bug\n\nHead.\n"+marker+"\nold\n", "# Title\n\n## Cause\n\nnew\n")
	if want := "# Bug\n\nHead.\n" + marker + "\n### Cause\n\nnew\n"; got != want {
		t.Errorf("got\n%s", got)
	}
}

func TestSummary(t *testing.T) {
	got := Summary([]Result{{CPU: 90, Lines: 40}, {CPU: 10, Lines: 12, Confirmed: true}, {CPU: 20}, {CPU: 4}})
	if want := "4 failures, 1 with a confirmed cause; at most 40 lines; CPU seconds: median 15, most 90"; got != want {
		t.Errorf("got %s", got)
	}
}
