package fuzzing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Search is what the user asks for.
type Search struct {
	Source target.Source
	Spec   target.Spec
	Config campaign.Config // its limits, seed and guidance; Prepare and Open add the rest

	Engine         string // Native or AFL
	Feedback       string // channels, separated by commas, or none
	Mutator        string // the file of a custom mutator for afl-fuzz, or ""
	Snapshots      bool
	SnapshotMemory int64           // of each worker, in bytes
	Given          map[string]bool // the flags that the user has set, such as -time and -x length
	Known          []string        // scenarios of known bugs, and directories of them
	Variables      []string        // the names of the environment variables whose values failures record
	Near           string          // the file of the scenario that the search edits, or ""

	known   []knownFile
	several bool      // fuzz functions take turns
	opened  *Campaign // by the latest call of Open
}

// Check returns an error if a setting is out of range, or is not for the engine.
func (s *Search) Check() error {
	switch c := &s.Config; {
	case c.Workers < 1:
		return fmt.Errorf("-workers %d (at least 1)", c.Workers)
	case c.Length < 0:
		return fmt.Errorf("-x length=%d (at least 1)", c.Length)
	case c.Time < 0 || c.Timeout < 0:
		return errors.New("-time and -timeout must not be negative")
	case !slices.Contains([]wire.SteerMode{wire.SteerOn, wire.SteerOff, wire.SteerCheck}, c.Steer):
		return fmt.Errorf("-x steer: no mode %q (write on, off or check)", c.Steer)
	}
	if err := folder.CheckName(s.Spec.Campaign); err != nil {
		return fmt.Errorf("-name: %w", err)
	}
	return cmp.Or(s.checkEngine(), s.checkNear())
}

// Prepare does what the campaigns of all targets share: it reads the known scenarios, selects the
// channels, and finds afl-fuzz.
func (s *Search) Prepare(ctx context.Context) (err error) {
	c := &s.Config
	if err := s.readKnown(); err != nil {
		return err
	}
	c.AsBytes = s.Given["-x feedback"]
	c.AtOnce = c.AtOnce || s.Given["-goal"] || c.AsBytes
	if s.Feedback == "none" && !s.Given["-x steer"] { // no channel guides a cluster, so its mode has to say that
		c.Steer = wire.SteerOff
	}
	s.Spec.Info.Timeout, s.Spec.Info.Passes = c.Timeout, c.Which.Known
	c.Feedback, err = s.channels()
	if err == nil && s.Engine == AFL {
		c.AFL, err = s.findAFL(ctx)
	}
	return err
}

// A Campaign is the search of one target, ready for [campaign.Run].
type Campaign struct {
	Target *target.Target
	Binary *build.Binary
	Aim    Aim
	Config campaign.Config // its Folder is locked until the caller closes it
}

// Open locks the campaign directory of the target, and builds it there.
func (s *Search) Open(ctx context.Context) (*Campaign, error) {
	t, err := s.openTarget(ctx)
	if err != nil {
		return nil, err
	}
	known, err := s.knownFor(t)
	if err != nil {
		return nil, err
	}
	c := s.Config
	if t.Info.Changed != "" {
		if c.Accepted, err = answer.ReadAccepted(t.Package.Dir); err != nil {
			return nil, err
		}
	}
	if err := t.RecordVariables(ctx, s.Variables); err != nil {
		return nil, err
	}
	folder, bin, err := t.Lock(ctx, folder.OpenForSearch)
	if errors.Is(err, context.Canceled) {
		return nil, errors.New("ijongo: interrupted before the search began")
	}
	if err != nil {
		return nil, err
	}
	c.Known = known
	if s.Near != "" {
		c.Near, c.Which.Known = t.Scenario, t.Info.Passes
	}
	if c.Code, err = t.Sum(ctx); err == nil {
		c.Fingerprint, err = t.Fingerprint(ctx)
	}
	if err != nil {
		return nil, errors.Join(err, folder.Close())
	}
	c.Target, c.Folder, c.Edges, c.Logf = t.Process(bin), folder, bin.Manifest.Counters, t.Logf
	c.Source = t.Sources(ctx).Read
	for _, a := range bin.Manifest.Annotations {
		c.Lines = append(c.Lines, a.Lines())
	}
	c.Dependencies = bin.Manifest.Dependencies
	c.Target.SnapshotMemory = s.SnapshotMemory
	if s.SnapshotMemory == 0 || !s.Snapshots {
		c.Target.SnapshotMemory = -1
	}
	if s.Spec.Dir == "" { // otherwise nothing is written beside the package
		c.Testdata, c.NoScenarios = t.Testdata(), s.readsKnownFrom(judge.Scenarios.Dir(t.Package.Dir, t.Name))
	}
	aim := aimOf(t.Info.Setting, bin.Manifest)
	if c.Goal == "" && aim.Blocks > 0 {
		c.Goal = probe.ChangeGoal
	}
	s.opened = &Campaign{t, bin, aim, c}
	return s.opened, nil
}
