package main

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// TestProgressThinsOut: in a log the lines get rarer, and the last is that of the end.
func TestProgressThinsOut(t *testing.T) {
	var b strings.Builder
	o := &reporter{target: &target.Target{Function: target.Function{Package: &build.Package{}}, Logf: func(format string, args ...any) { logTo(&b, format, args...) }}, stdout: &b, stderr: &b, pace: progress{w: &b}}
	var p campaign.Progress
	for p.Elapsed < 1000*time.Second {
		p.Elapsed += time.Second
		o.progress(p)
	}
	if err := o.end(&campaign.Result{Progress: p}); err != nil {
		t.Fatal(err)
	}
	var times []string
	for _, m := range regexp.MustCompile(`elapsed: (\w+)`).FindAllStringSubmatch(b.String(), -1) {
		times = append(times, m[1])
	}
	if got, want := strings.Join(times, " "), "10s 20s 40s 1m20s 2m40s 5m20s 10m20s 15m20s 16m40s"; got != want {
		t.Errorf("lines at\n%s, want\n%s", got, want)
	}
}

// TestRestsOnOneSeed: a scenario that fails with no other seed comes with the input as it was found.
func TestRestsOnOneSeed(t *testing.T) {
	for rate, want := range map[string]bool{"fails 0 of 20": true, "fails 1 of 20": false, "": false} {
		var b strings.Builder
		o := &reporter{target: &target.Target{Function: target.Function{Package: &build.Package{}}}, stdout: &b}
		o.show(&campaign.Failure{Dir: "lost", Size: 1, Found: 9, Scenario: "ijongo scenario 1\nat 1s: kill a for 1s\n" + rate})
		if got := regexp.MustCompile(`rests on one seed.*lost/original\n`).MatchString(b.String()); got != want {
			t.Errorf("with %q the report is\n%s", rate, &b)
		}
	}
}

func TestStepsAfterTheFailure(t *testing.T) {
	var b strings.Builder
	o := &reporter{target: &target.Target{Function: target.Function{Package: &build.Package{}}}, stdout: &b}
	o.show(&campaign.Failure{
		Records:  []wire.Record{{At: 2 * time.Second}},
		Scenario: "ijongo scenario 1\nat 1s: kill a for 1s\nat 3s: kill b for 1s\nafter 1s: kill c for 1s\n",
	})
	if want := "steps:    at 1s: kill a for 1s\n    scenario: "; !strings.Contains(b.String(), want) {
		t.Errorf("the report is\n%s", &b)
	}
}
