package explain

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// KeyLines is how many lines of a timeline are chosen as those that matter.
const KeyLines = 20

// A Line is a record of a cluster's run, a change of a state, or a finding at its place among them.
type Line struct {
	wire.Record
	Findings []*Finding // the findings that the line shows
	Key      bool

	rank rank
}

// A rank says how much a line matters, the most first.
type rank int

const (
	failureRank rank = iota // the violation, or the beginning of a panic
	stepRank                // a step that the failure needs
	causeRank               // its cause, its main suspect, or the end of a value
	stageRank               // a stage of a suspicion
	accusedRank             // an operation that the failure names, or a goroutine that waits for a lock
	diskRank                // what a power cut has lost
	sharedRank              // what failing runs share, or what a value went through
	spareRank               // a step that the failure may not need
	machineRank             // a machine ends or starts
	contextRank             // what a machine did before a needed step, or prints after it
	printedRank             // what else was printed before the end
	ordinary                // no key line
)

// mostOfRank is how many lines of one rank are chosen before the next rank has its turn.
const mostOfRank = 6

// Lines returns the timeline of a cluster with the changes of its states and with some evidence, in
// order of time.
func (r *Report) Lines(evidence []Evidence) []Line {
	lines := make([]Line, 0, len(r.Records))
	for _, rec := range r.Records {
		if n := len(lines); n > 0 { // remarks at the end have no time
			rec.At = max(rec.At, lines[n-1].At)
		}
		lines = append(lines, Line{Record: rec, rank: ordinary})
	}
	r.rankRecords(lines)
	rankOutput(lines)
	var added []Line
	for _, s := range r.Spans {
		if s.Kind == wire.SpanState {
			added = append(added, Line{At: s.At, Kind: wire.Changed, Machine: s.Machine, Text: s.Name + " becomes " + s.Text, rank: ordinary})
		}
	}
	for _, e := range evidence {
		added = append(added, place(e.Findings, lines)...)
	}
	lines = append(added, lines...) // a cause comes before the fault at its instant
	slices.SortStableFunc(lines, ordered.By(func(a Line) time.Duration { return a.At }))
	markKeys(lines)
	return lines
}

// place attaches findings to the lines that they quote, and returns new lines for the other findings. A new
// line is shifted in time as much as a quoted line near it, so that the findings keep their order.
func place(findings []*Finding, lines []Line) (added []Line) {
	quoted := map[*Finding]*Line{}
	for _, f := range findings {
		if l := lineOf(lines, f); l != nil {
			quoted[f], l.Findings, l.rank = l, append(l.Findings, f), min(l.rank, f.rank)
		}
	}
	for _, f := range findings {
		if quoted[f] != nil || f.foreign || f.Kind == "" {
			continue
		}
		l := Line{Record: f.record(), Findings: []*Finding{f}, rank: f.rank}
		if f := ordered.Find(findings, func(g *Finding) bool { return quoted[g] != nil && g.Machine == f.Machine && withinDrift(g.At, f.At) }); f != nil {
			l.At = max(0, l.At+quoted[f].At-f.At)
		}
		added = append(added, l)
	}
	return added
}

// record returns the line of a finding. Brackets tell it from what machines print.
func (f *Finding) record() wire.Record {
	return wire.Record{At: f.At, Kind: f.Kind, Machine: f.Machine, Text: "[" + cmp.Or(f.Value, "finding") + "] " + f.Located()}
}

// Located returns the text of a finding after its place in the code.
func (f *Finding) Located() string {
	if len(f.Stack) == 0 {
		return f.Text
	}
	return fmt.Sprintf("%s (%s): %s", f.Stack[0].Func, path.Base(f.Stack[0].Pos), f.Text)
}

// drift is how far from a finding its line may be. Recording a census takes some simulated time.
const drift = 10 * time.Millisecond

func withinDrift(a, b time.Duration) bool { return (a - b).Abs() <= drift }

