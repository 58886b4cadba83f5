package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/bench/trial"
)

func TestSettings(t *testing.T) {
	s, err := parseSettings(nil, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	if s.seeds != 10 || s.base != "swarm" || len(s.arms) != len(strings.Split(defaultArms, ",")) || !s.measure(measureDepth) {
		t.Errorf("%+v", s)
	}
	if s, err = parseSettings([]string{"-arms", "ours", "-measure", "bins", "-only", "^U"}, io.Discard); err != nil {
		t.Fatal(err)
	}
	if len(s.arms) != 1 || s.measure(measureBugs, measureDepth) || s.only.MatchString("H01") {
		t.Errorf("%+v", s)
	}
	for args, want := range map[string]string{
		"-arms swarm,mine":          "-arms swarm,mine: no arm \"mine\" (there are swarm, swarm-1600, ",
		"-arms swarm,swarm":         "-arms swarm,swarm: arm swarm twice",
		"-arms ours,edges":          "-base swarm is not in -arms ours,edges (add it, or name another)",
		"-arms ours,go -base ours":  "-arms: go needs swarm",
		"-only (":                   "-only (: ",
		"-measure bugs,speed":       "-measure: no measure \"speed\" (there are bugs, bins, depth)",
		"-seeds 0":                  "-seeds 0 (at least 1)",
		"-j 0":                      "-j 0 (at least 1)",
		"-o none/table.md":          "-o none/table.md: there is no such directory",
		"-events 0":                 "-events and -states are at least 1",
		"-seeds 1 swarm":            "swarm: unexpected argument",
		"-mutants none.rules -only": "flag needs an argument",
	} {
		if _, err := parseSettings(strings.Fields(args), io.Discard); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", args, err, want)
		}
	}
	var printed bytes.Buffer
	if _, err := parseSettings([]string{"-h"}, &printed); !errors.Is(err, flag.ErrHelp) || !strings.Contains(printed.String(), "after -events\nevents") {
		t.Errorf("%v\n%s", err, printed.String())
	}
}

// rules have one fault, which random search finds at once: every node votes for
// every candidate.
const rules = "mutant vote-twice\nfile raft.go\n" +
	"find \"canVote := r.Vote == m.GetFrom() ||\"\nreplace \"canVote := true ||\"\n"

// TestCompareSearches runs two arms for one seed, and AFL++ if it is installed. Then
// it reads the campaigns from what was printed, and runs none again.
func TestCompareSearches(t *testing.T) {
	if testing.Short() {
		t.Skip("builds a target")
	}
	t.Chdir("..")
	dir := t.TempDir()
	file := func(name string) string { return filepath.Join(dir, name) }
	if err := os.WriteFile(file("rules"), []byte(rules), 0o666); err != nil {
		t.Fatal(err)
	}
	arms := "swarm,ours"
	if newestTool() != nil {
		arms += ",afl-edges"
	}
	n := strings.Count(arms, ",") + 1
	args := []string{"-mutants", file("rules"), "-only", "^vote-twice$", "-measure", "bugs", "-seeds", "1", "-events", "100000", "-arms", arms}
	var out, printed bytes.Buffer
	if err := compareSearches(t.Context(), append(args, "-json"), &out, &printed); err != nil {
		t.Fatalf("%v\n%s", err, printed.String())
	}
	var campaigns, summaries int
	for dec := json.NewDecoder(bytes.NewReader(out.Bytes())); dec.More(); {
		var l line
		if err := dec.Decode(&l); err != nil {
			t.Fatal(err)
		}
		switch l.Type {
		case "origin":
			continue
		case "summary":
			summaries++
			continue
		}
		campaigns++
		if c := l.Campaign; !c.Found || c.Subject != "vote-twice" || c.Key == "" || c.Seed != 1001 || c.Events <= 0 || c.Events > 100_000 || c.CPU <= 0 {
			t.Errorf("%+v", c)
		}
	}
	if campaigns != n || summaries != 2*n {
		t.Errorf("%d campaigns and %d summaries, want %d and twice as many, for all and for the easy:\n%s", campaigns, summaries, n, out.String())
	}
	if err := os.WriteFile(file("campaigns"), append(out.Bytes(), `{"Type":"campaign","Campaign":{"Mea`...), 0o666); err != nil { // killed
		t.Fatal(err)
	}
	out.Reset()
	if err := compareSearches(t.Context(), append(args, "-from", file("campaigns"), "-o", file("table.md")), &out, &printed); err != nil {
		t.Fatal(err)
	}
	last := out.String()[strings.LastIndex(strings.TrimSpace(out.String()), "\n")+1:]
	if !regexp.MustCompile(`^ours: found 1 of 1, [0-9.]+ without interval of swarm in events, .* in CPU\n$`).MatchString(last) {
		t.Errorf("last line: %s", last)
	}
	table, err := os.ReadFile(file("table.md"))
	if err != nil || !strings.Contains(string(table), "| vote-twice | easy | 1/1, ") {
		t.Errorf("%v\n%s", err, table)
	}
}

// TestCampaignsOfAnotherRun: campaigns of another commit or machine are refused;
// those with another budget are run again.
func TestCampaignsOfAnotherRun(t *testing.T) {
	s, err := parseSettings([]string{"-events", "100000"}, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	e := &experiment{settings: s, stdout: io.Discard, stderr: io.Discard, origin: origin{Commit: "b", Date: "2026-02-02"}}
	if err := e.take(line{Type: "origin", Origin: &origin{Commit: "a", Date: "2026-01-01"}}); err == nil || !strings.Contains(err.Error(), "of , , commit a, and this is , , commit b") {
		t.Errorf("%v", err)
	}
	if err := e.take(line{Type: "origin", Origin: &origin{Commit: "b", Date: "2026-01-01"}}); err != nil || e.origin.Date != "2026-01-01" {
		t.Errorf("%v, %+v", err, e.origin)
	}
	for _, budget := range []float64{80_000, 100_000, 100_000} {
		c := trial.Campaign{Measure: trial.Bugs, Subject: "a fault", Arm: "ours", Seed: 1001, Budget: budget}
		if err := e.take(line{Type: "campaign", Campaign: &c}); err != nil {
			t.Fatal(err)
		}
	}
	if len(e.campaigns) != 1 || e.campaigns[0].Budget != 100_000 {
		t.Errorf("%+v", e.campaigns)
	}
}
