package stored

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"reflect"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Options say how a target is built and run, if not as it was recorded.
type Options struct {
	Command string // the command of ijongo that error messages name
	Source  target.Source
	Aims    []string      // functions at which the search was aimed
	Known   string        // failures that it has skipped
	Whole   bool          // a long timeline is not shortened
	Timeout time.Duration // of a run; 0 is twice that of the campaign

	// Judges says that the command asks whether the input passes. Only Known then accepts a failure, and not the line
	// "known" that a search has written into a scenario. Other commands still run past such failures without notice.
	Judges bool

	folder.BuildFlags // those that are set; the paths of sidecars are relative to the current directory
}

// An Input is a file with the harness that runs it.
type Input struct {
	File
	repro.Harness
	Flat     repro.Input     // what the harness plays
	Scenario *judge.Scenario // the scenario in the file, or the one that belongs to it; may be nil
	Recorded folder.Failure  // zero if no campaign has recorded its failure
	Target   *target.Target
	Binary   *build.Binary
	Engine   engine.Engine

	KnownFails bool // the failures of the scenario's line "known" count; see [Options.Judges]

	command string
	runner  *process.Runner

	hasOtherBuild bool // flags have replaced the recorded ones
}

// Open finds the target of a file, builds it and makes it ready to run. A failure has the setting
// of the search that has found it. The caller closes the result.
func Open(ctx context.Context, f File, o Options) (*Input, error) {
	in, err := locate(ctx, f, o)
	if err != nil {
		return nil, err
	}
	b, err := in.Target.Build(ctx)
	if err != nil {
		return nil, err
	}
	return in, in.start(ctx, b, o)
}

// Close ends the processes of the target.
func (in *Input) Close() { in.runner.Fresh() }

func (in *Input) errorf(format string, args ...any) error {
	return fmt.Errorf("ijongo %s: %w", in.command, fmt.Errorf(format, args...))
}

// locate is the part of Open that builds nothing.
func locate(ctx context.Context, f File, o Options) (*Input, error) {
	in := &Input{File: f, command: o.Command, hasOtherBuild: !reflect.ValueOf(o.BuildFlags).IsZero()}
	note, err := target.ReadNote(f.Path, f.text)
	if err != nil {
		return nil, err
	}
	ctx = note.Context(ctx)
	ctx = goenv.From(ctx).WithTags(o.Tags).Context(ctx) // without them the harness may not exist
	if err := in.findTarget(ctx, o.Source, o.Tags); err != nil {
		return nil, err
	}
	if err := in.Target.UseNote(ctx, note); err != nil {
		return nil, err
	}
	if err := in.Target.UseFlags(ctx, o.BuildFlags); err != nil {
		return nil, err
	}
	if err := in.Target.UseAnnotations(ctx, o.Annotations); err != nil {
		return nil, err
	}
	in.Target.NoteVariables()
	info := &in.Target.Info
	info.Passes = cmp.Or(o.Known, info.Passes)
	if in.Scenario != nil {
		info.Timeout = cmp.Or(in.Scenario.Limit, info.Timeout)
	}
	if len(o.Aims) > 0 {
		info.Changed, info.Aims = "", o.Aims
	}
	return in, in.Target.UseVersions(ctx, o.With)
}

func (in *Input) findTarget(ctx context.Context, source target.Source, tags string) (err error) {
	if in.Kind == NoFaults {
		in.Target, err = source.OpenPackage(ctx, in.Path, in.run)
		return err
	}
	if in.Scenario, err = in.scenario(); err != nil {
		return err
	}
	if in.Kind == Scenario || in.Kind == Bytes && in.Scenario != nil && !in.InFailure {
		in.Scenario.Build.Tags = cmp.Or(tags, in.Scenario.Build.Tags)
		in.Target, err = source.OpenScenario(ctx, in.Scenario)
		return err
	}
	if in.Target, err = source.OpenInput(ctx, in.Path); err != nil {
		return err
	}
	dir := filepath.Dir(in.Path)
	if !in.InFailure { // its copy in testdata has the same name
		dir = filepath.Join(in.Target.Dir, "failures", filepath.Base(in.Path))
	}
	f, err := folder.LoadFailure(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	if f.Ending == wire.OK { // a run that was kept for its cost has a key, but no failure to expect
		f.Key = ""
	}
	in.Recorded = *f
	if f.Edit != "" { // the search was built with the places that its scenario waits for
		in.Target.Scenario = in.Scenario
	}
	if in.Kind == CampaignScenario {
		in.Scenario.Expect = engines.For(in.Scenario.Scenario).Expectation(f.Key)
	}
	return in.Target.UseSettings(ctx, f)
}

// start makes the input ready to run in a binary of its target.
func (in *Input) start(ctx context.Context, b *build.Binary, o Options) (err error) {
	t, timeout := in.Target.Process(b), cmp.Or(o.Timeout, 2*in.Target.Info.Timeout)
	if o.Whole {
		t.Env = append(t.Env, wire.EnvWholeTimeline+"=1")
	}
	if in.KnownFails = o.Judges && o.Known == "" && in.Kind == Scenario && in.Scenario.KnownIsOfSearch(); in.KnownFails {
		t.Env = append(t.Env, wire.EnvKnownFails+"=1")
	}
	in.Binary, in.runner = b, process.NewRunner(t, timeout)
	in.Executable = t.Binary
	in.Runner, in.runner.Note = in.runner, func(text string) { in.Target.Logf("%s", text) }
	if in.Description, err = process.Describe(ctx, t, timeout); err != nil {
		return err
	}
	in.Engine = engines.Of(in.Description)
	data, err := in.decode()
	if in.Flat.Data = data; in.IsScenario() {
		in.Flat.Scenario = in.Scenario.Scenario
	}
	switch {
	case err != nil || in.Engine.HasScenarios() || in.Kind == Bytes:
		return err
	case in.Kind == NoFaults:
		return fmt.Errorf("%s: %s is no simulated cluster, and has no run without faults (name one of its inputs)", in.Path, t.Name)
	}
	wanted := engines.For(in.Scenario.Scenario).Words()
	return in.Scenario.Errorf(scenario.Pos{}, "%s is no %s (write a line: test NAME, with a fuzz function that calls %s)", t.Name, wanted.Harness, wanted.Call)
}

// Trace runs some input, and returns its outcome with the timeline.
func (in *Input) Trace(ctx context.Context, input repro.Input) (wire.Outcome, error) {
	return engines.FailureOf(in.Harness, input).Trace(ctx)
}

// Convert returns the scenario that makes the same run as an input, and the outcome
// of that run. If it passes, the scenario expects the recorded failure.
func (in *Input) Convert(ctx context.Context, input []byte) (*scenario.Scenario, wire.Outcome, error) {
	if !in.Engine.RunsInWorker() && in.Scenario == nil && in.Recorded.Key == "" { // no search has recorded the variables
		if err := in.Target.RecordVariables(ctx, nil); err != nil {
			return nil, wire.Outcome{}, err
		}
	}
	s, o, err := in.Target.Info.Scenario(ctx, in.runner, in.Target.Package.Dir, input)
	if err == nil && o.Ending == wire.OK {
		s.Expect = in.Recorded.Key
	}
	return s, o, err
}
