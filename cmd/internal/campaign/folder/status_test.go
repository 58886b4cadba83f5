package folder

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A campaign that goes on from another begins at zero again in stats.jsonl,
// and one that was killed leaves half a line.
func TestLoadProgress(t *testing.T) {
	dir := t.TempDir()
	text := `{"Type":"progress","Progress":{"Elapsed":1000000000,"Runs":10,"Corpus":3}}
{"Type":"progress","Progress":{"Elapsed":2000000000,"Runs":25,"Corpus":4}}
{"Type":"failure","Failure":{"Name":"x"}}
{"Type":"progress","Progress":{"Elapsed":3000
{"Type":"progress","Progress":{"Elapsed":500000000,"Runs":4,"Corpus":4}}
{"Type":"progress","Progress":{"Elapsed":1500000000,"Runs":9,"Corpus":6}}
`
	if err := os.WriteFile(filepath.Join(dir, "stats.jsonl"), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	all, err := LoadProgress(dir)
	if err != nil {
		t.Fatal(err)
	}
	want := []progress.Progress{
		{Elapsed: time.Second, Runs: 10, Corpus: 3},
		{Elapsed: 2 * time.Second, Runs: 25, Corpus: 4},
		{Elapsed: 2500 * time.Millisecond, Runs: 29, Corpus: 4},
		{Elapsed: 3500 * time.Millisecond, Runs: 34, Corpus: 6},
	}
	if len(all) != len(want) {
		t.Fatalf("%d lines, want %d", len(all), len(want))
	}
	for k, p := range all {
		if p.Elapsed != want[k].Elapsed || p.Runs != want[k].Runs || p.Corpus != want[k].Corpus {
			t.Errorf("line %d is %+v, want %+v", k, p, want[k])
		}
	}
	if _, err := LoadProgress(t.TempDir()); !os.IsNotExist(err) {
		t.Errorf("without the file: %v", err)
	}
}

// A campaign that builds has written nothing yet: its directory still has the one before.
func TestState(t *testing.T) {
	start, progress := new(Start), new(progress.Progress)
	for _, test := range []struct {
		status Status
		want   string
	}{
		{Status{}, "not begun"},
		{Status{Running: true}, "building"},
		{Status{Running: true, Start: start}, "running"},
		{Status{Running: true, Start: start, Progress: progress, Ended: true}, "building"},
		{Status{Start: start, Progress: progress, Ended: true}, "ended"},
		{Status{Start: start, Progress: progress}, "killed"},
	} {
		if got := test.status.State(); got != test.want {
			t.Errorf("%+v: %s, want %s", test.status, got, test.want)
		}
	}
}

// A search that has not got to its end has not passed, and a confirmed failure counts however the search has ended.
func TestVerdictOfAnUnfinishedSearch(t *testing.T) {
	prepare, start, end := Line{Type: preparing}, Line{Start: new(Start)}, Line{Type: "end"}
	report := func(verdict string) Line { return Line{Progress: &progress.Progress{Runs: 9, Verdict: verdict}} }
	for name, test := range map[string]struct {
		lines    []Line
		failures []*Failure
		want     verdict.Verdict
	}{
		"passed":                         {[]Line{prepare, start, report("passed"), end}, nil, verdict.Passed},
		"killed in the build":            {[]Line{prepare}, nil, verdict.Inconclusive},
		"killed before a report":         {[]Line{prepare, start}, nil, verdict.Inconclusive},
		"killed after a report":          {[]Line{prepare, start, report(progress.Pending)}, nil, verdict.Inconclusive},
		"ended by an error":              {[]Line{prepare, start, report(progress.Pending), end}, nil, verdict.Inconclusive},
		"killed in a build after a pass": {[]Line{start, report("passed"), end, prepare}, nil, verdict.Inconclusive},
		"killed with a failure":          {[]Line{prepare, start}, []*Failure{{Hits: 1, Runs: 1}}, verdict.Failed},
		"killed with a suspect":          {[]Line{prepare, start}, []*Failure{{Unconfirmed: true}}, verdict.Inconclusive},
	} {
		s := &Status{Failures: test.failures}
		for _, l := range test.lines {
			s.add(l)
		}
		if got := s.Verdict(); got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}

func TestNoPassBesideAFailure(t *testing.T) {
	known := progress.Progress{Verdict: "passed", Aside: []progress.Aside{{Class: wire.Known, Key: "lost"}}}
	unsought := progress.Progress{Verdict: "passed", Aside: []progress.Aside{{Class: wire.Unsought, Key: "lost"}}}
	for name, test := range map[string]struct {
		last     progress.Progress
		failures []*Failure
		want     verdict.Verdict
	}{
		"no stored verdict":     {progress.Progress{Failures: 1}, []*Failure{{Key: "lost"}}, verdict.Failed},
		"that, and deleted":     {progress.Progress{Failures: 1}, nil, verdict.Failed},
		"that, and no failure":  {progress.Progress{}, nil, ""},
		"of an earlier search":  {progress.Progress{Verdict: "passed"}, []*Failure{{Key: "lost"}}, verdict.Failed},
		"not confirmed":         {progress.Progress{Verdict: "passed"}, []*Failure{{Unconfirmed: true}}, verdict.Inconclusive},
		"no longer applies":     {progress.Progress{Verdict: "passed"}, []*Failure{{Inapplicable: true}}, verdict.Inconclusive},
		"fixed":                 {progress.Progress{Verdict: "passed"}, []*Failure{{Fixed: time.Unix(1, 0)}}, verdict.Passed},
		"known":                 {known, []*Failure{{Key: "lost"}}, verdict.Passed},
		"another one is known":  {known, []*Failure{{Key: "stale"}}, verdict.Failed},
		"another one is sought": {unsought, []*Failure{{Key: "lost"}}, verdict.Failed},
	} {
		s := &Status{Ended: true, Progress: &test.last, Failures: test.failures}
		if got := VerdictOf([]*Status{s}); got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}
