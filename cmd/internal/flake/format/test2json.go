package format

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// An event is a line of go test -json; see go doc cmd/test2json.
type event struct {
	Time    time.Time
	Action  string
	Package string
	Test    string   `json:",omitempty"`
	Elapsed *float64 `json:",omitempty"`
	Output  string   `json:",omitempty"`
}

// An events writes the events of one package.
type events struct {
	out   *json.Encoder
	pkg   string
	again func(*flake.Flake) string
	err   error
}

// Test2JSON writes the verdicts as go test -json would, one for each test and subtest over all
// seeds. A finding is the output of its test. A note fails nothing; a test that never ran does.
func Test2JSON(w io.Writer, trials []*flake.Trial, again func(*flake.Flake) string) error {
	e := events{out: json.NewEncoder(w), again: again}
	for _, pkg := range byPackage(trials) {
		e.pkg = pkg[0].Binary.Package
		e.writePackage(pkg)
	}
	return e.err
}

func (e *events) write(v event) {
	v.Time, v.Package = time.Now(), e.pkg
	if e.err == nil {
		e.err = e.out.Encode(v)
	}
}

// print writes output events. Their readers print the text as it is.
func (e *events) print(test, text string) {
	for line := range strings.Lines(quote.Workflow(quote.Terminal(text))) {
		e.write(event{Action: "output", Test: test, Output: line})
	}
}

func (e *events) writePackage(trials []*flake.Trial) {
	e.write(event{Action: "start"})
	outcome, elapsed := flake.Pass, 0.0
	for _, t := range trials {
		if e.writeTest(t, t.Name, outcomes(t)) == flake.Fail {
			outcome = flake.Fail
		}
		elapsed += t.Wall.Seconds()
	}
	e.endPackage(outcome, elapsed)
}

func (e *events) endPackage(outcome flake.Outcome, elapsed float64) {
	summary := "ok  "
	if outcome == flake.Fail {
		summary = "FAIL"
	}
	e.print("", fmt.Sprintf("%s\n%s\t%s\t%.3fs\n", strings.ToUpper(string(outcome)), summary, e.pkg, elapsed))
	e.write(event{Action: string(outcome), Elapsed: &elapsed})
}

func (e *events) begin(test string) {
	e.write(event{Action: "run", Test: test})
	e.print(test, "=== RUN   "+test+"\n")
}

func (e *events) end(test string, outcome flake.Outcome, elapsed float64) {
	e.print(test, fmt.Sprintf("--- %s: %s (%.2fs)\n", strings.ToUpper(string(outcome)), test, elapsed))
	e.write(event{Action: string(outcome), Test: test, Elapsed: &elapsed})
}

// outcomes returns the test and its subtests, each with its outcome over all seeds.
func outcomes(t *flake.Trial) []flake.Result {
	list := []flake.Result{{Test: t.Name, Outcome: flake.Pass}}
	set := func(name string, o flake.Outcome) {
		if i := slices.IndexFunc(list, func(r flake.Result) bool { return r.Test == name }); i < 0 {
			list = append(list, flake.Result{Test: name, Outcome: o})
		} else if list[i].Outcome != flake.Fail {
			list[i].Outcome = o
		}
	}
	for _, r := range t.Results() {
		if r.Outcome == flake.Fail {
			r.Outcome = flake.Pass // the findings decide
		}
		if strings.HasPrefix(r.Test+"/", t.Name+"/") {
			set(r.Test, r.Outcome)
		}
	}
	for _, f := range t.Flakes {
		if f.Note == "" {
			set(f.Name(), flake.Fail)
		} else {
			set(f.Name(), flake.Pass)
		}
	}
	if t.Untested {
		set(t.Name, flake.Fail)
	}
	return list
}

// writeTest writes the first of list, which is name, and its subtests. It returns the outcome.
func (e *events) writeTest(t *flake.Trial, name string, list []flake.Result) flake.Outcome {
	e.begin(name)
	outcome := list[0].Outcome
	for rest := list[1:]; len(rest) > 0; {
		sub := rest[0].Test
		var below, others []flake.Result
		for _, r := range rest {
			if strings.HasPrefix(r.Test+"/", sub+"/") {
				below = append(below, r)
			} else {
				others = append(others, r)
			}
		}
		if rest = others; e.writeTest(t, sub, below) == flake.Fail {
			outcome = flake.Fail
		}
	}
	for _, f := range t.Flakes {
		if f.Name() == name { // editors link the place at the beginning of the first line
			e.print(name, fmt.Sprintf("    %s\n        %s in %d of %s\n", f.Failure, label(f), f.Failed, plural.Of(f.Runs, "run")))
			e.print(name, "        "+strings.Join(explanation(f, e.again), "\n        ")+"\n")
		}
	}
	elapsed := 0.0
	if name == t.Name {
		elapsed = t.Wall.Seconds()
	}
	if t.Untested {
		e.print(name, "    "+neverRan+"\n")
	}
	e.end(name, outcome, elapsed)
	return outcome
}

const neverRan = "never ran: the time was up"
