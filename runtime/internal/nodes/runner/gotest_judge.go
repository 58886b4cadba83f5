//go:build go1.27

package runner

import (
	"bytes"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	neighbor "github.com/ijongo/ijongo/runtime/tool/neighbor/nodes"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// judge checks that a scenario has not passed by luck. It asks for the verdict that ijongo test would give, and makes
// the runs for it in this process.
func (g *goTest) judge(t *testing.T, path string, s *scenario.Scenario) {
	runs := max(neighbor.Runs(s.Fails, s.Seeds, rules.TestMiss), neighbor.LeastRuns)
	play, advice := rules.Player(g.playEach), clockAdvice()
	if s.KnownIsOfSearch() {
		play = g.playAccepting(run.KnownBy(os.Getenv(wire.EnvKnown)))
		advice += fmt.Sprintf("\nthe line known accepts no failure in a regression test (to accept those of the search, set %s=%q)", wire.EnvKnown, s.Build.Known)
	}
	v, err := neighbor.Search{Scenario: s, Runs: runs}.Judge(play)
	failOn(t, err)
	switch v.Account().Verdict() {
	case verdict.Failed:
		how := fmt.Sprintf("fails with seed %d", v.Seed)
		if v.Variant != nil {
			how = fmt.Sprintf("passes as written, but fails %s:\n\n%s", v.Variant.How, v.Variant.Format())
		}
		worker.Fatal(t, fmt.Sprintf("%s\n%s %s%s", v.Outcome.Text, path, how, advice))
	case verdict.Inconclusive: // go test has only one exit code for both
		doubt := v.Inconclusive()
		why := strings.TrimPrefix(doubt.Msg, rules.NoLongerApplies+": ") // the reason alone says what to do
		worker.Fatal(t, fmt.Sprintf("%s:%d:%d: %s", path, max(doubt.Line, 1), max(doubt.Col, 1), why))
	}
	if v.Remark != "" { // a step has lost its effect, but for a harmless reason
		t.Log(v.Remark)
	}
}

// makesCheck reports whether the harness has the check that a scenario expects to fail. The latest run must be its own.
func (g *goTest) makesCheck(t *testing.T, x *translation) bool {
	header, own, err := g.Read(x.input)
	failOn(t, err)
	g.Report(own)
	if slices.ContainsFunc(own.Checks, x.scenario.Expects) || sourceStates(t, x.scenario.Check) {
		return true
	}
	found, err := neighbor.MakesCheck(g.playEach, x.scenario, g.layout, header)
	failOn(t, err)
	return found
}

// sourceStates reports whether the files of the tested package may pass a name to Env.Violated, which no run shows
// while that check holds. The ijongo command knows that from its build.
func sourceStates(t *testing.T, check string) bool {
	if check == "" {
		return false
	}
	names, err := filepath.Glob("*.go")
	failOn(t, err)
	var source []byte
	for _, name := range names {
		text, err := os.ReadFile(name)
		failOn(t, err)
		source = append(source, text...)
	}
	return bytes.Contains(source, []byte(".Violated(")) && bytes.Contains(source, []byte(strconv.Quote(check)))
}

// playEach is a [rules.Player].
func (g *goTest) playEach(inputs iter.Seq[[]byte]) iter.Seq2[wire.Outcome, error] {
	return g.playAccepting(func(*run.Failure) bool { return true })(inputs)
}

// playAccepting returns a player whose runs fail at their end if they have gone past a failure that the function does
// not accept. A nil function accepts none.
func (g *goTest) playAccepting(accepts func(*run.Failure) bool) rules.Player {
	return func(inputs iter.Seq[[]byte]) iter.Seq2[wire.Outcome, error] {
		return func(yield func(wire.Outcome, error) bool) {
			inputs(func(input []byte) bool { return yield(g.outcomeOf(input, accepts)) })
		}
	}
}

// outcomeOf runs an input. A violation or a panic does not fail the test, because a neighbor may show another bug.
func (g *goTest) outcomeOf(input []byte, accepts func(*run.Failure) bool) (o wire.Outcome, err error) {
	_, o.Played, err = g.Read(input)
	if err != nil || o.Played.Refused != nil {
		return o, err
	}
	var result run.Outcome
	defer func() {
		if value := recover(); value != nil {
			o.Ending = wire.Panic
			o.Key = string(wire.Panic)
			o.Text = fmt.Sprintf("panic: %v\n\n%s", value, debug.Stack())
		}
		g.Report(o.Played)
		o.Played.Workloads = result.Workloads
	}()
	err = g.Run(input, &result)
	isUnaccepted := func(f run.Failure) bool { return accepts == nil || !accepts(&f) }
	if i := slices.IndexFunc(result.Passed, isUnaccepted); result.Failure == nil && i >= 0 {
		result.Failure = &result.Passed[i]
	}
	if result.Failure != nil {
		o.Ending = wire.Violated
		o.Check = result.Failure.Check
		o.Key = probe.ViolationKey(o.Check, result.Failure.State)
		o.Text = violationText(result.Failure)
	}
	return o, err
}

func violationText(f *run.Failure) string {
	return fmt.Sprintf("violated: %s: %s", probe.ViolationKey(f.Check, f.State), f.Text)
}
