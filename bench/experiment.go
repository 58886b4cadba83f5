package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/ijongo/ijongo/bench/rig"
	"github.com/ijongo/ijongo/bench/trial"
	"github.com/ijongo/ijongo/campaign"
	"golang.org/x/sync/errgroup"
)

// An experiment runs the campaigns that its settings ask for, and keeps them.
type experiment struct {
	settings
	stdout, stderr io.Writer
	origin         origin
	tool           *rig.Tool    // AFL++, nil if there is none
	unmodified     *trial.Build // built once
	control        *trial.Control

	mu        sync.Mutex // of campaigns, which end in parallel
	campaigns []trial.Campaign
}

func (e *experiment) has(measure, subject, arm string, seed uint64) bool {
	return slices.ContainsFunc(e.campaigns, func(c trial.Campaign) bool {
		return c.Measure == measure && c.Subject == subject && c.Arm == arm && c.Seed == seed
	})
}

// runAll runs what is missing, each subject in a directory below dir.
func (e *experiment) runAll(ctx context.Context, dir string, faults []trial.Subject) error {
	if slices.ContainsFunc(faults, func(s trial.Subject) bool { return s.Mutant != nil }) {
		var err error
		if e.control, err = trial.NewControl(ctx, ".", filepath.Join(dir, "control")); err != nil {
			return err
		}
	}
	for i, subject := range faults {
		if err := e.run(ctx, filepath.Join(dir, fmt.Sprint(i)), trial.Bugs, e.budget, subject); err != nil {
			return err
		}
	}
	if !e.measure(measureBins, measureDepth) {
		return nil
	}
	return e.run(ctx, filepath.Join(dir, "states"), trial.States, e.states, trial.Unmodified)
}

// run runs what is missing of a subject: first the arms whose events are
// counted, in turn for each seed, and then those with a budget of CPU time.
func (e *experiment) run(ctx context.Context, dir, measure string, budget float64, subject trial.Subject) error {
	var counted, timed []trial.Plan
	for k := range e.seeds {
		for _, a := range e.arms {
			p := trial.Plan{Measure: measure, Arm: a, Seed: e.first + uint64(k), Budget: budget}
			switch {
			case e.has(measure, subject.Name, a.Name, p.Seed):
			case measure == trial.States && a.Blind() || subject.Mutant == nil && a.Aimed():
			case a.Timed():
				timed = append(timed, p)
			default:
				counted = append(counted, p)
			}
		}
	}
	if len(counted)+len(timed) == 0 {
		return nil
	}
	b, err := e.build(ctx, dir, subject)
	if err != nil {
		return err
	}
	if subject.Mutant != nil {
		defer os.RemoveAll(dir)
	}
	if err := e.runCounted(ctx, b, counted); err != nil {
		return err
	}
	return e.runTimed(ctx, b, timed, budget)
}

// build prepares a subject. The unmodified module is built once.
func (e *experiment) build(ctx context.Context, dir string, subject trial.Subject) (*trial.Build, error) {
	if subject.Mutant == nil && e.unmodified != nil {
		return e.unmodified.As(subject), nil
	}
	b, err := trial.NewBuild(ctx, ".", dir, subject)
	if err != nil {
		return nil, err
	}
	if b.Control = e.control; subject.Mutant == nil {
		e.unmodified = b
	}
	return b, nil
}

func (e *experiment) runCounted(ctx context.Context, b *trial.Build, plans []trial.Plan) error {
	targets := map[string]campaign.Target{}
	for _, p := range plans {
		t, err := b.Target(ctx, &p.Arm)
		if err != nil {
			return err
		}
		targets[p.Arm.Name] = t
	}
	return e.each(ctx, plans, func(ctx context.Context, p trial.Plan) (trial.Campaign, error) {
		if p.Arm.AFL() {
			return b.RunAFL(ctx, e.tool, targets[p.Arm.Name], p)
		}
		return b.Run(ctx, targets[p.Arm.Name], p)
	})
}

func (e *experiment) runTimed(ctx context.Context, b *trial.Build, plans []trial.Plan, budget float64) error {
	if len(plans) == 0 {
		return nil
	}
	binary, err := b.GoTarget(ctx)
	if err != nil {
		return err
	}
	cpu := budget * e.cpuPerEvent()
	return e.each(ctx, plans, func(ctx context.Context, p trial.Plan) (trial.Campaign, error) {
		p.CPU = cpu
		return b.RunGo(ctx, binary, p)
	})
}

// cpuPerEvent is the CPU-seconds that random search takes for an event on this
// machine. It is the average of all its campaigns so far, because a campaign that
// finds the fault at once mostly shows what it costs to start.
func (e *experiment) cpuPerEvent() float64 {
	var events, cpu float64
	for _, c := range e.campaigns {
		if c.Measure == trial.Bugs && c.Arm == "swarm" {
			events, cpu = events+c.Events, cpu+c.CPU
		}
	}
	return cpu / events
}

// each runs plans, a few in parallel, until one of them cannot be run.
func (e *experiment) each(ctx context.Context, plans []trial.Plan, run func(context.Context, trial.Plan) (trial.Campaign, error)) error {
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(e.jobs)
	for _, p := range plans {
		g.Go(func() error {
			if err := context.Cause(ctx); err != nil {
				return err
			}
			c, err := run(ctx, p)
			if err != nil {
				return err
			}
			return e.add(c)
		})
	}
	return g.Wait()
}

// add keeps a campaign and reports it.
func (e *experiment) add(c trial.Campaign) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.campaigns = append(e.campaigns, c)
	result := "not found"
	switch {
	case c.Found:
		result = c.Key
	case c.Measure == trial.States:
		result = fmt.Sprintf("%d bins", len(c.Hits))
	}
	if c.Note != "" {
		result += "; " + c.Note
	}
	fmt.Fprintf(e.stderr, "%-40s %-11s seed %d: %10.0f events %7.2f CPU-s  %s\n", c.Subject, c.Arm, c.Seed, c.Events, c.CPU, result)
	return e.print(line{Type: "campaign", Campaign: &c})
}
