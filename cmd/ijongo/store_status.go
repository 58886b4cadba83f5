package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/verdict"
	"github.com/ijongo/ijongo/internal/fleet"
	"github.com/ijongo/ijongo/internal/fleet/shard"
)

// A storeStatus is what ijongo status says of a store.
type storeStatus struct {
	*fleet.Job
	Verdict     verdict.Verdict
	Bins, Edges coveredOf          `json:",omitzero"`
	Crosses     []cover.CrossTotal `json:",omitempty"`

	texts map[*shard.Failure]string // of the first failures
}

// coveredOf is how many of something are covered.
type coveredOf struct{ Covered, Wanted int }

// A comment on GitHub has at most 65,536 characters.
const (
	mostTexts    = 10
	mostTextSize = 3000
	mostListed   = 40 // shards and failures
)

// printStoreStatus prints the result of a job, and returns what makes the exit code.
func printStoreStatus(ctx context.Context, url, job string, asJSON, markdown bool, stdout io.Writer) error {
	s, err := fleet.ReadJob(ctx, url, job)
	if err != nil {
		return fmt.Errorf("ijongo status: %w", err)
	}
	st := &storeStatus{Job: s, Verdict: s.Account().Verdict(), texts: make(map[*shard.Failure]string)}
	if err := st.read(ctx); err != nil {
		return fmt.Errorf("ijongo status: %s: %w", s.URL, err)
	}
	switch {
	case asJSON:
		err = json.NewEncoder(stdout).Encode(st)
	case markdown:
		_, err = io.WriteString(stdout, st.markdown(time.Now()))
	default:
		_, err = io.WriteString(stdout, st.text(time.Now()))
	}
	if err != nil {
		return err
	}
	return exitBy(st.Verdict)
}

// read reads the coverage, and the texts of the first failures.
func (s *storeStatus) read(ctx context.Context) error {
	p, err := s.Profile(ctx)
	if err != nil {
		return err
	}
	if p != nil {
		bins, edges := p.Score(), cover.EdgeScore(p.Edges)
		s.Bins, s.Edges = coveredOf{bins.Covered, bins.Wanted}, coveredOf{edges.Covered, edges.Wanted}
		s.Crosses = p.CrossTotals()
	}
	for _, f := range s.Failures[:min(len(s.Failures), mostListed)] {
		if s.texts[f], err = s.Text(ctx, f); err != nil {
			return err
		}
		if text := s.texts[f]; len(text) > mostTextSize {
			s.texts[f] = strings.ToValidUTF8(text[:mostTextSize], "") + "…"
		}
	}
	return nil
}

// facts returns the lines of the summary, each with a name.
func (s *storeStatus) facts(now time.Time, escape func(string) string) [][2]string {
	runs := fmt.Sprintf("%d in %v of all shards", s.Runs, s.Elapsed.Round(time.Second))
	if s.Undecided > 0 {
		runs += fmt.Sprintf(", %d not decided (the shards' logs say what to change)", s.Undecided)
	}
	list := [][2]string{{"job", escape(cmp.Or(s.Result.Job, "unnamed"))}}
	if !s.Ended.IsZero() {
		list = append(list, [2]string{"ended", dateAndAge(s.Ended, now)})
	} else if !s.Started.IsZero() {
		list = append(list, [2]string{"started", dateAndAge(s.Started, now)})
	}
	list = append(list, [2]string{"runs", runs})
	if s.Target != shard.Tests {
		stored, imported := 0, 0
		for _, one := range s.Shards {
			stored, imported = stored+one.Stored, imported+one.Imported
		}
		covered := fmt.Sprintf("%d of %d edges", s.Edges.Covered, s.Edges.Wanted)
		if s.Bins.Wanted > 0 {
			covered += fmt.Sprintf(", %d of %d bins", s.Bins.Covered, s.Bins.Wanted)
		}
		list = append(list, [2]string{"corpus", fmt.Sprintf("%s stored, %d imported, %d adopted", plural.Of(stored, "entry"), imported, s.Adopted)}, [2]string{"covered", covered})
	}
	if len(s.Crosses) > 0 {
		list = append(list, [2]string{"crosses", escape(crossesText(s.Crosses, s.URL))})
	}
	failures := fmt.Sprint(len(s.Failures))
	if s.Dropped > 0 {
		failures += fmt.Sprintf(", and %d for which shards had no room (see their logs)", s.Dropped)
	}
	return append(list, [2]string{"failures", failures})
}

func dateAndAge(t, now time.Time) string {
	return fmt.Sprintf("%s UTC, %v ago", t.UTC().Format(time.DateTime), max(now.Sub(t), 0).Round(time.Second))
}

// phaseLines are the lines for all shards in a phase.
var phaseLines = []struct {
	phase  shard.Phase
	format string
}{
	{shard.Missing, "nothing from %s"},
	{shard.Outdated, "another build in %s than in the shard that started last"},
	{shard.Doubled, "several processes at once as %s (give each its own -shard I/N)"},
	{shard.Running, "no result yet from %s"},
}

