package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/verdict"
	"github.com/ijongo/ijongo/internal/command/account"
	"github.com/ijongo/ijongo/internal/fleet/bucket"
	"github.com/ijongo/ijongo/internal/fleet/shard"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func runStatus(ctx context.Context, args []string, stdout, _ io.Writer) error {
	flags := flag.NewFlagSet("status", flag.ContinueOnError)
	asJSON := flags.Bool("json", false, "print a JSON object for each directory")
	ui := flags.Bool("ui", false, "follow the search in a full-screen view; press q to leave")
	why := flags.Bool("why", false, "print only which annotations helped the search")
	accounts := flags.Bool("account", false, "print only the full account of what the search has tested, and where its CPU time has gone")
	byVerdict := flags.Bool("verdict", false, "exit with the exit code of the search, whichever version of the runtime go.mod requires")
	markdown := flags.Bool("markdown", false, "print the result of a store as Markdown")
	job := flags.String("job", "", "show the job `ID` of a store (default $"+shard.EnvJob+", or the job that started last)")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	if flags.NArg() == 0 {
		return errors.New("ijongo status: no directory (name a campaign directory, such as .ijongo/FuzzXxx)")
	}
	switch inStore := slices.ContainsFunc(flags.Args(), bucket.IsURL); {
	case inStore && (flags.NArg() > 1 || *ui || *why || *accounts || *asJSON && *markdown):
		return errors.New("ijongo status: a store is shown alone, as text, -json or -markdown")
	case inStore:
		return printStoreStatus(ctx, flags.Arg(0), *job, *asJSON, *markdown, stdout)
	case *markdown || *job != "":
		return errors.New("ijongo status: -markdown and -job are for a store (give its URL)")
	case *accounts && (*why || *ui):
		return errors.New("ijongo status: -account with -why or -ui (write one of them)")
	case *ui && flags.NArg() > 1:
		return errors.New("ijongo status: -ui shows one directory")
	case *ui:
		if err := follow(ctx, stdout, flags.Arg(0)); err != nil {
			return fmt.Errorf("ijongo status: %w", err)
		}
		return nil
	}
	var damaged []error
	var sum verdict.Verdict
	for _, dir := range flags.Args() {
		all, err := campaign.ReadStatus(dir)
		if err != nil {
			return fmt.Errorf("ijongo status: %w", err)
		}
		for _, s := range all {
			if *byVerdict || s.Start != nil && slices.Contains(s.Start.Defaults, wire.StatusVerdict) {
				sum = sum.And(verdict.Verdict(s.Verdict()))
			}
			switch {
			case *asJSON:
				err = json.NewEncoder(stdout).Encode(s)
			case *accounts:
				err = printAccount(stdout, s)
			case *why && s.Why == nil:
				err = fmt.Errorf("ijongo status: %s: it is not known yet which annotations helped", filepath.Join(s.Dir, s.Name))
			case *why:
				err = printWhy(stdout, s.Why)
			default:
				err = printStatus(stdout, s, time.Now())
			}
			if err != nil {
				return err
			}
		}
		if !*asJSON && !*why && !*accounts {
			if err := printFailures(stdout, all[0].Failures); err != nil {
				return err
			}
		}
		for _, d := range all[0].Damaged {
			damaged = append(damaged, d)
		}
	}
	if len(damaged) > 0 || *why || *accounts { // neither of these reports is a result
		return errors.Join(damaged...)
	}
	return exitBy(sum)
}

// printStatus prints a summary of a campaign.
func printStatus(w io.Writer, s *campaign.Status, now time.Time) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "%s of %s in %s: %s\n", s.Target, s.Package, filepath.Join(s.Dir, s.Name), s.State())
	row := func(name, format string, args ...any) {
		fmt.Fprintf(t, "  %s\t%s\n", name, fmt.Sprintf(format, args...))
	}
	if s.Start != nil {
		row("begun", "%s, seed %d%s", s.Start.Time.Local().Format(time.DateTime), s.Start.Seed, with(s.Start.Engine))
	}
	if p := s.Progress; p != nil {
		if v := s.Verdict(); v != "" {
			row("verdict", "%s", verdictText(v, s))
		}
		row("elapsed", "%v%s, last report %v ago", p.Elapsed.Round(time.Second), earlier(s.Before.Elapsed > 0, s.Before.Elapsed.Round(time.Second)), now.Sub(s.Updated).Round(time.Second))
		row("runs", "%d%s, %s by %s, %d events", p.Runs, earlier(s.Before.Runs > 0, s.Before.Runs), p.Rate(), plural.Of(workers(s), "worker"), p.Events)
		row("corpus", "%s%s", plural.Of(p.Corpus, "entry"), lastFind(p))
		if n := len(current(s.Failures)); s.Ended && p.Failures != n {
			row("found", "%s; the directory has %d", plural.Of(p.Failures, "failure"), n)
		}
		for _, a := range p.Aside {
			row(a.Title(), "%s", asideText(a, s.Dir, asIs))
		}
		if p.Unexamined > 0 && p.Verdict == "" { // of a release that only counted them
			row("not examined", "%s, which may have another cause", plural.Of(p.Unexamined, "failing run"))
		}
		if text := undecided(p.Workloads, p.Runs); text != "" {
			row("checks", "%s", text)
		}
		for _, line := range noteLines(p.Workloads, p.Runs) {
			row("note", "%s", line)
		}
		for _, line := range account.Workloads(p.Workloads) {
			row("operations", "%s", quote.Line(line))
		}
		row("covered", "%s", covered(p))
		for _, g := range p.Groups {
			row("", "%s %d of %d, %s", g.Title(), g.Covered, g.Wanted, plural.Of(g.Wanted-g.Covered, "hole"))
		}
		if p.Sweep != nil {
			row("sweep", "%v", p.Sweep)
		}
		if len(p.Crosses) > 0 {
			row("crosses", "%s", crossesText(p.Crosses, pathArg(filepath.Join(s.Dir, s.Name))))
		}
		if p.AFL != nil {
			row("afl-fuzz", "%v, %s of the queue, %d imported", p.AFL, plural.Of(p.AFL.Cycles, "cycle"), p.AFL.Imported)
			row("restarts", "%d", p.Restarts)
			return t.Flush()
		}
		if p.Steering != nil {
			row("steering", "%s", account.Injections(p.Steering))
		}
		row("best", "%s", cmp.Or(best(p), "none"))
		row("finds", "%s", cmp.Or(p.NewIn(), "none"))
		row("arms", "%s", cmp.Or(arms(p.Arms), "none"))
		accountRows(row, p.Account)
		row("second runs", "%s", steady(p))
		row("muted", "%s", cmp.Or(strings.Join(p.Muted, ", "), "none"))
		if len(p.Forgotten) > 0 {
			row("forgotten", "%s: instances, because there were more than 256 at once", strings.Join(p.Forgotten, ", "))
		}
		row("restarts", "%d", p.Restarts)
	}
	return t.Flush()
}

