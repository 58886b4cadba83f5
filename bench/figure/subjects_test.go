package figure

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const root = "../.."

// servers has the bugs of an operator by themselves, since only its evidence tells fullFile from them.
var servers = slices.Concat(Subjects, []runner.Subject{{Name: "raft-operator", Bugs: operatorBugs}, {Name: "raft-wal", Bugs: []runner.Bug{fullFile}}})

func subject(name string) runner.Subject {
	return servers[slices.IndexFunc(servers, func(s runner.Subject) bool { return s.Name == name })]
}

func TestSubjects(t *testing.T) {
	t.Chdir(root)
	names := map[string]bool{}
	for _, s := range servers {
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
}

// TestClassifiers gives each bug's recorded failure to all bugs of its subject.
func TestClassifiers(t *testing.T) {
	for _, c := range []struct{ story, subject, bug string }{
		{"raft-two-authors", "raft-operator", "hashicorp/raft 695"},
		{"raft-endless-transfer", "raft-operator", "hashicorp/raft 696"},
		{"raft-endless-snapshot", "raft-operator", ""},
		{"raft-wal-full-file", "raft-wal", "raft-wal, full file"},
	} {
		story, err := os.ReadFile(filepath.Join(root, "docs/found", c.story, "story.txt"))
		if err != nil {
			t.Fatal(err)
		}
		text, _, _ := strings.Cut(string(story), "\n\n")
		for _, b := range subject(c.subject).Bugs {
			if got := b.Matches(&wire.Outcome{Ending: wire.Violated, Text: text}); got != (b.Name == c.bug) {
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
			if got := b.Matches(&wire.Outcome{Ending: wire.Violated, Text: s.Expect}); got != (b.Name == bug) {
				t.Errorf("%s is %s: %v", file, b.Name, got)
			}
		}
	}
}
