package main

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/internal/cover"
)

var moreDraws = flag.Int("draws", 0, "let the script green draw `N` searches, in place of its own number")

// A plantedBug is one that the harness of the script green has if $BUGS names it. The annotation of
// that name counts the runs in which it strikes, so the test does not rely on what the search says of them.
type plantedBug struct{ name, message string }

var plantedBugs = []plantedBug{
	{"gauge", "always gaugeIsPositive"},
	{"pidFile", "no machine ends by itself: a stale pid file"},
	{"restart", "nothing is lost: a value"}, // restart.scenario is of this one
	{"compaction", "nothing is lost: a value"},
	{"outage", "the lease is kept: it has expired"},
}

// A drawnSearch is a harness, and what a person has said about its bugs.
type drawnSearch struct {
	bugs     []string
	outage   string   // Cluster.LongestOutage
	known    []string // regular expressions
	sought   string
	scenario string // the value of -known that has restart.scenario, or ""
	flags    []string
}

func drawSearch(r *rand.Rand) (d drawnSearch) {
	pick := func(values ...string) string { return values[r.IntN(len(values))] }
	patterns := []string{"gaugeIsPositive", "pid file", "lost: a value", "lease is kept"}
	for _, i := range r.Perm(len(plantedBugs))[:1+r.IntN(3)] {
		d.bugs = append(d.bugs, plantedBugs[i].name)
	}
	for _, i := range r.Perm(len(patterns))[:r.IntN(3)] {
		d.known = append(d.known, patterns[i])
	}
	if r.IntN(6) == 0 {
		d.sought = pick(patterns...)
	}
	d.scenario = pick("", "", "restart.scenario", "testdata/scenarios")
	if d.scenario != "" && !slices.Contains(d.bugs, "restart") {
		d.bugs = append(d.bugs, "restart")
	}
	d.outage = pick("0s", "0s", "1m", "-1s")
	d.flags = strings.Fields(pick("", "-keep-going") + " -shrink " + pick("off", "off", "1ns", "2m"))
	return d
}

func (d drawnSearch) args(seed int) []string {
	args := slices.Concat(strings.Fields("fuzz -workers 1 -execs 40 -timeout 10m -seed "+strconv.Itoa(seed)), d.flags)
	for _, value := range append(slices.Clone(d.known), d.scenario) {
		args = append(args, "-known", value)
	}
	return append(args, "-seek", d.sought, ".")
}

// accepts reports whether a person has said that a bug is not to fail the search.
func (d drawnSearch) accepts(b plantedBug) bool {
	matches := func(pattern string) bool { return regexp.MustCompile(pattern).MatchString(b.message) }
	return slices.ContainsFunc(d.known, matches) || !matches(d.sought) || d.scenario != "" && b.name == "restart"
}

// drawSearches checks the rule for the exit code on so many drawn searches, each of which runs twice:
// drawsearches SEED N
func drawSearches(ts *testscript.TestScript, neg bool, args []string) {
	var seed uint64
	var n int
	if _, err := fmt.Sscan(strings.Join(args, " "), &seed, &n); neg || err != nil {
		ts.Fatalf("usage: drawsearches SEED N")
	}
	r, codes := rand.New(rand.NewPCG(seed, 0)), map[int]int{}
	for range max(n, *moreDraws) {
		d := drawSearch(r)
		ts.Check(ts.Exec("sh", "reset.sh"))
		ts.Setenv("BUGS", strings.Join(d.bugs, ","))
		ts.Setenv("OUTAGE", d.outage)
		first := d.check(ts, r.IntN(1000), false)
		if r.IntN(2) == 0 { // nobody has committed what it has found
			ts.Check(os.RemoveAll(ts.MkAbs("testdata/fuzz")))
		}
		codes[first]++
		codes[d.check(ts, r.IntN(1000), first == 1)]++
	}
	ts.Logf("searches by exit code: %v", codes)
	if codes[0] == 0 || codes[1] == 0 {
		ts.Fatalf("the draws have not led to both a pass and a failure")
	}
}

const drawnCampaign = ".ijongo/FuzzPlanted"

// check makes one search, checks its exit code, and returns that.
func (d drawnSearch) check(ts *testscript.TestScript, seed int, failedBefore bool) int {
	before, args := strikes(ts), d.args(seed)
	ts.Logf("BUGS=%s OUTAGE=%s ijongo %q", strings.Join(d.bugs, ","), d.outage, args)
	code := exitCodeOf(ts, "ijongo", args...)
	// A crash can end the server within one bug, before that fails. If the known bug then fails the run, the
	// run has other code than the known scenario, and the search has to report it.
	otherCode := strings.Contains(ts.ReadFile("stdout"), "it needs the faults of a known scenario, but the known scenario never does this")
	after := strikes(ts)
	otherCode = otherCode && (after["pidFile"] > 0 || after["compaction"] > 0 || after["outage"] > 0)
	var unaccepted []string
	for _, b := range plantedBugs {
		if after[b.name] > before[b.name] && !d.accepts(b) {
			unaccepted = append(unaccepted, b.name)
		}
	}
	switch status := exitCodeOf(ts, "ijongo", "status", drawnCampaign); {
	case code == 0 && len(unaccepted) > 0:
		ts.Fatalf("exit code 0, although runs have failed by the bugs %q, which nobody has accepted", unaccepted)
	case code != 1 && failedBefore:
		ts.Fatalf("exit code %d, although nothing has changed since the search that failed", code)
	case code == 1 && len(unaccepted) == 0 && !failedBefore && !otherCode:
		ts.Fatalf("exit code 1, although only accepted bugs have struck")
	case status != code:
		ts.Fatalf("status exits with %d, and the search with %d", status, code)
	}
	all, err := folder.ReadStatus(ts.MkAbs(drawnCampaign))
	ts.Check(err)
	p := all[0].Progress
	if struck := fmt.Sprint(before) != fmt.Sprint(after); struck && p.Failures+len(p.Aside) == 0 && !slices.Contains(d.known, "lease is kept") {
		ts.Fatalf("a bug has struck, and no run is counted as failing") // that pattern turns its check off
	}
	for _, a := range p.Aside {
		if text := ts.ReadFile(filepath.Join(drawnCampaign, a.File)); !strings.Contains(text, "expect "+strconv.Quote(a.Key)) {
			ts.Fatalf("the run that is kept of %+v is\n%s", a, text)
		}
	}
	return code
}

// strikes returns how often each bug has struck in the campaign so far.
func strikes(ts *testscript.TestScript) map[string]uint64 {
	hits := map[string]uint64{}
	text, err := os.ReadFile(cover.ProfileIn(ts.MkAbs(drawnCampaign)))
	if errors.Is(err, os.ErrNotExist) {
		return hits
	}
	ts.Check(err)
	p, err := cover.Parse("coverage.json", text)
	ts.Check(err)
	for _, item := range p.Items {
		if n := item.Bins[0].Hits; item.Kind == "cover" && n > 0 {
			hits[item.Name] = n
		}
	}
	return hits
}

// exitCodeOf runs a program, and returns its exit code.
func exitCodeOf(ts *testscript.TestScript, program string, args ...string) int {
	err := ts.Exec(program, args...)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return exit.ExitCode()
	}
	ts.Check(err)
	return 0
}
