package triage

import (
	"context"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/known"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Config says which failures count, and where they are recorded. The fields are those of a campaign.
type Config struct {
	Target        process.Target
	Folder        *folder.Folder
	Testdata      string
	Timeout       time.Duration
	Which         wire.Which
	Known         known.Bugs
	KnownPatterns []string
	Stored        []*folder.Failure
	GoesOn        bool // the workers search on after a failing run
	NoScenarios   bool
	ConfirmOnce   bool
	Logf          func(string, ...any)
}

// A Triage confirms suspects, one after the other, and records their failures.
type Triage struct {
	Config
	Description *wire.Description
	Engine      engine.Engine
	Apart       bool                         // failures of one key are told apart by their causes, or without shrinking by their messages
	Earlier     map[string][]*folder.Failure // confirmed by earlier campaigns, by key
	Unconfirmed []*folder.Failure            // left by earlier campaigns
	found       map[string]bool              // keys of this one
	classOf     func(*wire.Outcome) wire.Class
	Unmatched   *known.Unmatched
	Runner      *process.Runner
}

// New returns the triage for a target that d describes. It reads the failures of earlier campaigns.
func New(c Config, d *wire.Description) (*Triage, error) {
	failures, err := folder.LoadFailures(c.Folder.Dir)
	if err != nil {
		return nil, err
	}
	class, err := c.Which.Classes()
	if err != nil {
		return nil, err
	}
	unmatched, err := known.NewUnmatched(c.KnownPatterns)
	if err != nil {
		return nil, err
	}
	t := &Triage{
		Config: c, classOf: class, Unmatched: unmatched, Description: d, Engine: engines.Of(d), Runner: process.NewRunner(c.Target, 2*c.Timeout),
		Earlier: make(map[string][]*folder.Failure), found: make(map[string]bool),
	}
	t.Apart = t.Engine.HasScenarios() && c.GoesOn
	for _, f := range failures {
		if !f.Unconfirmed {
			t.Earlier[f.Key] = append(t.Earlier[f.Key], f)
		} else if len(f.Damaged) == 0 {
			t.Unconfirmed = append(t.Unconfirmed, f)
		}
		for _, d := range f.Damaged {
			c.Logf("%v", d)
		}
	}
	return t, nil
}

// Class says why a failure does not count, as far as its text says, and notes which patterns have matched it.
func (t *Triage) Class(o *wire.Outcome) wire.Class {
	class := t.classOf(o)
	if class == wire.Known {
		t.Unmatched.Remove(o)
	}
	return class
}

// Selects reports whether a failure counts, as far as its text says.
func (t *Triage) Selects(o *wire.Outcome) bool { return t.Class(o) == "" }

// Counts returns selects for the texts of runs that fail like f.
func (t *Triage) Counts(f *folder.Failure) func(text string) bool {
	return func(text string) bool { return t.Selects(&wire.Outcome{Key: f.Key, Text: text}) }
}

// Decide confirms a suspect, and records its failure if it has one. It returns the suspect with the result.
func (t *Triage) Decide(ctx context.Context, s Suspect) Suspect {
	before := t.Target.Meter().SpentOn(wire.TaskConfirm)
	s.Err = t.confirm(ctx, &s)
	if s.Failure != nil {
		s.Failure, s.Others, s.Err = t.record(ctx, s, s.Failure)
	}
	t.Runner.Fresh()
	if b := t.Engine.Budget(); !b.Affords(b.Similar) && !s.Pending { // the summary lists the dearest runs
		t.Target.Meter().Confirmed(s.Outcome, t.Target.Meter().SpentOn(wire.TaskConfirm)-before)
	}
	return s
}
