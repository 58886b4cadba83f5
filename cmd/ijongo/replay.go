package main

import (
	"bytes"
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
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/results"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/fuzz/args"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func runReplay(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	flags := flag.NewFlagSet("replay", flag.ContinueOnError)
	n := flags.Int("n", 1, "run it `N` times and print how often it fails, and whether all runs are the same")
	diff := flags.Bool("diff", false, "run it twice and print where the runs diverge (simulated clusters only)")
	var v variant
	withFlag(flags, &v.with)
	aimFlag(flags, &v.aims)
	knownFlag(flags, &v.known)
	timeout := timeoutFlag(flags)
	file, err := oneFile(flags, argv, stdout)
	if err != nil {
		return err
	}
	if *n < 1 {
		return fmt.Errorf("ijongo replay: -n %d (at least 1)", *n)
	}
	s, err := openSchedule(ctx, "replay", file, v, *timeout, stderr)
	if err != nil {
		return err
	}
	defer s.runner.Fresh()
	if *diff {
		return s.diff(ctx, stdout)
	}
	o, err := campaign.Replay(ctx, s.runner, s.input, s.desc)
	if err != nil {
		return err
	}
	if len(o.Timeline) == 0 && strings.Count(o.Text, "\n") < 2 {
		s.target.logf("nothing to show of the run (annotate the code, or call ijon.Logf of %s in the fuzz function)", module.Runtime)
	}
	if *n == 1 {
		return s.print(o, "", stdout)
	}
	all, err := campaign.Repeat(ctx, s.runner, s.input, o.Key, *n, true)
	if err != nil {
		return err
	}
	if o.Fault == wire.OK && all.Hits > 0 {
		o = all.First
	}
	return s.print(o, repeated(all, *n), stdout)
}

// repeated says how often a run fails, and whether it always goes the same way.
func repeated(all campaign.Repeated, n int) string {
	text := fmt.Sprintf("fails in %d of %d runs", all.Hits, n)
	switch all.Timelines {
	case 0:
	case 1:
		text += ", with the same timeline in all"
	default:
		text += fmt.Sprintf(", with %d different timelines", all.Timelines)
	}
	return text + "\n"
}

// print prints the timeline, the outcome and what else there is to say.
func (s *schedule) print(o wire.Outcome, more string, stdout io.Writer) error {
	var b bytes.Buffer
	for _, line := range o.Timeline {
		fmt.Fprintln(&b, line)
	}
	if o.Fault == wire.OK {
		fmt.Fprintf(&b, "ok: %s does not fail%s\n", s.target.name, anyMore(s.failure))
	} else {
		fmt.Fprintf(&b, "--- FAIL: %s: %s\n%s\n", s.target.name, o.Key, indent(o.Text))
	}
	b.WriteString(more)
	if _, err := b.WriteTo(stdout); err != nil {
		return err
	}
	if o.Fault == wire.OK {
		return nil
	}
	return errFound
}

func anyMore(failure bool) string {
	if failure {
		return " any more"
	}
	return ""
}

// timeoutFlag is the flag -timeout of commands that run inputs alone.
func timeoutFlag(flags *flag.FlagSet) *time.Duration {
	return flags.Duration("timeout", 0, "report a run that takes longer than `D` as a hang (default twice the limit of the campaign)")
}

// oneFile parses the flags of a command with one argument.
func oneFile(flags *flag.FlagSet, argv []string, stdout io.Writer) (string, error) {
	if err := parseFlags(flags, argv, "[flags] FILE", stdout); err != nil {
		return "", err
	}
	if flags.NArg() != 1 {
		return "", fmt.Errorf("ijongo %s: %d files (name one input of a campaign, or one file in testdata/fuzz)", flags.Name(), flags.NArg())
	}
	return flags.Arg(0), nil
}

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
}

// A variant is how a target is built, if not as in its campaign.
type variant struct {
	with  list   // other versions of dependencies
	aims  list   // functions at which the search was aimed
	known string // failures that it has skipped
}

