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
	"github.com/ijongo/ijongo/internal/textfile"
	"github.com/ijongo/ijongo/internal/untrusted"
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
	target  *target
	desc    *wire.Description
	runner  *campaign.Runner

	recordedKey string        // of its failure, if that is known
	scenario    *scenarioFile // that the file is, or that belongs to it; may be nil
	written     bool          // it is
	searched    bool          // and a search wrote it, into a campaign directory whose target it needs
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
	t, err := s.target.binary(ctx)
	if err != nil {
		return err
	}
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
		s.target.info.Changed, s.target.info.Aims = "", v.aims
	}
	if v.known != "" {
		s.target.info.Passes = v.known
	}
	return s.target.useVersions(ctx, v.with)
}

// locate finds the target, with the setting of the scenario or of the recorded failure.
func (s *schedule) locate(ctx context.Context, stderr io.Writer) (err error) {
	if err := s.findScenario(); err != nil {
		return err
	}
	if s.written && !s.searched || !s.written && s.scenario != nil && !s.failure {
		s.target, err = s.scenario.target(ctx, stderr)
		return err
	}
	if s.target, err = findTarget(ctx, s.path, stderr); err != nil {
		return err
	}
	folder := filepath.Dir(s.path)
	if !s.failure { // its copy in testdata has the same name
		folder = filepath.Join(s.target.dir, "failures", filepath.Base(s.path))
	}
	f, err := campaign.LoadFailure(folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	s.target.info.Setting, s.recordedKey = f.Setting, f.Key
	if s.searched {
		s.scenario.Expect = f.Key
	}
	return checkStored(folder, &s.target.info)
}

// checkStored checks the settings that were read from a directory. Like a scenario, it may
// come from a bug report or a shared store.
func checkStored(dir string, i *campaign.Info) error {
	if r := untrusted.Check(scenario.Build{Aims: i.Aims, Changed: i.Changed, With: i.With, Instrument: i.Instrument, Tags: i.Tags}); r != nil {
		return fmt.Errorf("%s: the recorded %w", dir, r)
	}
	return nil
}

// prepare makes it ready to run in a target that is built.
func (s *schedule) prepare(ctx context.Context, t campaign.Target, timeout time.Duration) (err error) {
	if timeout == 0 {
		timeout = 2 * s.target.info.Timeout
	}
	if s.desc, err = campaign.Describe(ctx, t, timeout); err != nil {
		return err
	}
	if s.input, err = s.decode(s.text); err != nil {
		return err
	}
	if s.written && !s.desc.Scenarios {
		return s.scenario.errorf(scenario.Pos{}, "%s is no simulated cluster (write a line: test NAME, with a fuzz function that calls cluster.Fuzz)", s.target.name)
	}
	s.runner = campaign.NewRunner(t, timeout)
	s.runner.Note = func(text string) { s.target.logf("%s", text) }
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
			return nil, fmt.Errorf("%s: values of types %v, but %s takes %v", s.path, signature, s.target.name, s.desc.Args)
		}
		flat = data
	}
	if len(flat) > wire.MaxInput {
		return nil, fmt.Errorf("%s: %d bytes, the longest input is %d", s.path, len(flat), wire.MaxInput)
	}
	return flat, nil
}

// findTarget finds the target of an input: that of the campaign directory around it, or of
// the package whose testdata it is in.
func findTarget(ctx context.Context, path string, stderr io.Writer) (*target, error) {
	for dir := filepath.Dir(path); ; dir = filepath.Dir(dir) {
		t, err := targetOf(ctx, dir, stderr)
		if t != nil || err != nil {
			return t, err
		}
		if pkg, name, ok := inTestdata(dir, "fuzz"); ok {
			return targetBeside(ctx, pkg, name, stderr)
		}
		if dir == filepath.Dir(dir) {
			return nil, fmt.Errorf("%s: not in a campaign directory (no campaign.json above it), and not in testdata/fuzz/FuzzXxx of a package", path)
		}
	}
}

// targetOf is the target of the campaign in dir, or nil.
func targetOf(ctx context.Context, dir string, stderr io.Writer) (*target, error) {
	info, err := campaign.ReadInfo(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if err := checkStored(dir, info); err != nil {
		return nil, err
	}
	info.Dir = info.PackageDir(dir)
	if err := useTags(info.Tags); err != nil {
		return nil, err
	}
	pkg, err := packageOf(ctx, info.Dir, info.Package, info.Target)
	if err != nil {
		return nil, fmt.Errorf("the package of the campaign in %s: %w", dir, err)
	}
	if err := useVersions(ctx, pkg.Dir, info.With); err != nil {
		return nil, err
	}
	if !slices.Contains(pkg.Targets, info.Target) {
		return nil, fmt.Errorf("%s: there is no %s any more", pkg.ImportPath, info.Target)
	}
	return &target{pkg: pkg, name: info.Target, dir: dir, info: info.Moved(pkg.Dir), stderr: stderr}, nil
}

// targetBeside is the fuzz function name of the package in dir.
func targetBeside(ctx context.Context, dir, name string, stderr io.Writer) (*target, error) {
	pkg, err := packageOf(ctx, dir, "", name)
	if err != nil {
		return nil, err
	}
	home := defaultDir(pkg, name)
	t, err := targetOf(ctx, home, stderr)
	if t != nil {
		t.info.Setting = campaign.Setting{} // the campaign was perhaps another one
	}
	if t != nil || err != nil {
		return t, err
	}
	if !slices.Contains(pkg.Targets, name) {
		return nil, fmt.Errorf("%s: no fuzz function %s", pkg.ImportPath, name)
	}
	return &target{pkg: pkg, name: name, dir: home, info: campaign.Info{Target: name, Package: pkg.ImportPath, Dir: dir, Timeout: campaign.DefaultTimeout, MemLimit: campaign.DefaultMemLimit}, stderr: stderr}, nil
}
