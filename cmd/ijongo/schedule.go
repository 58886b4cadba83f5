package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/internal/textfile"
	"github.com/ijongo/ijongo/runtime/fuzz/args"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A schedule is an input on disk and the target to run it in.
type schedule struct {
	path    string
	goFile  bool // in the corpus format of go test
	failure bool // recorded as failing
	text    []byte
	input   []byte // that the text stands for
	target  *target.Target
	desc    *wire.Description
	runner  *campaign.Runner
	timeout time.Duration // of the runner

	recordedKey string           // of its failure, if that is known
	scenario    *target.Scenario // that the file is, or that belongs to it; may be nil
	written     bool             // it is
	searched    bool             // and a search wrote it, into a campaign directory whose target it needs
}

// A variant is how a target is built and run, if not as in its campaign.
type variant struct {
	with  list   // other versions of dependencies
	aims  list   // functions at which the search was aimed
	known string // failures that it has skipped
	whole bool   // a long timeline is not shortened
}

func (v *variant) flags(fs *flag.FlagSet) {
	withFlag(fs, &v.with)
	aimFlag(fs, &v.aims)
	knownFlag(fs, &v.known)
}

// openSchedule reads file, builds its target and makes it ready to run.
func openSchedule(ctx context.Context, command, file string, v variant, timeout time.Duration, stderr io.Writer) (*schedule, error) {
	s, err := findSchedule(ctx, command, file, v, stderr)
	if err != nil {
		return nil, err
	}
	if err := s.build(ctx, v, timeout); err != nil {
		return nil, err
	}
	return s, nil
}

// build builds the target and makes it ready to run.
func (s *schedule) build(ctx context.Context, v variant, timeout time.Duration) error {
	b, err := s.target.Build(ctx)
	if err != nil {
		return err
	}
	t := s.target.Process(b)
	if v.whole {
		t.Env = append(t.Env, wire.EnvWholeTimeline+"=1")
	}
	return s.prepare(ctx, t, timeout)
}

// findSchedule reads file, and finds its target. A failure has the setting of the
// search that has found it.
func findSchedule(ctx context.Context, command, file string, v variant, stderr io.Writer) (*schedule, error) {
	s := new(schedule)
	file, err := localFailure(ctx, file, stderr)
	if err == nil {
		err = s.read(file)
	}
	if err != nil {
		return nil, fmt.Errorf("ijongo %s: %w", command, err)
	}
	if err := s.locate(ctx, stderr); err != nil {
		return nil, err
	}
	return s, s.vary(ctx, v)
}

func (s *schedule) vary(ctx context.Context, v variant) error {
	if len(v.aims) > 0 {
		s.target.Info.Changed, s.target.Info.Aims = "", v.aims
	}
	if v.known != "" {
		s.target.Info.Passes = v.known
	}
	return s.target.UseVersions(ctx, v.with)
}

// locate finds the target, with the setting of the scenario or of the recorded failure.
func (s *schedule) locate(ctx context.Context, stderr io.Writer) error {
	source, err := ownSource(stderr)
	if err != nil {
		return err
	}
	if err := s.findScenario(); err != nil {
		return err
	}
	if s.written && !s.searched || !s.written && s.scenario != nil && !s.failure {
		s.target, err = source.OpenScenario(ctx, s.scenario)
		return err
	}
	if s.target, err = source.OpenInput(ctx, s.path); err != nil {
		return err
	}
	folder := filepath.Dir(s.path)
	if !s.failure { // its copy in testdata has the same name
		folder = filepath.Join(s.target.Dir, "failures", filepath.Base(s.path))
	}
	f, err := campaign.LoadFailure(folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	s.recordedKey = f.Key
	if s.searched {
		s.scenario.Expect = f.Key
	}
	return s.target.UseSetting(folder, f.Setting)
}

// prepare makes it ready to run in a target that is built.
func (s *schedule) prepare(ctx context.Context, t campaign.Target, timeout time.Duration) (err error) {
	if timeout == 0 {
		timeout = 2 * s.target.Info.Timeout
	}
	if s.desc, err = campaign.Describe(ctx, t, timeout); err != nil {
		return err
	}
	if s.input, err = s.decode(s.text); err != nil {
		return err
	}
	if s.written && !s.desc.Scenarios {
		return s.scenario.Errorf(scenario.Pos{}, "%s is no simulated cluster (write a line: test NAME, with a fuzz function that calls cluster.Fuzz)", s.target.Name)
	}
	s.runner, s.timeout = campaign.NewRunner(t, timeout), timeout
	s.runner.Note = func(text string) { s.target.Logf("%s", text) }
	return nil
}

// read reads the file; the directory of a failure stands for the input in it.
func (s *schedule) read(file string) error {
	abs, err := filepath.Abs(file)
	if err != nil {
		return err
	}
	if info, err := os.Stat(abs); err == nil && info.IsDir() {
		abs = filepath.Join(abs, "input")
	}
	s.path = abs
	_, err = os.Stat(filepath.Join(filepath.Dir(abs), "failure.json"))
	s.failure = err == nil
	s.text, err = textfile.Read(abs, sizeLimit(abs))
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s: no input there (name a file, such as .ijongo/FuzzXxx/failures/NAME/input or testdata/fuzz/FuzzXxx/NAME)", file)
	}
	if err != nil {
		return err
	}
	return campaign.CheckInput(abs, s.text)
}

// sizeLimit returns how many bytes the file of an input may have. The corpus format of go test
// takes up to four for a byte of a string, and more for numbers.
func sizeLimit(path string) int64 {
	if strings.HasSuffix(path, campaign.ScenarioExt) {
		return scenario.MaxSize
	}
	return 16 * wire.MaxInput
}

// decode is the flat input of a file in either format.
func (s *schedule) decode(text []byte) ([]byte, error) {
	s.goFile = campaign.IsGoFile(text)
	flat := text
	if s.goFile {
		signature, data, err := args.ParseGoFile(text)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", s.path, err)
		}
		if !slices.Equal(signature, args.Signature(s.desc.Args)) {
			return nil, fmt.Errorf("%s: values of types %v, but %s takes %v", s.path, signature, s.target.Name, s.desc.Args)
		}
		flat = data
	}
	if len(flat) > wire.MaxInput {
		return nil, fmt.Errorf("%s: %d bytes, the longest input is %d", s.path, len(flat), wire.MaxInput)
	}
	return flat, nil
}
