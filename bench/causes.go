package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/bench/causes"
	"github.com/ijongo/ijongo/cmd/bench/isolate"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// An explaining is a measurement of ijongo explain, in the checkout.
type explaining struct {
	dir, command string
	again, pages bool
}

// explanations explains the failures that its directory lacks, and prints all that is there.
func explanations(flags *flag.FlagSet) action {
	var e explaining
	flags.StringVar(&e.dir, "dir", ".ijongo/causes", "keep the screens and the bug reports in `DIR`")
	flags.StringVar(&e.command, "ijongo", "", "run the command `FILE` (default a new build)")
	flags.BoolVar(&e.again, "again", false, "also explain what has a result")
	flags.BoolVar(&e.pages, "pages", false, "replace the generated part of the pages in docs/found")
	only := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, temporary string) error {
		if isolate.Inside() {
			return isolate.Serve(func(j causes.Job) (causes.Result, error) { return j.Run(ctx) })
		}
		failures, err := causes.Failures(".")
		if err = errors.Join(err, e.prepare(ctx, temporary)); err != nil {
			return err
		}
		var results []causes.Result
		for _, f := range failures {
			if !only.MatchString(f.Name) {
				continue
			}
			switch r, failed := e.explain(ctx, f); {
			case ctx.Err() != nil:
				return errors.New("interrupted (the same command resumes)")
			case failed != nil: // the others take long, so it goes on
				err = errors.Join(err, fmt.Errorf("%s: %w", f.Name, failed))
			default:
				results = append(results, r)
				fmt.Printf("%-32s %6.1f CPU s %3d lines  confirmed: %v\n", f.Name, r.CPU, r.Lines, r.Confirmed)
			}
		}
		fmt.Println(causes.Summary(results))
		return err
	}
}

// prepare makes the directory and the command.
func (e *explaining) prepare(ctx context.Context, temporary string) (err error) {
	if e.command == "" {
		if e.command, err = buildCommand(ctx, temporary); err != nil {
			return err
		}
	}
	if e.command, err = filepath.Abs(e.command); err != nil {
		return err
	}
	return os.MkdirAll(e.dir, 0o777)
}

// explain returns the stored result of a failure, or a new one. It brings its page up to date if that is asked for.
func (e *explaining) explain(ctx context.Context, f causes.Failure) (r causes.Result, err error) {
	j := causes.Job{Failure: f, Command: e.command, Out: filepath.Join(e.dir, f.Name)}
	has, err := store(e.dir).load(f.Name+".json", &r)
	if err == nil && (!has || e.again) {
		// The job has no network.
		if _, err := goenv.From(ctx).With("GOWORK=off").Go(ctx, filepath.Dir(f.Scenario), "mod", "download"); err != nil {
			return r, err
		}
		if r, err = isolate.Call[causes.Result](ctx, "causes", j); err == nil {
			err = store(e.dir).save(f.Name+".json", r)
		}
	}
	if err != nil || !e.pages || f.Page == "" {
		return r, err
	}
	page, errPage := os.ReadFile(f.Page)
	report, errReport := os.ReadFile(j.Out + ".md")
	if err := errors.Join(errPage, errReport); err != nil {
		return r, err
	}
	return r, os.WriteFile(f.Page, []byte(causes.WithReport(string(page), string(report))), 0o644)
}
