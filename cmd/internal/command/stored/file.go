package stored

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/owned"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Kind says what an input is, and so where its build settings come from.
type Kind int

const (
	Bytes            Kind = iota // the settings come from its campaign, or from a scenario of the same name
	Scenario                     // the scenario has its own settings
	CampaignScenario             // a scenario that a search has kept as an input; the settings come from its campaign
	NoFaults                     // the empty input of a cluster, which is named by its package
)

// A File is an input that has been read.
type File struct {
	Path      string
	InFailure bool // it is in the directory of a failure
	Kind      Kind

	text []byte
	run  string // of NoFaults: matches the fuzz function
}

// Package returns the input without faults of the cluster in dir whose name matches run.
func Package(dir, run string) File { return File{Path: dir, Kind: NoFaults, run: run} }

// IsPackage reports whether path is a directory with tests, and not that of a failure.
func IsPackage(source target.Source, path string) bool {
	_, err := os.Stat(filepath.Join(path, "input"))
	return err != nil && source.IsPackage(path)
}

// Read reads a file. The directory of a failure stands for the input in it.
func Read(name string) (f File, err error) {
	if f.Path, err = filepath.Abs(name); err != nil {
		return f, err
	}
	if fspath.IsDir(f.Path) {
		f.Path = filepath.Join(f.Path, "input")
	}
	_, err = os.Stat(filepath.Join(filepath.Dir(f.Path), "failure.json"))
	f.InFailure = err == nil
	limit := int64(16 * wire.MaxInput) // go test's format takes up to four bytes for one of a string, and more for numbers
	if strings.EqualFold(filepath.Ext(f.Path), judge.ScenarioExt) {
		f.Kind, limit = Scenario, scenario.MaxSize
	}
	f.text, err = textfile.Read(f.Path, limit)
	if errors.Is(err, fs.ErrNotExist) {
		return f, fmt.Errorf("%s: no input there (name a file, such as .ijongo/FuzzXxx/failures/NAME/input or testdata/fuzz/FuzzXxx/NAME)", name)
	} else if err != nil {
		return f, err
	}
	return f, folder.CheckInput(f.Path, f.text)
}

// IsScenario reports whether the input is the text of a scenario.
func (f *File) IsScenario() bool { return f.Kind == Scenario || f.Kind == CampaignScenario }

// scenario sets the kind of the file, and returns the file's scenario or nil. The scenario of a byte input is
// the one in the directory of its failure, or the one in testdata with the same name.
func (f *File) scenario() (*judge.Scenario, error) {
	if _, flat, err := args.ParseGoFile(f.text); err == nil && scenario.Is(flat) {
		f.text = flat
	}
	if text := textfile.Decode(f.text); f.Kind == Scenario || scenario.Is(text) {
		f.text = text
		s, err := judge.ParseScenario(f.Path, f.text)
		if err == nil && f.Kind != Scenario && inCampaign(f.Path) && (f.InFailure || s.Test == "") {
			f.Kind = CampaignScenario
		} else {
			f.Kind = Scenario
		}
		return s, err
	}
	dir, path := filepath.Dir(f.Path), ""
	if pkg, name, ok := judge.Owner(dir); ok {
		path = judge.Scenarios.Path(pkg, name, judge.Inputs.Name(f.Path))
	} else if failure, err := folder.LoadFailure(dir); err == nil && filepath.Base(f.Path) == "input" {
		path = failure.ScenarioPath()
	}
	s, err := judge.ReadScenario(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return s, err
}

// Expected returns the key and the text of the failure that the file records, without a build. Both may be empty.
func (f *File) Expected() (key, text string, err error) {
	if f.InFailure {
		failure, err := folder.LoadFailure(filepath.Dir(f.Path))
		if err != nil {
			return "", "", err
		}
		return failure.Key, failure.Text, nil
	}
	s, err := f.scenario()
	if s == nil || err != nil {
		return "", "", err
	}
	return s.Expect, "", nil
}

// inCampaign reports whether a file is below a campaign directory.
func inCampaign(path string) bool {
	for dir := filepath.Dir(path); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := folder.ReadInfo(dir); !errors.Is(err, fs.ErrNotExist) {
			return true
		}
	}
	return false
}

// decode returns the flat input of a file in either format.
func (in *Input) decode() ([]byte, error) {
	flat := in.text
	if folder.IsGoFile(in.text) {
		signature, data, err := args.ParseGoFile(in.text)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", in.Path, err)
		}
		if !slices.Equal(signature, args.Signature(in.Args)) {
			return nil, fmt.Errorf("%s: values of types %v, but %s takes %v", in.Path, signature, in.Target.Name, in.Args)
		}
		flat = data
	}
	if len(flat) > wire.MaxInput {
		return nil, fmt.Errorf("%s: %d bytes, the longest input is %d", in.Path, len(flat), wire.MaxInput)
	}
	return flat, nil
}

// Save writes another input in the format of this one, or a scenario as its text. The path has passed [owned.Check].
func (in *Input) Save(path string, input []byte) error {
	if folder.IsGoFile(in.text) { // that of a scenario has been unwrapped
		input = args.NoteOf(in.text).AddTo(args.Signature(in.Args).GoFile(input))
	} else if in.IsScenario() {
		input = scenario.FileText(input)
	}
	return owned.Write(path, input, 0o644)
}
