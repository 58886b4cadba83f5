package main

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/report"
	"github.com/ijongo/ijongo/internal/target"
)

// TestProgressThinsOut: in a log the lines get rarer, and the last is that of the end.
func TestProgressThinsOut(t *testing.T) {
	var b strings.Builder
	o := &reporter{Search: report.Search{Target: &target.Target{Function: target.Function{Package: &build.Package{}}, Logf: func(format string, args ...any) { logTo(&b, format, args...) }}}, stdout: &b, stderr: &b, pace: progress{w: &b}}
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
