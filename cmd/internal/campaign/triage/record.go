package triage

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// NewFailure returns the failure of one run. It changes nothing in t.
func (t *Triage) NewFailure(o wire.Outcome, in repro.Input) *folder.Failure {
	if !t.Engine.KeepsBytes() && in.Scenario == nil && o.Played != nil && o.Played.Scenario != "" {
		in = engines.Parse([]byte(o.Played.Scenario), t.Description)
	}
	f := &folder.Failure{
		Name: folder.NameOf(o.Key, o.Key), Key: o.Key, Check: o.Check, State: o.State, Ending: o.Ending, Text: o.Text, Original: in.Data,
		Setting: t.Folder.Info.Setting, Build: t.Folder.Info.BuildFlags(t.Target.Dir), InCopy: o.Check == wire.NodeHangCheck || o.Check != "" && annotated(o.Check, t.Description),
		Facts: o.Facts, DefaultFaults: o.Played != nil && o.Played.DefaultFaults,
	}
	if in.Scenario != nil {
		s := in.Scenario.Clone()
		t.Folder.Info.Stamp(s, t.Target.Dir, o)
		f.Edit, in = wire.EditOf(in.Data), repro.InputOf(s)
	}
	f.SetInput(in, t.Description)
	f.Found = f.Size
	return f
}

// annotated reports whether an oracle is an annotation, which only the instrumented
// copy has, and not a check of the harness.
func annotated(oracle string, d *wire.Description) bool {
	return slices.ContainsFunc(d.Items, func(i probe.Item) bool {
		return i.Pos != "" && (oracle == i.Kind+" "+i.Name || i.IsSuspicion() && oracle == "never "+i.Name || strings.HasPrefix(oracle, "never "+i.Title()+": "))
	})
}

// useScenario replaces the byte input of a cluster or of nodes by its scenario, which makes the same run. The later
// stages know only scenarios. That of a hang lacks what a run reports at its end, and is read again.
func (t *Triage) useScenario(ctx context.Context, r *process.Runner, f *folder.Failure, o wire.Outcome) error {
	if f.Steps && f.Ending != wire.Hang || !t.Engine.HasScenarios() {
		return nil
	}
	s, read, err := repro.Read(ctx, r, f.Input)
	if s == nil {
		return err
	}
	o.Played = cmp.Or(o.Played, read)
	t.Folder.Info.Stamp(s, t.Target.Dir, o)
	f.SetInput(repro.InputOf(s), t.Description)
	f.Found = f.Size
	if !t.Engine.KeepsBytes() {
		f.Original = f.Input
	}
	return nil
}

// record names and writes the failure of a suspect. An earlier one may take its place. It also
// returns what is to be compared with it.
func (t *Triage) record(ctx context.Context, s Suspect, f *folder.Failure) (_ *folder.Failure, others []Suspect, err error) {
	if err := t.rekey(ctx, s.Outcome); err != nil {
		return nil, nil, err
	}
	switch {
	case t.found[f.Key]: // another suspect had the same key when it ran alone
		return nil, nil, t.release(s, f.Ending)
	case t.keepsEarlier(f):
		f, others, err = t.name(ctx, f)
	default:
		err = t.prefer(ctx, f)
	}
	if err == nil {
		f.FoundIn = cmp.Or(s.FoundIn, f.FoundIn)
		t.found[f.Key] = true
		err = t.Write(f)
	}
	if err != nil {
		return nil, nil, err
	}
	return f, others, t.release(s, f.Ending)
}

// release is what becomes of the input of a process that died, when its
// failure has been recorded. One that fails without ending its process may
// have been in the corpus, and another did the killing: it takes its place
// again.
func (t *Triage) release(s Suspect, ending wire.Ending) error {
	if !s.Died {
		return nil
	}
	if !repro.Fatal(ending) {
		if err := t.Folder.Restore(s.Input); err != nil {
			return err
		}
	}
	return t.Folder.ClearSuspect(s.Input)
}

// Write saves a failure in the campaign directory, and publishes it in testdata. It replaces the last version of both.
func (t *Triage) Write(f *folder.Failure) error {
	if f.Steps && t.Engine.RunsInWorker() { // plain go test runs it too
		f.EditScenario(t.Description, func(s *scenario.Scenario) { s.NeedsCopy = t.note(f).NeedsCopy })
	}
	last := t.Folder.LastVersionOf(f.Name)
	if err := f.Save(t.Folder.FailuresDir(), t.Description); err != nil {
		return t.rescue(f, err)
	}
	if t.Testdata == "" || f.Committed || f.Ending == wire.Memory { // plain go test would have no limit of memory
		return nil
	}
	var err error
	if f.Scenario != "" && !t.NoScenarios {
		err = f.PublishScenario(t.Testdata, last)
	} else {
		err = f.Publish(t.Testdata, t.Description, t.note(f), last)
	}
	if err != nil {
		return fmt.Errorf("%w (the failure is in %s)", err, f.Dir)
	}
	return nil
}

// note returns the comment for a failure's input in testdata, which says how to build and run that input.
func (t *Triage) note(f *folder.Failure) args.Note {
	if t.Target.BuildPlain == nil {
		return args.Note{}
	}
	flags := t.Folder.Info.BuildFlags(t.Target.Dir)
	failsOnlyInCopy := f.Hits > 0 && f.GoTestCount == 0
	n := args.Note{
		NeedsCopy:   failsOnlyInCopy,
		Annotations: flags.Annotations,
		Instrument:  flags.Instrument,
		Skip:        flags.Skip,
		Tags:        flags.Tags,
		Race:        goenv.Env(t.Target.Env).Race(),
		Env:         f.Env,
		Unset:       f.Unset,
	}
	if tries := f.Tries(); tries > 1 {
		n.Repeat = tries
	}
	return n
}

// rescue puts the input of a failure that cannot be recorded somewhere else.
func (t *Triage) rescue(f *folder.Failure, err error) error {
	name, _, other := corpus.Add(os.TempDir(), f.Input)
	if other != nil {
		return fmt.Errorf("%w, and the input that violates %q cannot be saved elsewhere: %w", err, f.Key, other)
	}
	return fmt.Errorf("%w; the input that violates %q is in %s", err, f.Key, filepath.Join(os.TempDir(), name))
}
