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

// TestProgressThinsOut: lines get rarer, but a failure and the end are shown at once.
func TestProgressThinsOut(t *testing.T) {
	var b strings.Builder
	o := &reporter{target: &target.Target{Function: target.Function{Package: &build.Package{}}, Logf: func(format string, args ...any) { logTo(&b, format, args...) }}, stdout: &b, stderr: &b}
	var p campaign.Progress
	for p.Elapsed < 75*time.Second {
		if p.Elapsed += time.Second; p.Elapsed == 20*time.Second {
			p.Failures++
		}
		o.progress(p)
	}
	if err := o.end(&campaign.Result{Progress: p}); err != nil {
		t.Fatal(err)
	}
	var times []string
	for _, m := range regexp.MustCompile(`elapsed: (\w+)`).FindAllStringSubmatch(b.String(), -1) {
		times = append(times, m[1])
	}
	if got, want := strings.Join(times, " "), "1s 2s 3s 4s 5s 7s 9s 12s 15s 19s 20s 25s 32s 40s 50s 1m0s 1m10s 1m15s"; got != want {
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
	if want := "kill a for 1s\n        (and 2 steps after the failure)\n"; !strings.HasSuffix(b.String(), want) {
		t.Errorf("the report is\n%s", &b)
	}
}

func TestALongChainKeepsItsLatestStates(t *testing.T) {
	states := strings.Split("abcdefghijklmnopqrstt", "")
	want := "(4 earlier states), e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t (2 times)"
	if got := strings.Join(chain(&campaign.Failure{Chain: states}), ", "); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
