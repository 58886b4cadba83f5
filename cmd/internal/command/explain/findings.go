package explain

import (
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/explain/life"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The kinds of line that no run records.
const (
	FindingLine wire.RecordKind = "finding" // a trait of failing runs, or what a machine did last
	ValueLine   wire.RecordKind = "value"   // an event in the life of a value
)

// Evidence is a list of findings on one question, in order of time.
type Evidence struct {
	Title    string
	Findings []*Finding
	Notes    []string // sentences
}

// A Finding is something that has happened in a run, and bears on its failure.
type Finding struct {
	Kind          wire.RecordKind // of its line; "" if it only stands for others
	At            time.Duration
	Machine, Text string
	Value         string       // that the text calls "it"
	Stack         []wire.Frame // innermost first
	Source        []SourceLine // around the first of Stack, if it is part of a cause or the main suspect
	Lead          bool         // it is part of the cause, is the main suspect if none is confirmed, or decides the fate of a value

	Failing, Passing lab.Rate // the runs that have it, if they were compared

	printed string // the line of output that it quotes, or ""
	rank    rank   // as a key line
	foreign bool   // its time is of a run that is not nearly the same, so it gets no line of its own
}

// Evidence returns the causes, what failing runs share, the lives of values, and what machines did before the
// needed faults.
func (r *Report) Evidence() (all []Evidence) {
	all = r.evidenceOfCauses()
	if len(r.Shared) > 0 {
		e := r.comparison(fmt.Sprintf("Suspects: what %s share, and passing ones lack", plural.Of(r.Failing, "failing run")))
		for _, s := range r.Shared {
			f := r.finding(s.Sighting, sharedRank)
			f.Failing, f.Passing = lab.Rate{Hits: s.Failing, Runs: s.OfFailing}, lab.Rate{Hits: s.Passing, Runs: s.OfPassing}
			if s.Likeliest {
				f.Source, f.rank, f.Lead = r.sourceAround(s.Pos), causeRank, len(r.Diagnosis.Confirmed()) == 0
			}
			e.Findings = append(e.Findings, f)
		}
		all = append(all, e)
	}
	for i := range r.Lives {
		all = append(all, r.evidenceOf(&r.Lives[i]))
	}
	for _, m := range r.Moments {
		e := r.comparison(fmt.Sprintf("The last that %s did before it ended", m.Machine))
		if m.Step >= 0 {
			e.Title = fmt.Sprintf("The last that %s did before step %d", m.Machine, m.Step)
		}
		for _, s := range m.Last {
			e.Findings = append(e.Findings, r.finding(s, contextRank))
		}
		all = append(all, e)
	}
	return all
}

func (r *Report) evidenceOf(l *life.Life) Evidence {
	e := Evidence{Title: l.Title(), Notes: slices.Concat([]string{l.Conclusion}, l.Doubts)}
	for _, event := range l.Events {
		f := &Finding{Kind: ValueLine, At: event.At, Machine: event.Machine, Value: l.Value, Stack: event.Callers, Lead: event.Decisive, rank: contextRank, foreign: r.OtherLives}
		event.Callers = nil
		f.Text = event.Line()
		switch {
		case event.Kind == life.Omitted:
			f.Kind, f.Text = "", event.Text
		case event.Decisive:
			f.rank = causeRank
		case slices.Contains(telling, event.Kind):
			f.rank = sharedRank
		}
		e.Findings = append(e.Findings, f)
	}
	return e
}

// telling are the events of a value that matter more than its way through the network.
var telling = []life.Kind{life.Written, life.Synced, life.Destroyed, life.Restored, life.Dropped}

func (r *Report) comparison(title string) Evidence {
	e := Evidence{Title: title}
	if r.NearRun {
		e.Notes = []string{"Times are approximate: an experiment changes the run."}
	} else if r.OtherRun {
		e.Notes = []string{"These times are of another failing run: an experiment changes this one. Links lead to the same line in this one, or else to the same time."}
	}
	return e
}

func (r *Report) finding(s trait.Sighting, rank rank) *Finding {
	return &Finding{Kind: FindingLine, At: s.At, Machine: s.Machine, Text: s.Text, printed: s.Printed, Stack: s.Frames(), rank: rank, foreign: r.OtherRun && !r.NearRun}
}
