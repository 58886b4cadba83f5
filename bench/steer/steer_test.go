package steer

import (
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/bench/stat"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

const root = "../.."

func subject(name string) Subject {
	return Subjects[slices.IndexFunc(Subjects, func(s Subject) bool { return s.Name == name })]
}

func TestSubjects(t *testing.T) {
	hard := map[string]int{}
	for _, s := range Subjects {
		hard[s.Set] += len(s.Bugs)
		if _, err := s.sought().Counts(); err != nil {
			t.Errorf("%s: %v", s.Name, err)
		}
		for _, name := range s.Build.Sidecars {
			text, err := os.ReadFile(filepath.Join(root, FrozenDir, name))
			if err != nil {
				t.Fatal(err)
			}
			if _, errs := annot.ParseSidecar(name, text); len(errs) > 0 {
				t.Errorf("%s: %v", s.Name, errs)
			}
		}
	}
	if hard[Tuning] < 4 || hard[HeldOut] < 4 {
		t.Errorf("bugs by set: %v, want four in each half", hard)
	}
}

// TestEvidenceOfLostValue: the evidence must be about the value that the failure names.
func TestEvidenceOfLostValue(t *testing.T) {
	b := subject("mochi-mqtt").Bugs[0]
	timeline := []string{`msg="error processing packet" error="write tcp: i/o timeout" pk="{Payload:[118 55 54] Qos:1}"`}
	for value, want := range map[string]string{"v76": "", "v7": "lacked its evidence", "v81": "lacked its evidence"} {
		o := &wire.Outcome{Fault: wire.Violated, Text: "what was written is there: #9 lacks " + value, Timeline: timeline}
		if got := b.Doubt(o); got != want {
			t.Errorf("%s: %q, want %q", value, got, want)
		}
	}
}

// TestClassifiers gives each bug's recorded failure to all bugs of its subject.
func TestClassifiers(t *testing.T) {
	for _, c := range []struct{ story, subject, bug string }{
		{"raft-two-authors", "raft-operator", "hashicorp/raft 695"},
		{"raft-endless-transfer", "raft-operator", "hashicorp/raft 696"},
		{"raft-endless-snapshot", "raft-operator", ""},
		{"raft-wal-full-file", "raft-wal", "raft-wal, full file"},
		{"etcd-two-snapshots", "etcd-crowd", "etcd 18055"},
		{"etcd-replaced-entries", "etcd-crowd", "etcd 22442"},
		{"etcd-snapshot-index", "etcd-crowd", ""},
		{"etcd-renewed-lease", "etcd-lease", "etcd, renewed lease"},
		{"raft-endless-snapshot", "raft-snapshots", "hashicorp/raft 697"},
		{"etcd-first-start", "etcd-first-start", "etcd, first start"},
		{"etcd-half-made-database", "etcd-first-start", ""},
		{"etcd-half-made-database", "etcd-database", "etcd, half-initialized database"},
	} {
		story, err := os.ReadFile(filepath.Join(root, "docs/found", c.story, "story.txt"))
		if err != nil {
			t.Fatal(err)
		}
		text, _, _ := strings.Cut(string(story), "\n\n")
		for _, b := range subject(c.subject).Bugs {
			if got := b.Matches(&wire.Outcome{Fault: wire.Violated, Text: text}); got != (b.Name == c.bug) {
				t.Errorf("%s is %s: %v", c.story, b.Name, got)
			}
		}
	}
}

// These have no recorded failure, but a scenario that another test replays.
func TestClassifiersAcceptWhatScenariosExpect(t *testing.T) {
	for file, bug := range map[string]string{"sole-voter": "hashicorp/raft, sole voter", "torn-vote": "hashicorp/raft 661"} {
		text, err := os.ReadFile(filepath.Join(root, "examples/hashicorp-raft/found", file+".scenario"))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		for _, b := range subject("raft-operator").Bugs {
			if got := b.Matches(&wire.Outcome{Fault: wire.Violated, Text: s.Expect}); got != (b.Name == bug) {
				t.Errorf("%s is %s: %v", file, b.Name, got)
			}
		}
	}
}

func spent(seconds int) *wire.Spent { return &wire.Spent{CPU: time.Duration(seconds) * time.Second} }

// failure is a message whose input is the text with which its replay fails.
func failure(seconds int, text, again string) wire.Message {
	return wire.Message{Spent: spent(seconds), Failure: &wire.Outcome{Fault: wire.Violated, Text: text, Input: []byte(again)}}
}

func watch(bugs []Bug, messages ...wire.Message) *watcher {
	d := &wire.Description{Annotations: []ijon.Annotation{{Verb: ijon.VerbMax, Name: "term"}, {Verb: ijon.VerbMin, Name: "lag"}}}
	w := newWatcher(&Job{Subject: Subject{Bugs: bugs}, Limit: time.Minute}, d, func(_ *Bug, input []byte) (wire.Outcome, error) {
		return wire.Outcome{Fault: wire.Violated, Text: string(input), Timeline: strings.Fields(string(input))}, nil
	})
	for _, m := range messages {
		w.receive(m)
	}
	return w
}

func TestWatcherTimesConfirmedFinds(t *testing.T) {
	bugs := []Bug{{Name: "A", Failure: "stale"}, {Name: "B", Failure: "lost", Evidence: "sealed"}}
	w := watch(bugs, failure(1, "stale", "other"), failure(2, "lost", "lost"), failure(3, "stale", "stale"), failure(4, "stale", "stale"))
	if w.over || len(w.Notes) != 2 || w.cost("A") != (stat.Cost{Value: 3}) || w.cost("B") != (stat.Cost{Value: 4, Censored: true}) {
		t.Errorf("%+v", w.Record)
	}
	w.receive(failure(5, "lost", "lost sealed"))
	w.receive(wire.Message{Spent: spent(7)})
	if !w.over || !w.Complete || w.CPU != 5 || w.Charged != 7 {
		t.Errorf("after the last bug: %+v", w.Record)
	}
	if late := watch(bugs, failure(61, "stale", "stale")); !late.over || late.cost("A") != (stat.Cost{Value: 60, Censored: true}) {
		t.Errorf("after the limit: %+v", late.Record)
	}
}

func TestWatcherWaitsForTheRightEnd(t *testing.T) {
	recovered := "stuck candidate" + strings.Repeat(" idle", lastLines)
	w := watch([]Bug{{Name: "A", Failure: "stuck", Absent: "candidate"}},
		failure(1, "stuck", "stuck candidate"), failure(2, "stuck", "stuck candidate"), failure(3, "stuck", recovered))
	if len(w.Notes) != 1 || w.cost("A") != (stat.Cost{Value: 3}) {
		t.Errorf("%+v", w.Record)
	}
}

func TestWatcherRecordsMaxima(t *testing.T) {
	best := func(seconds int, id int32, value string) wire.Message {
		return wire.Message{Spent: spent(seconds), Stats: &wire.Stats{Best: []wire.Best{{ID: id, Value: value}}}}
	}
	w := watch(nil, best(1, 0, "2"), best(2, 0, "2"), best(3, 1, "9"), best(4, 0, "5"))
	if want := []Level{{2, 1}, {5, 4}}; len(w.Best) != 1 || !slices.Equal(w.Best["term"], want) {
		t.Errorf("%v, want %v", w.Best, want)
	}
	if w.best("term", 3) != 2 || w.reach("term", 3).Value != 4 || !w.reach("term", 6).Censored {
		t.Errorf("wrong lookups in %v", w.Best)
	}
}

func TestResume(t *testing.T) {
	file := filepath.Join(t.TempDir(), "results")
	for _, r := range []Record{
		{Subject: "s", Seed: 1, Limit: 60, CPU: 60, First: map[string]float64{"A": 50}},
		{Subject: "s", Seed: 2, Limit: 60, CPU: 9, Complete: true},
	} {
		if err := Append(file, r); err != nil {
			t.Fatal(err)
		}
	}
	list, err := Load(file)
	if err != nil {
		t.Fatal(err)
	}
	job := func(seed uint64, limit time.Duration) *Job {
		return &Job{Subject: Subject{Name: "s"}, Seed: seed, Limit: limit * time.Second}
	}
	if !list.Done(job(1, 60)) || list.Done(job(1, 61)) || !list.Done(job(2, 300)) || list.Done(job(3, 1)) {
		t.Error("the wrong campaigns would run again")
	}
	if got := list.For([]Job{*job(1, 30)}).costs("A"); !slices.Equal(got, []stat.Cost{{Value: 30, Censored: true}}) {
		t.Errorf("with a shorter limit: %v", got)
	}
	if err := os.WriteFile(file, []byte(`{"Format":1}`+"\n{"), 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := Load(file); err == nil || !strings.Contains(err.Error(), "results:2:1:") {
		t.Errorf("a torn line: %v", err)
	}
}

// campaigns are two seeds with the same finds, and a limit of 100 s.
func campaigns(subject, arm string, first map[string]float64) Records {
	r := Record{Subject: subject, Arm: arm, CPU: 100, Charged: 100, First: first}
	other := r
	other.Seed++
	return Records{r, other}
}

func TestSpeedup(t *testing.T) {
	base := campaigns("", "", map[string]float64{"both": 40})
	arm := campaigns("", "", map[string]float64{"both": 10, "mine": 25})
	c := []contest{newContest(base, arm, []string{"both", "mine", "neither"})}
	// Half a find in 200 s is one in 400 s; the restricted mean is the limit.
	if got := speedup(c, stat.PerFind).Value; math.Abs(got-8) > 1e-9 {
		t.Errorf("speedup %v, want the geometric mean of 4 and 16", got)
	}
	if got := speedup(c, restricted).Value; math.Abs(got-4) > 1e-9 {
		t.Errorf("restricted speedup %v, want 4", got)
	}
	if mine, theirs := only(c); mine != 1 || theirs != 0 || compared(c) != 2 {
		t.Errorf("%d and %d found by one arm, %d compared", mine, theirs, compared(c))
	}
}

func TestRareBinsAreChosenByOtherSeeds(t *testing.T) {
	base := campaigns("", "", map[string]float64{"x: unlucky": 1, "x: rare": 80, "y: rare": 80})
	base[1].First = map[string]float64{"x: unlucky": 90, "x: rare": 80}
	c := rareContests(base, campaigns("", "", map[string]float64{"x: unlucky": 1}), "x")
	if !slices.Equal(c[0].names, []string{"x: rare", "x: unlucky"}) || !slices.Equal(c[1].names, []string{"x: rare"}) {
		t.Errorf("even seeds are compared by %q, odd ones by %q", c[0].names, c[1].names)
	}
}

func TestReports(t *testing.T) {
	climbed := func(subject, arm, name string, levels ...Level) Records {
		list := campaigns(subject, arm, nil)
		list[0].Best, list[1].Best = map[string][]Level{name: levels}, map[string][]Level{name: levels}
		return list
	}
	first := func(name string, at float64) map[string]float64 { return map[string]float64{name: at} }
	for _, c := range []struct {
		figure, subject string
		records         Records
		want            string
	}{
		{"toy", "lock", climbed("lock", Default, "step", Level{1, 1}, Level{4, 7}), `\| 3 \| - \| - \| 7.0 \(2/2\) \|\n\| 4 .* over 100.0 \(0/2\)`},
		{"depth", "etcd-term", slices.Concat(climbed("etcd-term", Random, "term", Level{5, 1}), climbed("etcd-term", Default, "term", Level{20, 9})), `on \| 20, 20 \| 4.00`},
		{"depth", "etcd-term", climbed("etcd-term", Random, "term", Level{5, 1}), `on \|  \| -`},
		{
			"bugs", "etcd-crowd", slices.Concat(campaigns("etcd-crowd", Random, first("etcd 18055", 60)), campaigns("etcd-crowd", Default, first("etcd 18055", 20))),
			`held-out half \| on \| 1 \| 3.00`,
		},
		{
			"bugs", "etcd-v3.5.1", slices.Concat(campaigns("etcd-v3.5.1", Random, first("etcd 13766", 60)), campaigns("etcd-v3.5.1", Default, first("etcd 13766", 20))),
			`(?s)13766, or another bug .* 20.0 .* by off alone \|\n[-|]+\n\nAll processes`,
		},
		{
			"goals", "etcd-members", slices.Concat(campaigns("etcd-members", Default, first("election: a", 60)), campaigns("etcd-members", "goal-election", first("election: a", 12))),
			`election \| goal-election \| 1 \| 5.00`,
		},
	} {
		if got := Figures[c.figure].Report([]Subject{subject(c.subject)}, c.records); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s lacks %s:\n%s", c.figure, c.want, got)
		}
	}
}
