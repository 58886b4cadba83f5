package main

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/target"
)

// TestProgressThinsOut: in a log the lines get rarer, and the last is that of the end.
func TestProgressThinsOut(t *testing.T) {
	var b strings.Builder
	o := reporterTo(&b)
	var p progress.Progress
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

// TestFailureOfNodesFitsScreen plays the README's first command on slow machines: the search takes up to 20
// minutes, and shrinking ends after an hour with a long schedule. The script fuzz_raftsim runs the real command.
func TestFailureOfNodesFitsScreen(t *testing.T) {
	const (
		screen  = 35
		opening = 4 // the lines before the search begins
	)
	f := &folder.Failure{Key: "stale read", Text: "violated: stale read\nevent 99: stale read: what\nwhy\n", GoFile: "input",
		Events: true, Size: 100, Hits: 20, Runs: 20, Unfinished: true}
	for i := range f.Size {
		f.Timeline = append(f.Timeline, fmt.Sprintf("%4d deliver 00 00 00", i), "1->2 MsgApp")
	}
	for _, search := range []time.Duration{time.Second, 15 * time.Second, time.Minute, 20 * time.Minute} {
		var b strings.Builder
		o := reporterTo(&b)
		o.terse = true
		p := progress.Progress{Forgotten: []string{"node"}}
		for p.Elapsed < search+time.Hour {
			p.Elapsed += time.Second
			o.progress(p)
			if p.Elapsed == search {
				o.suspected(f)
				o.failed(f)
			}
		}
		if err := o.result(&campaign.Result{Progress: p, Found: []*folder.Failure{f}}); err != nil {
			t.Fatal(err)
		}
		text := b.String()
		if opening+strings.Count(text, "\n") > screen || strings.Count(text, f.Key) != 1 || !strings.Contains(text, "99  deliver") {
			t.Errorf("after %v, want the failure once and its last event, in %d lines:\n%s", search, screen-opening, text)
		}
	}
}

// reporterTo returns a reporter that writes all of its output to b.
func reporterTo(b *strings.Builder) *reporter {
	t := &target.Target{Package: &build.Package{}, Logf: logger(b)}
	return &reporter{Target: t, stdout: b, stderr: b, pace: progressLine{w: b}}
}
