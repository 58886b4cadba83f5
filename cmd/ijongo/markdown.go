package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/source"
	"github.com/ijongo/ijongo/internal/command/account"
	"github.com/ijongo/ijongo/internal/failure/explain"
	"github.com/ijongo/ijongo/internal/failure/symptom"
	"github.com/ijongo/ijongo/story"
)

// mostInput is the longest input that a comment has, in bytes of its text.
const mostInput = 4000

// markdown prints a campaign as a comment for a pull request: what fails, with all that it
// takes to repeat it elsewhere.
func (o *reporter) markdown(r *campaign.Result) error {
	var b strings.Builder
	fmt.Fprintf(&b, "`%s` ran %s in %v", o.target.Name, plural.Of(r.Runs, "time"), r.Elapsed.Round(time.Second))
	if o.aim.Places > 0 {
		fmt.Fprintf(&b, ", aimed at %s", plural.Of(o.aim.Places, "place"))
	}
	b.WriteString("." + markdownConclusion(r))
	if text := undecided(r.Workloads, r.Runs); text != "" {
		b.WriteString("\n\n" + quote.Markdown(text))
	}
	for _, line := range noteLines(r.Workloads, r.Runs) {
		b.WriteString("\n\n" + quote.Markdown(line))
	}
	b.WriteString("\n")
	for i, a := range r.Aside {
		if i == 0 {
			b.WriteString("\n")
		}
		fmt.Fprintf(&b, "- %s: %s\n", a.Title(), asideText(a, o.target.Dir, quote.Code))
	}
	for _, f := range r.Found {
		if err := o.markdownFailure(&b, f); err != nil {
			return err
		}
	}
	lines, err := o.differences(r)
	if err != nil {
		return err
	}
	if len(lines) > 0 {
		b.WriteString("\nAt these places:\n\n")
	}
	for _, line := range lines {
		fmt.Fprintf(&b, "- %s\n", quote.Markdown(line))
	}
	b.WriteString(markdownAccount(account.Of(&r.Progress)))
	_, err = o.stdout.Write([]byte(b.String()))
	return err
}

// mostAccount is the longest account that a comment has, in bytes.
const mostAccount = 8000

// markdownAccount returns the short form of an account, and folded away the long one.
func markdownAccount(a account.Account) string {
	short, long := a.Short(), a.Long()
	text := "\nWhat the search has tested:\n\n" + quote.Fence("text", strings.TrimSuffix(short, "\n")) + "\n"
	if long == short {
		return text
	}
	long = quote.Cut(strings.TrimSuffix(long, "\n"), mostAccount)
	return text + "\n<details><summary>All of it, with the holes</summary>\n\n" + quote.Fence("text", long) + "\n\n</details>\n"
}

func (o *reporter) markdownFailure(b *strings.Builder, f *campaign.Failure) error {
	title, message := f.Key, f.Text
	if f.Scenario != "" {
		title, message = symptom.Headline(f.Key, f.Oracle, f.Text), symptom.Text(symptom.Message(f.Text, symptom.AllCalls))
	}
	fmt.Fprintf(b, "\n### %s\n", quote.Markdown(title))
	if len(f.Diagnosis.Confirmed()) > 0 {
		lines := explain.CauseLines(f.Diagnosis, o.sources, reportedCallers)
		fmt.Fprintf(b, "\n**Cause:** %s\n\n%s\n", quote.Sentence(lines[0]), quote.Fence("text", source.Public(strings.Join(lines[1:], "\n"))))
	}
	fmt.Fprintf(b, "\n%s\n", quote.Fence("text", source.Public(strings.TrimSuffix(message, "\n"))))
	for _, r := range append(remarks(f), causeRemarks(f)...) {
		fmt.Fprintf(b, "\n**%s:** %s\n", r.label, quote.Markdown(r.text))
	}
	if len(f.Timeline) > 0 {
		fmt.Fprintf(b, "\n<details><summary>What happens, in %s</summary>\n\n", f.Length())
		var drawn strings.Builder
		if err := story.Of(f.Records, f.Timeline).Brief(explain.FirstRows, explain.LastRows).Write(&drawn, func(int) string { return "" }); err != nil {
			return err
		}
		fmt.Fprintf(b, "%s\n\n</details>\n", quote.Fence("text", drawn.String()))
	}
	if f.Scenario != "" {
		file := "testdata/scenarios/" + o.target.Name + "/" + f.Name + campaign.ScenarioExt
		o.markdownRepeat(b, file, quote.Shell("ijongo", "replay", file), f.Scenario)
		return nil
	}
	input, err := os.ReadFile(filepath.Join(f.Dir, "input.go-fuzz"))
	if err != nil {
		return err
	}
	if len(input) > mostInput {
		return nil
	}
	file := "testdata/fuzz/" + o.target.Name + "/" + f.Name
	how := quote.Shell("go", "test", "-run="+o.target.Name+"/"+f.Name)
	if !o.plain(f) {
		how = quote.Shell("ijongo", "replay", file)
	}
	o.markdownRepeat(b, file, how, string(input))
	return nil
}

func (o *reporter) markdownRepeat(b *strings.Builder, file, how, input string) {
	fmt.Fprintf(b, "\nTo reproduce it, write this to %s in %s, and run %s there:\n\n%s\n",
		quote.Code(file), quote.Code(o.target.Package.ImportPath), quote.Code(how), quote.Fence("", input))
}
