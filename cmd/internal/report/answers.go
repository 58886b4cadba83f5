package report

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// Answers returns what has become of the goals of a search, for the end of its log.
func (o *Search) Answers(r *campaign.Result) string {
	return doc.Text(func(d *doc.Document) {
		d.Sources = o.Sources
		isCutShort := len(r.Found) > 0 && !o.KeepGoing
		addAnswers(d, &r.Progress, o.Target.Dir, isCutShort)
	})
}

// addAnswers adds the funnels, and a table if there may be several answers. With -goal each answer has its funnel.
// Otherwise only those have that are open, unless a failure has cut the search short. Dir is the campaign directory.
func addAnswers(d *doc.Document, p *progress.Progress, dir string, isCutShort bool) {
	defer addBlocks(d, answer.Blocks(p.Answers))
	answers := answer.Others(p.Answers)
	addOtherFailures(d, answers, dir)
	for i := range answers {
		if a := &answers[i]; p.Goal != "" || a.IsOpen() && !isCutShort {
			addFunnel(d, a, dir)
		}
	}
	if len(answers) == 0 || p.Goal != "" && len(answers) == 1 {
		return
	}
	if !d.Markdown {
		d.Table("SUSPICION\tANSWER\tWHY")
	}
	for _, a := range answers {
		reason := doc.F("%s", doc.Words(a.Reason())).If(!a.Asked, " (not asked for)")
		if breaking := a.Breaking(); len(breaking) > 0 {
			reason = reason.Plus(": %s", doc.Code(near(dir, breaking[0].File)))
		}
		var bounds []string
		if !a.Goal.IsOpen() && p.Goal == "" { // or else its funnel has them
			bounds = answer.BoundsOf(a.Goal)
		}
		if d.Markdown {
			d.Item("%s: **%s**, %s%s", doc.Code(a.Name), a.Answer, reason, doc.If(bounds != nil, "; %s", doc.Words(strings.Join(bounds, "; "))))
			continue
		}
		d.Row("%s\t%s\t%s", a.Name, a.Answer, reason)
		for _, line := range bounds {
			d.Row("\t\t%s", line)
		}
	}
}

// addOtherFailures adds a line for each failure that does without some goal, with the stage that it lacks. The answers
// to those goals come after it, so that nobody takes them for the result of the search.
func addOtherFailures(d *doc.Document, answers []answer.Answer, dir string) {
	const mostGoals = 4
	if len(answers) == 0 {
		return
	}
	for i, f := range answers[0].Failures { // each answer lists all of the search
		var lacked []string
		for k := range answers {
			if a := &answers[k]; a.Asked && i < len(a.Failures) && !a.Failures[i].Reached {
				lacked = append(lacked, a.Lacked(a.Failures[i]))
			}
		}
		if lacked != nil {
			d.Gap()
			d.Line("a run fails with %s, %s: %s", doc.Words(f.Key), doc.Words(strings.Join(plural.Some(lacked, mostGoals), ", ")),
				commandOn("replay", filepath.Join(dir, f.File)))
		}
	}
}

// addFunnel adds an answer with the runs at each stage, and why they have got no further.
func addFunnel(d *doc.Document, a *answer.Answer, dir string) {
	d.Gap()
	d.Line("%s", doc.Words(a.Headline()))
	lines := stageLines(a)
	for _, m := range a.Missed {
		lines = append(lines, doc.F("%s%s: %s", m.Text, doc.If(m.Pos != "", " at %s", m.Pos), m.Why))
	}
	for _, line := range answer.BoundsOf(a.Goal) {
		lines = append(lines, doc.F("%s", line))
	}
	if text := a.SharedText(); text != "" {
		lines = append(lines, doc.F("%s", text))
	}
	for _, f := range a.Breaking() {
		lines = append(lines, doc.F("fails: %s", commandOn("replay", filepath.Join(dir, f.File))))
	}
	if run := a.Nearest; run != nil && a.Answer != verdict.Breaks {
		label := "nearest"
		if a.Reached > 0 && !a.Never {
			label = "example"
		}
		lines = append(lines, doc.F("%s: %s", label, commandOn("replay", filepath.Join(dir, run.File))))
	}
	d.Code(lines...)
}

// stageLines has a line for each stage of a suspicion, and one below the first that no run has passed.
func stageLines(a *answer.Answer) (lines []doc.Phrase) {
	if len(a.Stages) == 0 {
		return nil
	}
	const widest = 70 // a longer stage pushes its number to the right
	textWidth, runsWidth := 0, len(fmt.Sprint(a.Stages[0].Runs))
	for _, s := range a.Stages {
		textWidth = max(textWidth, min(len(s.Text), widest))
	}
	for i, s := range a.Stages {
		runs := strings.Repeat(" ", runsWidth-len(fmt.Sprint(s.Runs))) + plural.Of(s.Runs, "run")
		lines = append(lines, doc.F("%2d  %s  %s%s", i+1, fmt.Sprintf("%-*s", textWidth, s.Text), runs,
			doc.If(s.Dropped > 0, ", which had no room for %s", plural.Of(s.Dropped, "attempt"))))
		if s.Why != "" {
			lines = append(lines, doc.F("    %s", s.Why))
		}
	}
	return lines
}