// lineOf returns the nearest line that a finding quotes, or nil. A finding from another run matches a printed
// line whatever its numbers, its time and its machine.
func lineOf(lines []Line, f *Finding) (nearest *Line) {
	text, printed := cmp.Or(f.printed, f.Text), f.printed != ""
	quotes := func(l *Line) bool {
		return withinDrift(l.At, f.At) && l.Machine == f.Machine && strings.TrimSpace(l.Text) == text
	}
	if like := strings.Map(dropDigit, text); f.foreign {
		quotes = func(l *Line) bool {
			return printed && l.Kind == wire.Printed && strings.Map(dropDigit, strings.TrimSpace(l.Text)) == like
		}
	}
	for i := range lines {
		if l := &lines[i]; f.Kind != "" && quotes(l) && (nearest == nil || (l.At-f.At).Abs() < (nearest.At-f.At).Abs()) {
			nearest = l
		}
	}
	return nearest
}

// printLag is how much later the simulator dates a line of output than a record of the same instant.
const printLag = time.Nanosecond

// rankRecords ranks lines by what they say themselves. It dates a violation after the output that led to it.
func (r *Report) rankRecords(lines []Line) {
	named := map[string]bool{}
	for text := range strings.Lines(r.Text) {
		named[strings.TrimSpace(text)] = true
	}
	delete(named, "")
	for i := range lines {
		switch l := &lines[i]; {
		case l.Kind == wire.Violation:
			l.rank, l.At = failureRank, l.At+printLag+1
		case l.Kind == wire.Unlabeled && (i == 0 || lines[i-1].Kind != wire.Unlabeled):
			l.rank = failureRank
		case l.IsStage():
			l.rank = stageRank
		case l.Kind == wire.Injected && r.Needed(l.Step):
			l.rank = stepRank
		case l.Kind == wire.Injected:
			l.rank = spareRank
		case l.Kind == wire.Printed && named[l.Text], l.Kind == wire.Remark && l.Name == wire.RemarkWaiters:
			l.rank = accusedRank
		case l.Kind == wire.Disk:
			l.rank = diskRank
		case l.Kind == wire.Lifecycle && l.Name != "":
			l.rank = machineRank
		}
	}
}

// rankOutput ranks the lines that a server prints for the first time. Lines that differ only in their numbers
// count as one. It favors the first such lines after a needed step, and the last ones of the run.
func rankOutput(lines []Line) {
	seen, news := map[string]bool{}, 0
	var output []*Line
	for i := range lines {
		l := &lines[i]
		if l.rank == stepRank {
			news = mostOfRank / 2
		}
		if l.Kind != wire.Printed || l.Machine == scenario.Clients {
			continue
		}
		if key := l.Machine + " " + strings.Map(dropDigit, l.Text); !seen[key] {
			seen[key], output = true, append(output, l)
			if news > 0 {
				l.rank, news = min(l.rank, contextRank), news-1
			}
		}
	}
	for _, l := range output[max(0, len(output)-KeyLines):] {
		l.rank = min(l.rank, printedRank)
	}
}

func dropDigit(r rune) rune {
	if '0' <= r && r <= '9' {
		return -1
	}
	return r
}

// Needed reports whether the failure is clearly less frequent without a step. Without a study it reports
// whether the run passes then.
func (r *Report) Needed(step int) bool {
	if r.Study == nil && r.Diagnosis != nil {
		return slices.Contains(r.Diagnosis.Needed, step)
	}
	return r.Study != nil && r.Study.NeedsStep(step)
}

// markKeys marks the lines of the best ranks. Within a rank the later ones are nearer to the failure.
func markKeys(lines []Line) {
	type candidate struct {
		*Line
		round int
	}
	var candidates []candidate
	count := map[rank]int{}
	for i := len(lines) - 1; i >= 0; i-- {
		if l := &lines[i]; l.rank < ordinary {
			c := candidate{l, count[l.rank] / mostOfRank}
			count[l.rank]++
			if l.rank == stepRank {
				c.round = 0
			} else if l.rank >= contextRank {
				c.round++
			}
			candidates = append(candidates, c)
		}
	}
	slices.SortStableFunc(candidates, func(a, b candidate) int { return cmp.Or(a.round-b.round, int(a.rank-b.rank)) })
	for _, c := range ordered.Head(candidates, KeyLines) {
		c.Key = true
	}
}
