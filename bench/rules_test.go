package main

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/mutant"
	"github.com/ijongo/ijongo/internal/base/testslow"
)

func ourRules(t *testing.T) []mutant.Mutant {
	t.Helper()
	mutants, err := mutant.ReadFile("mutants.rules")
	if err != nil {
		t.Fatal(err)
	}
	return mutants
}

// TestRulesApply applies every rule to a copy of etcd/raft.
func TestRulesApply(t *testing.T) {
	mutants := ourRules(t)
	if len(mutants) != 31 {
		t.Errorf("%d mutants, want 31", len(mutants))
	}
	raft := t.TempDir()
	if err := mutant.CopyModule(t.Context(), mutant.Module+"@"+mutant.Version, raft); err != nil {
		t.Fatal(err)
	}
	for _, m := range mutants {
		dir := t.TempDir()
		if err := os.CopyFS(dir, os.DirFS(raft)); err != nil {
			t.Fatal(err)
		}
		if err := m.Apply(dir); err != nil {
			t.Error(err)
		}
	}
}

// TestEveryRuleHasAWitness in raftsim, whose own test checks
// that the witnesses pass on unmodified raft.
func TestEveryRuleHasAWitness(t *testing.T) {
	const dir = "raftsim/testdata/witness"
	names := map[string]bool{}
	for _, m := range ourRules(t) {
		names[m.Name] = true
		if _, err := os.Stat(filepath.Join(dir, m.Name)); err != nil {
			t.Errorf("%v: %v", m.Pos, err)
		}
	}
	files, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if !names[f.Name()] {
			t.Errorf("witness %s has no rule", f.Name())
		}
	}
}

var witnesses = flag.String("witnesses", "^(H33-stableto-ignores-term|vote-forgotten-at-restart)$", "try the witnesses that match `REGEXP`")

// TestWitnessesKill_Slow puts bugs into copies of etcd/raft, and plays the input that should detect each.
func TestWitnessesKill_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	t.Setenv("GOWORK", "off") // the copies are in no workspace
	wanted := regexp.MustCompile(*witnesses)
	for _, m := range ourRules(t) {
		if !wanted.MatchString(m.Name) {
			continue
		}
		example, err := m.Copy(t.Context(), "..", mutant.Simulator, t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		out, err := command(t.Context(), example, "go", "test", "-run=^TestWitness$/^"+regexp.QuoteMeta(m.Name)+"$", ".")
		if !bytes.Contains(out, []byte("killed by the oracle ")) {
			t.Errorf("%s is not detected: %v", m.Name, err)
		}
	}
}
