package folder

import (
	"fmt"
	"maps"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The files of a failure's directory.
const (
	inputFile    = "input"                       // the flat bytes, minimised
	originalFile = "original"                    // the flat bytes as they were found
	goFile       = "input.go-fuzz"               // the input in the corpus format of go test
	textFile     = "text"                        // what a person reads
	timelineFile = "timeline"                    // what happens when it runs, a line for each event; empty if it is not known
	recordsFile  = "timeline.json"               // of a simulated cluster, or of nodes: the timeline as records
	scenarioFile = "failure" + judge.ScenarioExt // of a simulated cluster, or of nodes
	RecordFile   = "failure.json"                // the rest; written last, a folder without it is incomplete
)

// A Failure is one way in which the target fails, with an input that makes it fail.
// Inputs that fail with the same key are one failure, unless they are a cluster's and have different causes.
type Failure struct {
	Name   string // of its directory: the oracle, and a hash of the key and of any further cause
	Key    string
	Check  string      `json:"Oracle,omitempty"` // that was violated
	State  string      `json:",omitempty"`       // of the harness at the end, if it reports one
	InCopy bool        `json:",omitempty"`       // the oracle is an annotation: in plain go test nothing fails
	Ending wire.Ending `json:"Fault"`
	Hits   int         // runs that failed, alone in a process
	Runs   int         // all of these runs
	Size   int         // events of the input, or bytes if it has no events
	Found  int         // the same before it was minimized
	Events bool
	Near   lab.Rate // of the inputs like this one, how many fail in the same way

	FoundIn repro.RunNumber `json:",omitzero"` // of the latest search that has found it

	Steps        bool     `json:",omitempty"` // the input is the text of a scenario, and Size counts its steps
	Chain        []string `json:",omitempty"` // the states that its scenario waits for, in order
	Edit         string   `json:",omitempty"` // of a scenario of the user's that has made the run, in words
	Unconfirmed  bool     `json:",omitempty"` // it has failed once, and has not run again
	Unfinished   bool     `json:",omitempty"` // minimizing was stopped
	FirstMessage string   `json:",omitempty"` // as it was found, if minimizing has changed its words

	Fixed        time.Time `json:",omitzero"`  // when a later campaign has seen it pass
	Inapplicable bool      `json:",omitempty"` // a later campaign has found that its scenario no longer applies

	CutCode string `json:",omitempty"` // of a kept run that stands for cut ones: the hash of the source that made them

	DefaultFaults bool `json:",omitempty"` // it is of a cluster whose harness names no faults

	Facts *wire.Facts `json:",omitempty"` // the facts of the run that Text is from; nil if they are not known

	// Diagnosis is what experiments say of a cluster's failure; nil if none was made.
	Diagnosis *experiment.Diagnosis `json:",omitempty"`

	Cause   *Cause   `json:",omitempty"` // what a cluster's failure needs; nil if it is not known
	Notes   []string `json:",omitempty"` // sentences on other failures with the same cause
	Foreign string   `json:",omitempty"` // code that it runs and a known scenario never does, if it needs the steps of that

	Damaged  []*Damage `json:",omitempty"` // files of a stored failure that are missing or have changed
	Text     string    `json:"-"`
	Timeline []string  `json:"-"` // of a failing run; may be empty
	Input    []byte    `json:"-"`
	Original []byte    `json:"-"`
	Dir      string    `json:"-"` // its folder
	GoFile   string    `json:"-"` // the input in the format of go test, or ""; in testdata unless it has a scenario
	Known    bool      `json:"-"` // recorded by an earlier campaign
	Setting
	Build *BuildFlags `json:",omitempty"` // nil if they were not recorded: then those of the campaign apply

	// GoTestCount is the -count with which plain go test fails with GoFile; 0 if it has not been seen to fail reliably.
	GoTestCount int `json:"-"`

	// Of a simulated cluster, or of nodes:
	Records      []wire.Record `json:"-"` // what the lines of Timeline stand for
	Scenario     string        `json:"-"` // the text of the input, or of its conversion
	ScenarioFile string        `json:"-"` // where ijongo test finds it, or ""

	// Parsed is the text Scenario, or nil if there is none that can be read. All its users share it, so change only a
	// clone.
	Parsed    *scenario.Scenario `json:"-"`
	malformed error              // why it cannot be read

	Shrunk    bool `json:"-"` // by an earlier campaign, to the end, so this one does not shrink it again
	Committed bool `json:"-"` // testdata has a scenario with its name, which stays as it is

	marksEnd bool // the file of Scenario has the comments of [scenario.FileText], which those of earlier releases lack

	kept *keptReason // why the run is in kept/; nil for a failure, and for a run that an earlier release has kept
}

// Clone returns a copy for another goroutine. Slices are replaced, and never changed.
func (f *Failure) Clone() *Failure {
	c := *f
	return &c
}

// Reword takes the text of a smaller input, if there is one. The facts of another run do not apply to it.
func (f *Failure) Reword(text string) {
	if text != "" && text != f.Text {
		f.Text, f.Facts = text, nil
	}
}

// InputPath returns the file of the input of a saved failure.
func (f *Failure) InputPath() string { return filepath.Join(f.Dir, inputFile) }

// Rate returns how often the failure happens again: "12 of 20".
func (f *Failure) Rate() string { return fmt.Sprintf("%d of %d", f.Hits, f.Runs) }

// Record returns the failure as the judge takes it.
func (f *Failure) Record() judge.Record {
	s := judge.Standing{Rate: lab.Rate{Hits: f.Hits, Runs: f.Runs}, Unconfirmed: f.Unconfirmed}
	if !f.Fixed.IsZero() {
		s.Result = rules.Fixed
	} else if f.Inapplicable {
		s.Result = rules.Inapplicable
	}
	return judge.Record{Input: f.ParsedInput(), Key: f.Key, Standing: s, Parsed: f.Parsed, Malformed: f.malformed}
}

// Flaky reports whether some run of the input did not fail.
func (f *Failure) Flaky() bool { return f.Hits != f.Runs }

// Shrinks reports whether it makes sense to look for a smaller input. It does not for
// a hang, because each run takes as long as the timeout.
func (f *Failure) Shrinks() bool { return f.Hits > 0 && f.Ending != wire.Hang }

// Unit returns what Size counts.
func (f *Failure) Unit() string {
	switch {
	case f.Steps:
		return "steps"
	case f.Events:
		return "events"
	}
	return "bytes"
}

// SetInput replaces the input, and all that is derived from it alone.
func (f *Failure) SetInput(in repro.Input, d *wire.Description) {
	f.Input = in.Data
	f.Size = repro.Harness{Description: d}.Size(in)
	f.Events = d.Record > 0
	f.Steps = in.Scenario != nil
	f.Parsed, f.Scenario, f.Chain = in.Scenario, "", nil
	if !f.Steps {
		return
	}
	f.Scenario, f.marksEnd = string(in.Scenario.Format()), true
	for _, step := range in.Scenario.Steps {
		if step.When != nil && !step.When.Window() {
			f.Chain = append(f.Chain, step.When.String())
		}
	}
}

// ParsedInput returns the input with its scenario, if it is the text of one.
func (f *Failure) ParsedInput() repro.Input {
	if !f.Steps {
		return repro.Input{Data: f.Input}
	}
	return repro.Input{Data: f.Input, Scenario: f.Parsed}
}

// Length returns the size and its unit: 8 events, or 1 byte.
func (f *Failure) Length() string { return plural.Of(f.Size, strings.TrimSuffix(f.Unit(), "s")) }

// Size returns the size of an input and its unit.
func Size(input repro.Input, d *wire.Description) (n int, unit string) {
	var f Failure
	f.SetInput(input, d)
	return f.Size, f.Unit()
}

// EditScenario replaces the input by a changed copy of the scenario, if there is one.
func (f *Failure) EditScenario(d *wire.Description, change func(*scenario.Scenario)) {
	if f.Parsed != nil {
		s := f.Parsed.Clone()
		change(s)
		f.SetInput(repro.InputOf(s), d)
	}
}

// ScenarioText returns the content of the file with the failure's scenario.
func (f *Failure) ScenarioText() []byte {
	if f.marksEnd {
		return scenario.FileText([]byte(f.Scenario))
	}
	return []byte(f.Scenario)
}

// ScenarioPath returns the file of the failure's scenario, or "" if it has none.
func (f *Failure) ScenarioPath() string {
	if f.ScenarioFile != "" || f.Scenario == "" {
		return f.ScenarioFile
	}
	return filepath.Join(f.Dir, scenarioFile)
}

// A Cause is what the scenario of a cluster's failure needs.
type Cause struct {
	Text     string   // the faults, operations and settings, in words
	Moves    []string `json:",omitempty"` // in order, each with its state if it needs one
	Settings []string `json:",omitempty"` // NAME=VALUE
	Traits   []string `json:",omitempty"` // what its failing runs share and passing ones lack, if failures were told apart
}

// Outcome returns how the run of a failure has failed.
func (f *Failure) Outcome() wire.Outcome {
	return wire.Outcome{Ending: f.Ending, Key: f.Key, Text: f.Text, Facts: f.Facts}
}

// Tries returns how often to run the input in order to see it fail. The runs of a cluster are costly,
// so its failure may be missed once in twenty times.
func (f *Failure) Tries() int {
	if f.Steps {
		return rules.Enough(float64(f.Hits)/float64(f.Runs), 0.05)
	}
	return lab.Rate{Hits: f.Hits, Runs: f.Runs}.Tries()
}

// Counting is Same for those failures whose text counts. What is sought may be one of several
// that are alike.
func (f *Failure) Counting(counts func(text string) bool) func(wire.Outcome) bool {
	same := f.Same()
	return func(o wire.Outcome) bool { return same(o) && counts(o.Text) }
}

// Reworded reports whether two texts of one key differ in more than their data.
func Reworded(key, before, after string) bool {
	return !maps.Equal(symptom.WordsOf(key, before), symptom.WordsOf(key, after))
}

// Same returns a function that reports whether a run has this failure: its key and, if it
// violates an oracle, a message like its own. The keys of other faults contain their message.
// In a stall of nodes, the same kinds of message also have to repeat.
func (f *Failure) Same() func(wire.Outcome) bool {
	key, want := f.Key, symptom.WordsOf(f.Key, f.Text)
	facts := f.Facts
	return func(o wire.Outcome) bool {
		return o.FailsWith(key) && facts.StallsLike(o.Facts) && (o.Ending != wire.Violated || want.Like(symptom.WordsOf(key, o.Text)))
	}
}
