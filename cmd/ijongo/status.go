package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/fleet"
	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

func runStatus(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	flags := newFlags("status")
	asJSON := flags.Bool("json", false, "print a JSON object for each directory")
	ui := flags.Bool("ui", false, "follow the search in a full-screen view; press q to leave")
	why := flags.Bool("why", false, "print only which annotations helped the search")
	accounts := flags.Bool("account", false, "print only the full summary of what the search has tested, and where its CPU time has gone")
	byVerdict := flags.Bool("verdict", false, "exit with the exit code of the search with -why and -account too")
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
	isResult := *byVerdict || !*why && !*accounts
	for _, dir := range flags.Args() {
		all, err := folder.ReadStatus(dir)
		if err != nil {
			return fmt.Errorf("ijongo status: %w", err)
		}
		sum = sum.And(folder.VerdictOf(all))
		for _, s := range all {
			switch {
			case *asJSON:
				err = json.NewEncoder(stdout).Encode(s)
			case *accounts && (s.Progress == nil || s.Progress.Account == nil):
				err = fmt.Errorf("ijongo status: %s has no summary: its search has not reported yet, or was made by afl-fuzz or an earlier ijongo", filepath.Join(s.Dir, s.Name))
			case *accounts:
				err = write(stdout, report.Account(s))
			case *why && s.Why == nil:
				err = fmt.Errorf("ijongo status: %s: it is not known yet which annotations helped", filepath.Join(s.Dir, s.Name))
			case *why:
				err = printWhy(ctx, s, stdout)
			default:
				err = write(stdout, report.Status(s))
			}
			if err != nil {
				return err
			}
		}
		if !*asJSON && !*why && !*accounts {
			if err := write(stdout, report.Failures(all[0].Failures)); err != nil {
				return err
			}
		}
		if isResult {
			logOutstanding(all, stderr)
		}
		for _, d := range all[0].Damaged {
			damaged = append(damaged, d)
		}
	}
	if len(damaged) > 0 || !isResult {
		return errors.Join(damaged...)
	}
	return exitBy(sum)
}

// logOutstanding says why the exit code is not 0, if no search of a directory says so.
func logOutstanding(all []*folder.Status, stderr io.Writer) {
	if slices.ContainsFunc(all, func(s *folder.Status) bool { return s.Verdict().ExitCode() != 0 }) {
		return
	}
	for _, f := range folder.Outstanding(all) {
		logTo(stderr, "no search has shown that %s is fixed (search with the flags that have found it, or delete that directory)", near(f.Dir))
	}
}

// printStoreStatus prints the result of a job, and returns what makes the exit code.
func printStoreStatus(ctx context.Context, url, job string, asJSON, markdown bool, stdout io.Writer) error {
	s, err := fleet.ReadJob(ctx, url, job)
	if err != nil {
		return fmt.Errorf("ijongo status: %w", err)
	}
	st, err := report.ReadStore(ctx, s)
	if err != nil {
		return fmt.Errorf("ijongo status: %s: %w", s.URL, err)
	}
	switch {
	case asJSON:
		err = json.NewEncoder(stdout).Encode(st)
	case markdown:
		err = write(stdout, doc.Markdown(st.Report))
	default:
		err = write(stdout, doc.Text(st.Report))
	}
	if err != nil {
		return err
	}
	return exitBy(st.Verdict)
}

func printWhy(ctx context.Context, s *folder.Status, w io.Writer) error {
	sources, err := campaignSources(ctx, s.Dir)
	if err != nil {
		return err
	}
	return write(w, report.Why(s.Why, sources))
}
