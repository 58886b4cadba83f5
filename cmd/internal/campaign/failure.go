package campaign

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The files of a failure's directory.
const (
	inputFile    = "input"                 // the flat bytes, minimised
	originalFile = "original"              // the flat bytes as they were found
	goFile       = "input.go-fuzz"         // the input in the corpus format of go test
	textFile     = "text"                  // what a person reads
	timelineFile = "timeline"              // what happens when it runs, a line for each event; empty if it is not known
	recordsFile  = "timeline.json"         // of a simulated cluster, or of nodes: the timeline as records
	scenarioFile = "failure" + ScenarioExt // of a simulated cluster, or of nodes
	failureFile  = "failure.json"          // the rest; written last, a folder without it is incomplete
)

// A Failure is one way in which the target fails, with an input that makes it fail.
// Inputs that fail with the same key are one failure, unless they are a cluster's and have different causes.
type Failure struct {
	Name   string // of its directory: the oracle, and a hash of the key and of any further cause
	Key    string
	Oracle string `json:",omitempty"` // that was violated
	State  string `json:",omitempty"` // of the harness at the end, if it reports one
	InCopy bool   `json:",omitempty"` // the oracle is an annotation: in plain go test nothing fails
	Fault  wire.Fault
	Hits   int // runs that failed, alone in a process
	Runs   int // all of these runs
	Size   int // events of the input, or bytes if it has no events
	Found  int // the same before it was minimized
	Events bool
	Near   Neighborhood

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

	Cause *Cause `json:",omitempty"` // what a cluster's failure needs; nil if it is not known
	// Only earlier releases have set the next three fields.
	Symptoms  []Symptom `json:",omitempty"` // failures of other checks with the same cause
	SymptomOf string    `json:",omitempty"` // the name of the failure that has this one among its Symptoms
	LikeKnown string    `json:",omitempty"` // the path of a known scenario of another check with the same cause
	Foreign   string    `json:",omitempty"` // code that it runs and a known scenario never does, if it needs the moves of that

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

	parsed *scenario.Scenario // the text Scenario; see Parsed

	former    string // see wire.Outcome.Former
	shrunk    bool   // by an earlier campaign, to the end
	committed bool   // testdata has a scenario with its name, which stays as it is

	kept *keptReason // why the run is in kept/; nil for a failure, and for a run that an earlier release has kept
}

// runNumber returns the number of a run of the worker with an index.
func (c *Config) runNumber(index int, run uint64) repro.RunNumber {
	if c.Workers == 1 {
		return repro.RunNumber{Run: run}
	}
	return repro.RunNumber{Run: run, Worker: index + 1}
}

// clone returns a copy for another goroutine. Slices are replaced, and never changed.
func (f *Failure) clone() *Failure {
	c := *f
	return &c
}

// reword takes the text of a smaller input, if there is one. The facts of another run do not apply to it.
func (f *Failure) reword(text string) {
	if text != "" && text != f.Text {
		f.Text, f.Facts = text, nil
	}
}

func (f *Failure) inputPath() string { return filepath.Join(f.Dir, inputFile) }

// Rate returns how often the failure happens again: "12 of 20".
func (f *Failure) Rate() string { return fmt.Sprintf("%d of %d", f.Hits, f.Runs) }

// Confirmation returns the standing of the failure, such as "again in 12 of 20" or "fixed".
func (f *Failure) Confirmation() string { return f.Record().Words() }

// Record returns the failure as the judge takes it.
func (f *Failure) Record() judge.Record {
	s := judge.Standing{Rate: lab.Rate{Hits: f.Hits, Runs: f.Runs}, Unconfirmed: f.Unconfirmed}
	if !f.Fixed.IsZero() {
		s.Result = rules.Fixed
	} else if f.Inapplicable {
		s.Result = rules.Inapplicable
	}
	r := judge.Record{Input: f.input(), Key: f.Key, Standing: s}
	r.Parsed, r.Malformed = f.parseScenario()
	return r
}

// Flaky reports whether some run of the input did not fail.
func (f *Failure) Flaky() bool { return f.Hits != f.Runs }

// Shrinks reports whether it makes sense to look for a smaller input. It does not for
// a hang, because each run takes as long as the timeout.
func (f *Failure) Shrinks() bool { return f.Hits > 0 && f.Fault != wire.Hang }

// Final reports whether the failure is an earlier one that the campaign does not shrink again.
func (f *Failure) Final() bool { return f.shrunk }

