package report

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/fleet"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// A Store is what ijongo status says of a store.
type Store struct {
	*fleet.Job
	Verdict     verdict.Verdict
	Bins, Edges Coverage           `json:",omitzero"`
	Crosses     []cover.CrossTotal `json:",omitempty"`

	texts map[*shard.Failure]string // the messages of the first failures
}

// Coverage is how many of something are covered.
type Coverage struct{ Covered, Wanted int }

// A comment on GitHub has at most 65,536 characters.
const (
	mostTexts  = 10
	mostListed = 40 // shards and failures
)

// ReadStore reads the coverage of a job, and the texts of its first failures.
func ReadStore(ctx context.Context, job *fleet.Job) (*Store, error) {
	s := &Store{Job: job, Verdict: job.Account().Verdict(), texts: map[*shard.Failure]string{}}
	p, err := s.Profile(ctx)
	if err != nil {
		return nil, err
	}
	if p != nil {
		bins, edges := p.Score(), cover.EdgeScore(p.Edges)
		s.Bins, s.Edges = Coverage{bins.Covered, bins.Wanted}, Coverage{edges.Covered, edges.Wanted}
		s.Crosses = p.CrossTotals()
	}
	for _, f := range ordered.Head(s.Failures, mostListed) {
		if s.texts[f], err = s.Text(ctx, f); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// Report says how far the job is, and what it has found.
func (s *Store) Report(d *doc.Document) {
	name, shards := doc.Name(s.Target.String()), s.Tally()
	if d.Markdown {
		d.Section("%s", name)
		d.Line("%s.", shards)
		s.facts(d)
		s.incomplete(d, "**incomplete**")
		s.postedFailures(d)
		return
	}
	d.Line("%s in %s: %s", name, s.URL, shards)
	s.incomplete(d, "incomplete")
	s.facts(d)
	for i, f := range s.All() {
		if i == len(s.Failures) {
			d.Fact("notes", "%d", len(s.Others))
		}
		d.Code(listed(f))
		if details := cmp.Or(s.replay(f), s.text(f)); details != "" {
			d.Quote(doc.Indent(details))
		}
	}
}

func (s *Store) postedFailures(d *doc.Document) {
	detailed := ordered.Head(s.Failures, mostTexts)
	for _, f := range detailed {
		d.Heading(3, "%s", doc.Name(f.Key))
		d.Quote(s.text(f))
		command := doc.Code(s.replay(f))
		d.Line("It was %s.%s", doc.Name(foundBy(f)), doc.If(command != "", " To reproduce it, run %s.", command))
	}
	rest := s.All()[len(detailed):]
	for i, f := range rest {
		if i == 0 {
			d.Heading(3, "Also found")
		} else if i == mostListed {
			d.Item("and %d more", len(rest)-i)
			break
		}
		d.Item("%s", listed(f))
	}
}

func listed(f *shard.Failure) doc.Phrase {
	return doc.F("%s: %s", doc.Name(f.Key), doc.Name(foundBy(f)))
}

// text returns the beginning of a failure's message.
func (s *Store) text(f *shard.Failure) string {
	return doc.F("%.3000s", doc.Verbatim(s.texts[f])).String()
}

func (s *Store) facts(d *doc.Document) {
	d.Fact("job", "%s", doc.Name(cmp.Or(s.Result.Job, "unnamed")))
	event, at := "ended", s.Ended
	if at.IsZero() {
		event, at = "started", s.Started
	}
	if !at.IsZero() {
		d.Fact(event, at.UTC().Format(time.DateTime)+" UTC, %v ago", max(time.Since(at), 0).Round(time.Second))
	}
	d.Fact("runs", "%d in %v of all shards%s", s.Runs, s.Elapsed.Round(time.Second),
		doc.If(s.Undecided > 0, ", %d not decided (the shards' logs say what to change)", s.Undecided))
	if s.Target != shard.Tests {
		stored, imported := 0, 0
		for _, one := range s.Shards {
			stored, imported = stored+one.Stored, imported+one.Imported
		}
		d.Fact("corpus", "%s stored, %d imported, %d adopted", plural.Of(stored, "entry"), imported, s.Adopted)
		d.Fact("covered", "%d of %s%s", s.Edges.Covered, plural.Of(s.Edges.Wanted, "edge"), doc.If(s.Bins.Wanted > 0, ", %d of %s", s.Bins.Covered, plural.Of(s.Bins.Wanted, "bin")))
	}
	if len(s.Crosses) > 0 {
		d.Fact("crosses", "%s", doc.Name(crossesText(s.Crosses, s.URL)))
	}
	for _, g := range s.Goals {
		d.Fact("goal", "%s: %s%s", doc.Name(g.Name), g.Answer(),
			doc.If(g.Reached > 0, "; %s reached it, and %d of them passed%s", plural.Of(g.Reached, "run"), g.Passed, answer.WaysOf(g)))
		for _, line := range answer.BoundsOf(g) {
			d.Fact("goal", "%s: %s", doc.Name(g.Name), doc.Words(line))
		}
	}
	d.Fact("failures", "%d%s", len(s.Failures), doc.If(s.Dropped > 0, ", and %d for which shards had no room (see their logs)", s.Dropped))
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

// incomplete adds a fact for each thing that keeps the result from being complete.
func (s *Store) incomplete(d *doc.Document, label string) {
	var lines []string
	say := func(format string, args ...any) { lines = append(lines, fmt.Sprintf(format, args...)) }
	in := make(map[shard.Phase][]int)
	for _, one := range s.Shards {
		in[one.State] = append(in[one.State], one.Index)
	}
	for _, l := range phaseLines {
		if in[l.phase] != nil {
			say(l.format, shardRanges(in[l.phase]))
		}
	}
	for _, one := range s.Shards {
		switch {
		case one.State == shard.Failed:
			say("shard %d could not go on: %s", one.Index, one.Error)
		case one.State == shard.Late, one.State == shard.Stopped && !one.Done():
			say("shard %d is %s, last heard of %v ago", one.Index, one.State, time.Since(one.Updated).Round(time.Second))
		}
	}
	for _, one := range s.Shards {
		if one.Unaccounted > 0 {
			say("shard %d has %s that it cannot account for (see its log)", one.Index, plural.Of(one.Unaccounted, "failing run"))
		}
		if one.Untested > 0 {
			say("shard %d has left a check, an operation or a scenario untested (see its log)", one.Index)
		}
	}
	if a := s.Account(); a.ToldNothing() {
		say("no run has got through its checks (the shards' logs say why)")
	} else if a.MostlyUnfinished() {
		say("most runs that did some work have not got through their checks (the shards' logs say why)")
	}
	for _, g := range s.Goals.Open() {
		switch lacks := answer.Lacks(g); {
		case len(s.Failures) > 0:
		case g.Passed > 0 && lacks != "":
			say("no passing run of the goal %s has had %s (search longer)", g.Name, lacks)
		default:
			say("the goal %s has held in no shard (the shards' logs say why)", g.Name)
		}
	}
	for _, f := range s.Pending() {
		say("the earlier failure %s has not passed in this job", f.Name)
	}
	lines = append(lines, s.Problems...)
	if len(lines) > mostListed {
		lines = append(lines[:mostListed], fmt.Sprintf("and %d more (-json lists all)", len(lines)-mostListed))
	}
	for _, line := range lines {
		d.Fact(label, "%s", doc.Name(line))
	}
}

// shardRanges names ascending shards: "shards 1-3, 7".
func shardRanges(list []int) string {
	if len(list) == 1 {
		return "shard " + ranges(list)
	}
	return "shards " + ranges(list)
}

// foundBy says who has found a failure, and what has become of it.
func foundBy(f *shard.Failure) string {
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
func (s *Store) replay(f *shard.Failure) string {
	if s.Target == shard.Tests {
		return ""
	}
	return Command("replay", s.URL+"#"+f.Name)
}

// ranges writes rising numbers as 3, 5-7.
func ranges(numbers []int) string {
	var list []string
	for len(numbers) > 0 {
		last := 0
		for last+1 < len(numbers) && numbers[last+1] == numbers[last]+1 {
			last++
		}
		text := fmt.Sprint(numbers[0])
		if last > 0 {
			text += fmt.Sprint("-", numbers[last])
		}
		list, numbers = append(list, text), numbers[last+1:]
	}
	return strings.Join(list, ", ")
}
