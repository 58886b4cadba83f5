package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/bench/rig"
	"github.com/ijongo/ijongo/bench/table"
	"github.com/ijongo/ijongo/bench/trial"
)

// A line is one of -json; the field of its Type is set.
type line struct {
	Type     string
	Origin   *origin         `json:",omitempty"`
	Campaign *trial.Campaign `json:",omitempty"`
	Summary  *table.Summary  `json:",omitempty"`
}

func newExperiment(ctx context.Context, s settings, tool *rig.Tool, stdout, stderr io.Writer) (*experiment, error) {
	e := &experiment{settings: s, tool: tool, stdout: stdout, stderr: stderr, origin: here(ctx)}
	if tool != nil && slices.ContainsFunc(s.arms, func(a trial.Arm) bool { return a.AFL() }) {
		e.origin.AFL = tool.Version
	}
	if err := e.print(line{Type: "origin", Origin: &e.origin}); err != nil {
		return nil, err
	}
	if s.from == "" {
		return e, nil
	}
	return e, e.load()
}

// load takes the campaigns of an earlier experiment that this one needs too.
func (e *experiment) load() error {
	all, err := os.ReadFile(e.from)
	if err != nil {
		return err
	}
	all = all[:bytes.LastIndexByte(all, '\n')+1] // an unfinished last line is of a run that was killed
	n := 0
	for text := range bytes.Lines(all) {
		n++
		var l line
		if err := json.Unmarshal(text, &l); err != nil {
			return fmt.Errorf("%s:%d: %w (write the name of a file that -json has written)", e.from, n, err)
		}
		if err := e.take(l); err != nil {
			return fmt.Errorf("%s:%d: %w", e.from, n, err)
		}
	}
	return nil
}

// take takes a line of an earlier experiment.
func (e *experiment) take(l line) error {
	if o := l.Origin; o != nil {
		if o.source() != e.origin.source() {
			return fmt.Errorf("these campaigns are of %s, and this is %s (only campaigns of the same commit and machine can be compared)", o.source(), e.origin.source())
		}
		e.origin.Date = min(e.origin.Date, o.Date)
	}
	if c := l.Campaign; c != nil && e.wants(c) {
		return e.add(*c)
	}
	return nil
}

// wants reports whether the campaign is part of the experiment.
func (e *experiment) wants(c *trial.Campaign) bool {
	what, budget := []string{measureBugs}, e.budget
	if c.Measure == trial.States {
		what, budget = []string{measureBins, measureDepth}, e.states
	} else if !e.only.MatchString(c.Subject) {
		return false
	}
	return e.measure(what...) && c.Budget == budget && c.Seed >= e.first && c.Seed < e.first+uint64(e.seeds) &&
		slices.Contains(trial.Names(e.arms), c.Arm) && !e.has(c.Measure, c.Subject, c.Arm, c.Seed)
}

// print prints a line of -json.
func (e *experiment) print(l line) error {
	if !e.json {
		return nil
	}
	text, err := json.Marshal(l)
	if err == nil {
		_, err = fmt.Fprintf(e.stdout, "%s\n", text)
	}
	return err
}

// finish prints the tables, or with -json the summaries, and writes the tables to a
// file. A remark goes above the tables. The last lines summarise the arms by the
// first measure, ours at the end.
func (e *experiment) finish(remark string) error {
	// Campaigns end in any order.
	slices.SortStableFunc(e.campaigns, func(x, y trial.Campaign) int { return cmp.Compare(x.Seed, y.Seed) })
	text := e.heading()
	if remark != "" {
		text += remark + "\n"
	}
	var last []string
	for _, c := range e.chapters() {
		text += "\n" + c.Text
		if last == nil {
			last = c.Lines
		}
		for _, s := range c.Summaries {
			if err := e.print(line{Type: "summary", Summary: &s}); err != nil {
				return err
			}
		}
	}
	if !e.json {
		ours := func(text string) int { return one(strings.HasPrefix(text, "ours:")) }
		slices.SortStableFunc(last, func(x, y string) int { return ours(x) - ours(y) })
		if _, err := fmt.Fprintf(e.stdout, "%s\n%s\n", text, strings.Join(last, "\n")); err != nil {
			return err
		}
	}
	if e.out == "" {
		return nil
	}
	return os.WriteFile(e.out, []byte(text), 0o666)
}

// chapters are the measures for which there are campaigns.
func (e *experiment) chapters() (list []table.Chapter) {
	for _, m := range []struct {
		word, measure string
		budget        float64
		of            func(*table.Report) table.Chapter
	}{
		{measureBugs, trial.Bugs, e.budget, (*table.Report).Bugs},
		{measureBins, trial.States, e.states, (*table.Report).Bins},
		{measureDepth, trial.States, e.states, (*table.Report).Depth},
	} {
		there := slices.ContainsFunc(e.campaigns, func(c trial.Campaign) bool { return c.Measure == m.measure })
		if e.measure(m.word) && there {
			list = append(list, m.of(&table.Report{Base: e.base, Arms: trial.Names(e.arms), Budget: m.budget, Campaigns: e.campaigns}))
		}
	}
	return list
}