// openSchedule reads file, builds its target and makes it ready to run.
func openSchedule(ctx context.Context, command, file string, v variant, timeout time.Duration, stderr io.Writer) (*schedule, error) {
	s, err := findSchedule(ctx, command, file, v, stderr)
	if err != nil {
		return nil, err
	}
	t, err := s.target.binary(ctx)
	if err != nil {
		return nil, err
	}
	return s, s.prepare(ctx, t, timeout)
}

// findSchedule reads file, and finds its target. A failure has the setting of the
// search that has found it.
func findSchedule(ctx context.Context, command, file string, v variant, stderr io.Writer) (*schedule, error) {
	s := new(schedule)
	err := s.read(file)
	if err != nil {
		return nil, fmt.Errorf("ijongo %s: %w", command, err)
	}
	if s.target, err = findTarget(ctx, s.path, stderr); err != nil {
		return nil, err
	}
	folder := filepath.Dir(s.path)
	if !s.failure { // its copy in testdata has the same name
		folder = filepath.Join(s.target.dir, "failures", filepath.Base(s.path))
	}
	switch f, err := campaign.LoadFailure(folder); {
	case err == nil:
		s.target.info.Setting = f.Setting
	case !errors.Is(err, fs.ErrNotExist):
		return nil, err
	}
	if len(v.aims) > 0 {
		s.target.info.Changed, s.target.info.Aims = "", v.aims
	}
	if v.known != "" {
		s.target.info.Passes = v.known
	}
	return s, s.target.useVersions(ctx, v.with)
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
	s.runner = campaign.NewRunner(t, timeout)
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
	s.text, err = os.ReadFile(abs)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s: no input there (name a file, such as .ijongo/FuzzXxx/failures/NAME/input or testdata/fuzz/FuzzXxx/NAME)", file)
	}
	if err != nil {
		return err
	}
	return campaign.CheckInput(abs, s.text)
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
		if name := filepath.Base(dir); filepath.Base(filepath.Dir(dir)) == "fuzz" && filepath.Base(filepath.Dir(filepath.Dir(dir))) == "testdata" {
			return targetBeside(ctx, filepath.Dir(filepath.Dir(filepath.Dir(dir))), name, stderr)
		}
		if dir == filepath.Dir(dir) {
			return nil, fmt.Errorf("%s: not in a campaign folder (no campaign.json above it), and not in testdata/fuzz/FuzzXxx of a package", path)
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
	info.Dir = info.PackageDir(dir)
	if err := useTags(info.Tags); err != nil {
		return nil, err
	}
	pkg, err := build.Find(ctx, info.Dir)
	if err != nil {
		return nil, fmt.Errorf("the package of the campaign in %s: %w", dir, err)
	}
	if err := useVersions(ctx, pkg.Dir, info.With); err != nil {
		return nil, err
	}
	if !slices.Contains(pkg.Targets, info.Target) {
		return nil, fmt.Errorf("%s: there is no %s any more", pkg.ImportPath, info.Target)
	}
	return &target{pkg, info.Target, dir, "", *info, stderr}, nil
}

// targetBeside is the fuzz function name of the package in dir.
func targetBeside(ctx context.Context, dir, name string, stderr io.Writer) (*target, error) {
	home := filepath.Join(dir, results.Home, name)
	t, err := targetOf(ctx, home, stderr)
	if t != nil {
		t.info.Setting = campaign.Setting{} // the campaign was perhaps another one
	}
	if t != nil || err != nil {
		return t, err
	}
	pkg, err := build.Find(ctx, dir)
	if err != nil {
		return nil, err
	}
	if !slices.Contains(pkg.Targets, name) {
		return nil, fmt.Errorf("%s: no fuzz function %s", pkg.ImportPath, name)
	}
	return &target{pkg, name, home, "", campaign.Info{Target: name, Package: pkg.ImportPath, Dir: dir, Timeout: campaign.DefaultTimeout, MemLimit: campaign.DefaultMemLimit}, stderr}, nil
}