// verdictText returns the verdict of a campaign with its reasons.
func verdictText(v string, s *campaign.Status) string {
	switch p := s.Progress; {
	case len(p.Doubts) > 0:
		return v + ": " + strings.Join(p.Doubts, "; ")
	case v == string(verdict.Inconclusive):
		return v + ": the search has not finished"
	case v == string(verdict.Passed) && p.Unchecked:
		return v + ", but " + unchecked
	}
	return v
}

// current returns the failures that are not fixed.
func current(failures []*campaign.Failure) []*campaign.Failure {
	return slices.DeleteFunc(slices.Clone(failures), func(f *campaign.Failure) bool { return !f.Fixed.IsZero() })
}

// printFailures lists failures by what they violate.
func printFailures(w io.Writer, failures []*campaign.Failure) error {
	distinct := slices.DeleteFunc(slices.Clone(failures), func(f *campaign.Failure) bool { return f.SymptomOf != "" })
	n, fixed := len(current(distinct)), ""
	if n < len(distinct) {
		fixed = fmt.Sprintf(", and %d fixed", len(distinct)-n)
	}
	fmt.Fprintf(w, "  failures     %d%s\n", n, fixed)
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	byKey := func(a, b *campaign.Failure) int {
		return cmp.Or(strings.Compare(a.Key, b.Key), strings.Compare(a.Name, b.Name))
	}
	for _, f := range slices.SortedFunc(slices.Values(failures), byKey) {
		fmt.Fprintf(t, "    %s\t%s\t%s\t%s\t%s\n", f.Fault, quote.Line(f.Key), f.Confirmation(), f.Length(),
			strings.TrimSpace(near(fileOf(f))+"  "+quote.Line(causeOf(f))))
	}
	return t.Flush()
}

// workers is the number of workers that run, or ran.
func workers(s *campaign.Status) int {
	if s.Running || s.Start == nil {
		return s.Progress.Workers
	}
	return s.Start.Workers
}

// with names the engine, unless it is our own.
func with(engine string) string {
	if engine == "" {
		return ""
	}
	return ", with " + engine
}

// earlier follows a figure of the last campaign, if there were others.
func earlier(were bool, figure any) string {
	if !were {
		return ""
	}
	return fmt.Sprintf(" after %v of earlier searches", figure)
}

func lastFind(p *campaign.Progress) string {
	if p.LastFind == 0 {
		return ""
	}
	return fmt.Sprintf(", the last after %v", p.LastFind.Round(time.Second))
}

// steady says how many second runs were like the first, and what has differed.
func steady(p *campaign.Progress) string {
	text := "none"
	if p.Checked > 0 {
		text = fmt.Sprintf("%.1f %% the same", 100*p.Steady())
	}
	if len(p.Unstable) > 0 {
		text += ", not: " + strings.Join(p.Unstable, ", ")
	}
	return text
}

func covered(p *campaign.Progress) string {
	text := plural.Of(p.Edges, "edge")
	if p.AFL == nil {
		text += ", " + plural.Of(p.Values, "value") + ", " + plural.Of(p.Cells, "cell")
	}
	if p.Wanted > 0 {
		text += fmt.Sprintf(", %d of %d bins", p.Bins, p.Wanted)
	}
	return text
}

func best(p *campaign.Progress) string {
	var list []string
	for _, b := range p.Best {
		list = append(list, fmt.Sprintf("%s %s: %s", b.Verb, b.Name, b.Value))
	}
	return strings.Join(list, ", ")
}

func arms(list []wire.Arm) string {
	var out []string
	for _, a := range list {
		out = append(out, fmt.Sprintf("%s %.0f %% (%s)", a.Name, 100*a.Share, plural.Of(a.Finds, "find")))
	}
	return strings.Join(out, ", ")
}
