package main

import (
	"bytes"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// TestEditsCompile makes all edits at once, and then the fix.
func TestEditsCompile(t *testing.T) {
	module := t.TempDir()
	t.Chdir("..")
	if err := writeModule(module, verdictSource); err != nil {
		t.Fatal(err)
	}
	all, err := harmlessEdits()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range append(all, sourceEdit{"fix", fixBugs}) {
		if err := e.apply(module); err != nil {
			t.Fatalf("%s: %v", e.name, err)
		}
	}
	if _, err := command(t.Context(), module, "go", "build", "./server"); err != nil {
		t.Fatal(err)
	}
}

// TestEdits_Slow makes a few draws. The command makes a hundred.
func TestEdits_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	dir, ijongo := prepareCommand(t)
	var out bytes.Buffer
	trial := &editTrial{dir: dir, ijongo: ijongo, kept: t.TempDir(), shrink: time.Hour, w: &out} // shrinking has a limit of runs too
	if err := trial.run(t.Context(), 1, 1); err != nil {
		t.Fatalf("%v\n%s", err, &out)
	}
}

// TestHalfFixes_Slow makes one draw of each half fix.
func TestHalfFixes_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	dir, ijongo := prepareCommand(t)
	var out bytes.Buffer
	trial := &editTrial{dir: dir, ijongo: ijongo, kept: t.TempDir(), shrink: time.Hour, w: &out}
	if err := trial.runNodes(t.Context(), 1, len(halfFixes)); err != nil {
		t.Fatalf("%v\n%s", err, &out)
	}
}