// trouble returns a line for each thing that keeps the result from being complete.
func (s *storeStatus) trouble(now time.Time) (lines []string) {
	in := make(map[shard.Phase][]int)
	for _, one := range s.Shards {
		in[one.State] = append(in[one.State], one.Index)
	}
	for _, l := range phaseLines {
		if in[l.phase] != nil {
			lines = append(lines, fmt.Sprintf(l.format, shardRanges(in[l.phase])))
		}
	}
	for _, one := range s.Shards {
		switch {
		case one.State == shard.Failed:
			lines = append(lines, fmt.Sprintf("shard %d could not go on: %s", one.Index, one.Error))
		case one.State == shard.Late, one.State == shard.Stopped && !one.Done():
			lines = append(lines, fmt.Sprintf("shard %d is %s, last heard of %v ago", one.Index, one.State, now.Sub(one.Updated).Round(time.Second)))
		}
	}
	for _, one := range s.Shards {
		if one.Unaccounted > 0 {
			lines = append(lines, fmt.Sprintf("shard %d has %s that it cannot account for (see its log)", one.Index, plural.Of(one.Unaccounted, "failing run")))
		}
		if one.Untested > 0 {
			lines = append(lines, fmt.Sprintf("shard %d has operations that have never succeeded (see its log)", one.Index))
		}
	}
	if s.Account().ToldNothing() {
		lines = append(lines, "no run has got through its checks (the shards' logs say why)")
	}
	for _, f := range s.Pending() {
		lines = append(lines, fmt.Sprintf("the earlier failure %s has not passed in this job", f.Name))
	}
	if lines = append(lines, s.Problems...); len(lines) > mostListed {
		lines = append(lines[:mostListed], fmt.Sprintf("and %d more (-json lists all)", len(lines)-mostListed))
	}
	return lines
}

// shardRanges names ascending shards: "shards 1-3, 7".
func shardRanges(list []int) string {
	if len(list) == 1 {
		return "shard " + ranges(list)
	}
	return "shards " + ranges(list)
}

// origin says who has found a failure, and what has become of it.
func origin(f *shard.Failure) string {
	text := "found by " + shardRanges(f.Shards)
	if len(f.Shards) > 8 {
		text = "found by " + plural.Of(len(f.Shards), "shard")
	}
	switch {
	case f.Rerun != "" && f.Rerun != shard.Pending:
		return fmt.Sprintf("%s in an earlier job; %s in this one", text, f.Rerun)
	case f.Earlier:
		return text + " in an earlier job"
	case f.Note != "":
		return text + "; " + f.Note
	case !f.Minimized:
		return text + "; not shrunk"
	}
	return text
}

// replay returns the command that repeats a failure. That of a test is in its text.
func (s *storeStatus) replay(f *shard.Failure) string {
	if s.Target == shard.Tests {
		return ""
	}
	return selfCommand("replay", s.URL+"#"+f.Name)
}

func (s *storeStatus) text(now time.Time) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s in %s: %s\n", quote.Line(s.Target.String()), s.URL, shardTally(s.Result))
	for _, line := range s.trouble(now) {
		fmt.Fprintf(&b, "  incomplete  %s\n", quote.Line(line))
	}
	for _, fact := range s.facts(now, quote.Line) {
		fmt.Fprintf(&b, "  %-10s  %s\n", fact[0], fact[1])
	}
	for i, f := range s.All() {
		if i == len(s.Failures) {
			fmt.Fprintf(&b, "  %-10s  %d\n", "notes", len(s.Others))
		}
		fmt.Fprintf(&b, "    %s: %s\n", quote.Line(f.Key), quote.Line(origin(f)))
		if details := cmp.Or(s.replay(f), s.texts[f]); details != "" {
			fmt.Fprintln(&b, indent(indent(details)))
		}
	}
	return b.String()
}

func (s *storeStatus) markdown(now time.Time) string {
	var b strings.Builder
	fmt.Fprintf(&b, "## %s\n\n%s.\n\n", quote.Markdown(s.Target.String()), shardTally(s.Result))
	for _, fact := range s.facts(now, quote.Markdown) {
		fmt.Fprintf(&b, "- %s: %s\n", fact[0], fact[1])
	}
	for _, line := range s.trouble(now) {
		fmt.Fprintf(&b, "- **incomplete**: %s\n", quote.Markdown(line))
	}
	detailed := s.Failures[:min(len(s.Failures), mostTexts)]
	for _, f := range detailed {
		fmt.Fprintf(&b, "\n### %s\n\n%s\n\nIt was %s.", quote.Markdown(f.Key), quote.Fence("text", s.texts[f]), quote.Markdown(origin(f)))
		if command := s.replay(f); command != "" {
			fmt.Fprintf(&b, " To reproduce it, run %s.", quote.Code(command))
		}
		b.WriteString("\n")
	}
	rest := slices.Concat(s.Failures[len(detailed):], s.Others)
	for i, f := range rest {
		if i == 0 {
			b.WriteString("\n### Also found\n\n")
		} else if i == mostListed {
			fmt.Fprintf(&b, "- and %d more\n", len(rest)-i)
			break
		}
		fmt.Fprintf(&b, "- %s: %s\n", quote.Markdown(f.Key), quote.Markdown(origin(f)))
	}
	return b.String()
}
