package format

import (
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Replay is the verdict on a stored failure that has run as a regression test.
type Replay struct {
	Package string
	Test    string // the fuzz function, a slash, and the name of the file without its extension
	File    string
	Code    int    // of ijongo replay: 0 if it passes, 1 if it fails, 2 without a verdict
	Output  string // of ijongo replay
	Wall    time.Duration
}

// Replays are written beside the tests that have run with them.
type Replays []Replay

func (list Replays) byPackage() [][]Replay {
	return ordered.Groups(list, func(r Replay) string { return r.Package })
}

// Test2JSON writes each replay as a subtest of its fuzz function, as go test -json would.
func (list Replays) Test2JSON(w io.Writer) error {
	e := events{out: json.NewEncoder(w)}
	for _, pkg := range list.byPackage() {
		e.pkg = pkg[0].Package
		e.write(event{Action: "start"})
		for _, subtests := range ordered.Groups(pkg, Replay.function) {
			name := subtests[0].function()
			e.begin(name)
			for _, r := range subtests {
				e.begin(r.Test)
				e.print(r.Test, r.Output)
				outcome, elapsed := sum(r)
				e.end(r.Test, outcome, elapsed)
			}
			outcome, elapsed := sum(subtests...)
			e.end(name, outcome, elapsed)
		}
		e.endPackage(sum(pkg...))
	}
	return e.err
}

func (r Replay) function() string {
	name, _, _ := strings.Cut(r.Test, "/")
	return name
}

// sum returns the outcome of some replays together, and their time in seconds.
func sum(list ...Replay) (outcome flake.Outcome, elapsed float64) {
	outcome = flake.Pass
	for _, r := range list {
		if elapsed += r.Wall.Seconds(); r.Code != 0 {
			outcome = flake.Fail
		}
	}
	return outcome, elapsed
}

// GitHub writes an error for each replay that does not pass, as [GitHub] does for flakes.
func (list Replays) GitHub(w io.Writer, root string) error {
	for _, r := range list {
		if r.Code == 0 {
			continue
		}
		place := ""
		if rel, err := filepath.Rel(root, r.File); err == nil && filepath.IsLocal(rel) {
			place = "file=" + escapeProperty.Replace(filepath.ToSlash(rel)) + ","
		}
		text := fmt.Sprintf("::error %stitle=%s::%s\n", place, escapeProperty.Replace("FAIL "+r.Test), escapeData.Replace(strings.TrimSpace(r.Output)))
		if _, err := io.WriteString(w, quote.Terminal(text)); err != nil {
			return err
		}
	}
	return nil
}

// JUnit writes a suite for each package, and a case for each test and each replay. The text of a failure says why
// the test fails and how to run it again.
func (list Replays) JUnit(w io.Writer, trials []*flake.Trial, again func(*flake.Flake) string) error {
	var all suites
	for _, pkg := range byPackage(trials) {
		all.Suites = append(all.Suites, suiteOf(pkg, again))
	}
	for _, r := range list {
		i := slices.IndexFunc(all.Suites, func(s suite) bool { return s.Name == r.Package })
		if i < 0 {
			i, all.Suites = len(all.Suites), append(all.Suites, suite{Name: r.Package})
		}
		all.Suites[i].addReplay(r)
	}
	return all.write(w)
}

func (s *suite) addReplay(r Replay) {
	c := testcase{Class: r.Package, Name: r.Test, Time: seconds(r.Wall)}
	switch r.Code {
	case 0:
	case 1:
		c.Failures = []failure{{"REPLAY", "the stored failure fails again", r.Output}}
		s.Failures++
	default:
		c.Error = &failure{"REPLAY", "the stored failure has no verdict", r.Output}
		s.Errors++
	}
	s.Tests++
	s.wall += r.Wall
	s.Cases, s.Time = append(s.Cases, c), seconds(s.wall)
}

func byPackage(trials []*flake.Trial) [][]*flake.Trial {
	return ordered.Groups(trials, func(t *flake.Trial) string { return t.Binary.Package })
}
