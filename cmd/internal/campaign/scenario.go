package campaign

import (
	"bytes"
	"context"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// ScenarioExt ends the name of a file with a scenario.
const ScenarioExt = judge.ScenarioExt

// ScenarioDir returns where a package keeps the scenarios of a fuzz function.
func ScenarioDir(pkgDir, target string) string {
	return judge.Scenarios.Dir(pkgDir, target)
}

// Version returns that of this program, as scenarios record it.
func Version() string {
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Version != "" {
		return info.Main.Version
	}
	return "(devel)"
}

// Census runs input in a simulated cluster. The outcome has the states that the run visited,
// and the input as a scenario.
func (r *Runner) Census(ctx context.Context, input []byte) (wire.Outcome, error) {
	return r.ask(ctx, wire.Request{Input: input, Census: true})
}

// Scenario returns the scenario of a byte input of the target that i describes, whose
// package is in pkgDir, and the outcome of its run.
func (i *Info) Scenario(ctx context.Context, r *Runner, pkgDir string, input []byte) (*scenario.Scenario, wire.Outcome, error) {
	s, o, err := engine.Convert(ctx, r, input)
	if err != nil {
		return nil, o, err
	}
	i.Stamp(s, pkgDir, o)
	return s, o, nil
}

// Stamp writes into s how the target that i describes is built, and what came of its run o. That
// includes the settings and arguments that s has left out.
func (i *Info) Stamp(s *scenario.Scenario, pkgDir string, o wire.Outcome) {
	s.Test = i.Target
	b := i.buildFlags(pkgDir)
	s.Build = scenario.Build{Aims: i.Aims, Known: i.Passes, Env: i.Env, Unset: i.Unset, Annotations: b.Annotations, Instrument: b.Instrument, Skip: b.Skip, Tags: b.Tags, With: b.With, Race: b.Race}
	i.stampChange(s, pkgDir)
	if o.Fault != wire.OK {
		engine.Expect(s, o)
	}
	if o.Fault == wire.Hang {
		s.Limit = i.Timeout
	}
	if o.Played == nil {
		return
	}
	repro.Complete(s, o.Played)
	s.Go = o.Played.Go
	s.Tool = Version()
	if engine.OfScenario(s).Servers { // the number of nodes is a setting
		s.Machines = o.Played.Machines
	}
	if o.Fault != wire.OK {
		engine.Record(s, o.Played)
		s.Run, s.Digest = o.Played.Hash, repro.Digest(s, o.Played)
	}
}

// Use makes i describe the target that a scenario needs. Its package is in pkgDir.
func (i *Info) Use(s *scenario.Scenario, pkgDir string) {
	b := s.Build
	i.Setting = Setting{Changed: b.Changed, Aims: b.Aims, Passes: b.Known, Date: s.Date, Env: b.Env, Unset: b.Unset}
	if revision.IsPatch(b.Changed) {
		i.Changed = absolute(pkgDir, b.Changed)
	}
	i.UseBuildFlags(&BuildFlags{b.Annotations, b.Instrument, b.Skip, b.Tags, b.With, b.Race}, pkgDir)
}

// BuildFlags are the fields of [Info] that decide what is built. A failure keeps them, as the next
// campaign in its directory may have others.
type BuildFlags struct {
	Annotations []string `json:",omitempty"` // relative to the package
	Instrument  string   `json:",omitempty"`
	Skip        []string `json:",omitempty"`
	Tags        string   `json:",omitempty"`
	With        []string `json:",omitempty"`
	Race        bool     `json:",omitempty"`
}

func (i *Info) buildFlags(pkgDir string) *BuildFlags {
	b := &BuildFlags{nil, relativePatterns(pkgDir, i.Instrument), i.Skip, i.Tags, i.With, i.Race}
	for _, sidecar := range i.Annotations {
		b.Annotations = append(b.Annotations, relative(pkgDir, sidecar))
	}
	return b
}

// UseBuildFlags replaces those of i. Its package is in pkgDir.
func (i *Info) UseBuildFlags(b *BuildFlags, pkgDir string) {
	i.With, i.Instrument, i.Skip, i.Tags, i.Race, i.Annotations = slices.Clone(b.With), b.Instrument, b.Skip, b.Tags, b.Race, nil
	for _, sidecar := range b.Annotations {
		i.Annotations = append(i.Annotations, absolute(pkgDir, sidecar))
	}
}

// relative returns path as it is seen from dir, so that it holds in another checkout.
func relative(dir, path string) string {
	if rel, err := filepath.Rel(dir, path); err == nil {
		return filepath.ToSlash(rel)
	}
	return path
}

// relativePatterns does the same for the directories in a list of package patterns.
func relativePatterns(dir, list string) string {
	patterns := strings.Split(list, ",")
	for i, pattern := range patterns {
		if filepath.IsAbs(pattern) {
			patterns[i] = "./" + relative(dir, pattern)
		}
	}
	return strings.Join(patterns, ",")
}

func absolute(dir, path string) string {
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(dir, filepath.FromSlash(path))
}

// Parsed returns the scenario of the failure, or nil if it has none that can be read. All callers share the result,
// so change only a clone.
func (f *Failure) Parsed() *scenario.Scenario {
	s, _ := f.parseScenario() // the judge reports a malformed one
	return s
}

func (f *Failure) parseScenario() (*scenario.Scenario, error) {
	if f.parsed != nil || f.Scenario == "" {
		return f.parsed, nil
	}
	return scenario.Parse([]byte(f.Scenario))
}

// editScenario replaces the input by a changed copy of the scenario, if there is one.
func (f *Failure) editScenario(d *wire.Description, change func(*scenario.Scenario)) {
	if s := f.Parsed(); s != nil {
		s = s.Clone()
		change(s)
		f.setInput(s.Format(), d)
	}
}

// setScenario sets the scenario of the failure, which may be nil, and its chain.
func (f *Failure) setScenario(s *scenario.Scenario) {
	f.parsed = s
	if f.Scenario, f.Chain = "", nil; s == nil {
		return
	}
	f.Scenario = string(s.Format())
	for _, step := range s.Steps {
		if step.When != nil && !step.When.Window() {
			f.Chain = append(f.Chain, step.When.String())
		}
	}
}

// scenariosBeside returns the directory of the scenarios that belong to the inputs for go test in a directory.
func scenariosBeside(inputs string) string {
	return ScenarioDir(filepath.Join(inputs, "..", "..", ".."), filepath.Base(inputs))
}

// publishScenario writes the scenario beside the directory of the inputs for go test, in place of its last version.
func (f *Failure) publishScenario(inputs string, last []byte) (err error) {
	isLast := func(old []byte) bool { return bytes.Equal(old, last) }
	f.ScenarioFile, err = writeBeside(filepath.Join(scenariosBeside(inputs), f.Name), ScenarioExt, []byte(f.Scenario), isLast)
	return err
}

// ScenarioPath returns the file of the failure's scenario, or "" if it has none.
func (f *Failure) ScenarioPath() string {
	if f.ScenarioFile != "" || f.Scenario == "" {
		return f.ScenarioFile
	}
	return filepath.Join(f.Dir, scenarioFile)
}
