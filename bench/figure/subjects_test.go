package figure

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/internal/failure/judge"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const root = "../.."

func subject(name string) runner.Subject {
	return Subjects[slices.IndexFunc(Subjects, func(s runner.Subject) bool { return s.Name == name })]
}

func TestSubjects(t *testing.T) {
	t.Chdir(root)
	hard, names := map[string]int{}, map[string]bool{}
	for _, s := range Subjects {
		hard[s.Set] += len(s.Bugs)
		if names[s.Name] {
			t.Errorf("two subjects are called %s", s.Name)
		}
		names[s.Name] = true
		for _, b := range s.Bugs {
			checkBug(t, &b)
		}
		for _, file := range s.Build.Sidecars {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if _, errs := annot.ParseSidecar(file, text); len(errs) > 0 {
				t.Errorf("%s: %v", s.Name, errs)
			}
		}
	}
	if hard[Tuning] < 4 || hard[HeldOut] < 4 {
		t.Errorf("bugs by set: %v, want four in each half", hard)
	}
}

// checkBug reads the patterns and the files of a bug.
func checkBug(t *testing.T, b *runner.Bug) {
	for _, pattern := range []string{b.Failure, b.Evidence, b.Absent} {
		if _, err := regexp.Compile(pattern); err != nil {
			t.Errorf("%s: %v", b.Name, err)
		}
	}
	if b.Stages == "" {
		return
	}
	if _, err := runner.ReadStages(b.Stages); err != nil {
		t.Errorf("%s: %v", b.Name, err)
	}
	if _, err := judge.ReadScenario(b.Scenario); err != nil {
		t.Errorf("%s: %v", b.Name, err)
	}
}

func TestKnownBugs(t *testing.T) {
	subjects, err := readKnown(filepath.Join(root, knownFile))
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(subjects, func(s runner.Subject) bool { return strings.HasPrefix(s.Name, "etcd 15220") })
	bug, fixed := subjects[i], subjects[i+1]
	const server = "go.etcd.io/etcd/server/v3@"
	if bug.Build.With[0] != server+"v3.5.7" || bug.Changed != server+"v3.5.8" || !slices.Equal(bug.Settings, []string{"load=light"}) || bug.Env != nil {
		t.Errorf("with the bug: %+v", bug)
	}
	if fixed.Set != Fixed || fixed.Build.With[0] != bug.Changed || fixed.Changed != bug.Build.With[0] || fixed.Build.Name == bug.Build.Name {
		t.Errorf("without it: %+v", fixed)
	}
}

func TestSmall(t *testing.T) {
	dir := t.TempDir()
	for _, server := range []string{"one", "apart/two"} {
		if err := os.CopyFS(filepath.Join(dir, server), os.DirFS("../runner/testdata/ledger")); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Mkdir(filepath.Join(dir, "kit"), 0o777); err != nil {
		t.Fatal(err)
	}
	subjects, err := Small(dir)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, s := range subjects {
		got = append(got, fmt.Sprint(s.Name, "; ", s.Set, " ", s.Hidden, s.Settings, s.Bugs[0].Failure))
	}
	want := []string{
		"one; tuning false []no deposit is lost", "apart/two; apart true []no deposit is lost",
		"one, fixed; fixed false [variant=fixed]no deposit is lost", "apart/two, fixed; fixed true [variant=fixed]no deposit is lost",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if err := os.WriteFile(subjects[0].Bugs[0].Scenario, []byte("ijongo scenario 1\nat 1s: wait\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := Small(dir); err == nil || !strings.Contains(err.Error(), "bug.scenario:1:1: the scenario does not say how the bug fails") {
		t.Errorf("a scenario without expect: %v", err)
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