// annotated reports whether an oracle is an annotation, which only the instrumented
// copy has, and not a check of the harness.
func annotated(oracle string, d *wire.Description) bool {
	return slices.ContainsFunc(d.Items, func(i ijon.Item) bool {
		return i.Pos != "" && (oracle == i.Kind+" "+i.Name || strings.HasPrefix(oracle, "never "+i.Title()+": "))
	})
}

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

// setInput replaces the input, and all that is derived from it alone.
func (f *Failure) setInput(input []byte, d *wire.Description) {
	in := engine.Parse(input, d)
	f.Input = input
	f.Size = repro.Harness{Description: d}.Size(in)
	f.Events = d.Record > 0
	f.Steps = in.Scenario != nil
	f.setScenario(in.Scenario)
}

// input returns the input with its scenario, if it is the text of one.
func (f *Failure) input() repro.Input {
	if !f.Steps {
		return repro.Input{Data: f.Input}
	}
	return repro.Input{Data: f.Input, Scenario: f.Parsed()}
}

// Length returns the size and its unit: 8 events, or 1 byte.
func (f *Failure) Length() string { return plural.Of(f.Size, strings.TrimSuffix(f.Unit(), "s")) }

// Size returns the size of an input and its unit.
func Size(input []byte, d *wire.Description) (n int, unit string) {
	var f Failure
	f.setInput(input, d)
	return f.Size, f.Unit()
}

// nameOf returns a file name for something, such as a failure by its key: what is shown of
// it, and a hash.
func nameOf(key, shown string) string { return slug(shown) + "-" + hashOf(key) }

func hashOf(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:4])
}

// Matches reports whether a run fails as f did. Of an input in testdata only the name is known, which ends
// with the hash of its key.
func (f *Failure) Matches(o wire.Outcome) bool {
	if f.Key != "" {
		return o.FailsWith(f.Key)
	}
	return strings.HasSuffix(f.Name, hashOf(o.Key)) || o.Former != "" && strings.HasSuffix(f.Name, hashOf(o.Former))
}

// slug returns the letters and digits of s, for a file name.
func slug(s string) string {
	const longest = 40
	words := strings.FieldsFunc(strings.ToLower(s), func(r rune) bool {
		return !('a' <= r && r <= 'z' || '0' <= r && r <= '9')
	})
	out := strings.Join(words, "-")
	if len(out) > longest {
		out = strings.TrimRight(out[:longest], "-")
	}
	return cmp.Or(out, "failure")
}

// save writes the failure into its directory under failures.
func (f *Failure) save(failures string, d *wire.Description) error {
	f.Dir = filepath.Join(failures, f.Name)
	files := map[string][]byte{
		originalFile: f.Original,
		inputFile:    f.Input,
		goFile:       args.Signature(d.Args).GoFile(f.Input),
		textFile:     []byte(f.Text + "\n"),
		timelineFile: timelineText(f.Timeline),
	}
	if f.Scenario != "" {
		files[scenarioFile] = []byte(f.Scenario)
	}
	if len(f.Records) > 0 {
		var err error
		if files[recordsFile], err = json.Marshal(storedRecords{recordsFormat, f.Records}); err != nil {
			return err
		}
	}
	return replaceFailure(f.Dir, func() error {
		r := failureRecord{Failure: f, Kept: f.kept, Files: make(map[string]digest)}
		for _, name := range slices.Sorted(maps.Keys(files)) {
			if err := wholefile.Write(filepath.Join(f.Dir, name), files[name], 0o644); err != nil {
				return err
			}
			r.Files[name] = digestOf(files[name])
		}
		return r.write(f.Dir)
	})
}

// storedRecords is the file recordsFile.
type storedRecords struct {
	Format  int
	Records []wire.Record
}

// recordsFormat is the format of recordsFile.
const recordsFormat = 2

func timelineText(lines []string) (text []byte) {
	for _, l := range lines {
		text = append(append(text, l...), '\n')
	}
	return text
}

// publish writes the input to dir, the directory testdata/fuzz/FuzzXxx of the package,
// where plain go test runs it. It replaces only its last version.
func (f *Failure) publish(dir string, d *wire.Description, note args.Note, last []byte) (err error) {
	isLast := func(old []byte) bool { return bytes.Equal(old, args.NoteOf(old).AddTo(last)) }
	f.GoFile, err = writeBeside(filepath.Join(dir, f.Name), "", note.AddTo(args.Signature(d.Args).GoFile(f.Input)), isLast)
	return err
}
