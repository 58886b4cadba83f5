package report

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestRestsOnOneSeed: a scenario that fails with no other seed comes with the input as it was found.
func TestRestsOnOneSeed(t *testing.T) {
	for rate, want := range map[string]bool{"fails 0 of 20": true, "fails 1 of 20": false, "": false} {
		o := &Search{Target: &target.Target{Package: &build.Package{}}}
		in, err := repro.ParseReport("ijongo scenario 3 for a cluster\nat 1s: kill a for 1s\n" + rate)
		if err != nil {
			t.Fatal(err)
		}
		text := o.Failure(&folder.Failure{Dir: "lost", Size: 1, Found: 9, Scenario: string(in.Data), Parsed: in.Scenario})
		if got := regexp.MustCompile(`rests on one seed.*lost/original\n`).MatchString(text); got != want {
			t.Errorf("with %q the report is\n%s", rate, text)
		}
	}
}

func TestStepsAfterTheFailure(t *testing.T) {
	o := &Search{Target: &target.Target{Package: &build.Package{}}}
	in, err := repro.ParseReport("ijongo scenario 3 for a cluster\nat 1s: kill a for 1s\nat 2s: wait\nat 3s: kill b for 1s\nafter 1s: kill c for 1s\n")
	if err != nil {
		t.Fatal(err)
	}
	text := o.Failure(&folder.Failure{Records: []wire.Record{{At: 2 * time.Second}}, Scenario: string(in.Data), Parsed: in.Scenario})
	if want := "steps:    at 1s: kill a for 1s\n              (not listed: 1 step of waiting, 2 steps after the failure)\n    scenario: "; !strings.Contains(text, want) {
		t.Errorf("the report is\n%s", text)
	}
}
