package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/isolate"
	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/internal/base/testhost"
	"github.com/ijongo/ijongo/internal/base/testslow"
)

func TestMain(m *testing.M) {
	served, err := runner.Serve(context.Background())
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	if !served {
		m.Run()
	}
}

// output runs a command in the root of the repository, and returns its tables without their alignment.
func output(t *testing.T, args ...string) (string, error) {
	t.Helper()
	file, err := os.Create(filepath.Join(t.TempDir(), "stdout"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	stdout := os.Stdout
	os.Stdout = file
	failed := run(t.Context(), args)
	os.Stdout = stdout
	text, err := os.ReadFile(file.Name())
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(string(text)), " "), failed
}

func TestWrongArguments(t *testing.T) {
	t.Chdir("..")
	for args, want := range map[string]string{
		"search":                                       `no command "search"`,
		"search closure more":                          "search takes only flags",
		"search closure -seeds 0":                      "must be positive",
		"search closure -cpu 0":                        "must be positive",
		"search closure -arms mine":                    `-arms: no arm "mine" (there are default, random, `,
		"search closure -arms default@x":               "no seed after the @",
		"search closure -arms simulator":               "no arm can search these subjects",
		"search closure -sets field":                   `-sets: no set "field" (there are closure, untuned)`,
		"search closure -only key":                     "select no subject (the sets have: hashicorp-goals)",
		"search closure -base swarm -dir none":         "none/results.jsonl: no such file",
		"search closure -from LICENSE -save ./LICENSE": "would replace the base",
	} {
		if _, err := output(t, strings.Fields(args)...); err == nil || !strings.Contains(filepath.ToSlash(err.Error()), want) {
			t.Errorf("%s: %v, want %s", args, err, want)
		}
	}
}

func TestNothingIsNotSaved(t *testing.T) {
	file := filepath.Join(t.TempDir(), "baseline.jsonl")
	if err := save(file, nil); err == nil {
		t.Error("no error")
	}
	if _, err := os.Stat(file); err == nil {
		t.Error("the file was written")
	}
}

// With this fault a node votes for a candidate whose log is behind, which any search soon finds. The records
// that are saved then serve as the base of other seeds.
func TestSearchAndCompare_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	t.Chdir("..")
	dir := t.TempDir()
	saved := filepath.Join(dir, "saved.jsonl")
	flags := []string{"search", "raft-harnesses", "-only", "^no-log-check-before-vote, simulator$", "-seeds", "1", "-cpu", "1m", "-dir", dir}
	text, err := output(t, slices.Concat(flags, []string{"-arms", "swarm,swarm@7", "-save", saved})...)
	if errors.Is(err, isolate.ErrUnavailable) {
		testhost.Lacks(t, err)
	}
	if err != nil || !strings.Contains(text, "| simulator | bugs | swarm@7 | 1 of 1 |") || !strings.Contains(text, "| simulator | bugs | swarm@7 | 1 |") {
		t.Fatalf("%v: %s", err, text)
	}
	text, err = output(t, slices.Concat(flags, []string{"-report", "-arms", "swarm", "-base", "swarm@7", "-from", saved})...)
	if err != nil || !strings.Contains(text, "Speedups over swarm@7, stored") || !strings.Contains(text, "| simulator | bugs | swarm | 1 |") {
		t.Errorf("%v: %s", err, text)
	}
}
