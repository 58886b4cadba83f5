package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/fleet/mirror"
	"github.com/ijongo/ijongo/cmd/internal/report"
	page "github.com/ijongo/ijongo/cmd/internal/report/coverpage"
	"github.com/ijongo/ijongo/cmd/internal/report/summary"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/gobuild/source"
)

// writeHTML writes the report of a profile that was read from paths. The report of a
// single campaign has its growth and failures.
func writeHTML(ctx context.Context, w io.Writer, p *cover.Profile, paths []string) error {
	sources := sourcesOf(ctx, p, paths)
	d := page.Data{
		Title: p.Module, Profile: p, Source: sources.Read,
		Path:    func(file string) string { return shownPath(sources, file) },
		Command: func(first string) string { return again(paths, first) },
	}
	if len(paths) == 1 {
		if err := addCampaign(&d, campaignDir(paths[0]), sources); err != nil {
			return err
		}
	}
	return page.Write(w, d)
}

// campaignDir returns the directory of a profile, which may be named by its file.
func campaignDir(path string) string {
	if dir := filepath.Dir(path); filepath.Clean(path) == cover.ProfileIn(dir) {
		return dir
	}
	return path
}

// addCampaign adds the growth and the failures of the campaign in dir, if there is
// one.
func addCampaign(d *page.Data, dir string, sources *source.Finder) error {
	info, err := folder.ReadInfo(dir)
	if err != nil {
		return notThere(err)
	}
	d.Title = info.Target + " of " + info.Package
	if job, err := mirror.ResultOf(dir); err != nil {
		return err
	} else if job != nil {
		d.Title += ", " + job.Tally()
	}
	progress, err := folder.LoadProgress(dir)
	if notThere(err) != nil {
		return err
	}
	for _, p := range progress {
		d.Samples = append(d.Samples, sampleOf(p))
	}
	if err := addAccount(d, dir); err != nil {
		return err
	}
	failures, err := folder.LoadFailures(dir)
	if notThere(err) != nil {
		return err
	}
	for _, f := range failures {
		title, text, _ := strings.Cut(strings.ReplaceAll(report.Finding(f, sources), "\n    ", "\n"), "\n")
		note := fmt.Sprintf("fails in %d of %s, %s, %d before shrinking", f.Hits, plural.Of(f.Runs, "run"), f.Length(), f.Found)
		list := &d.Failures
		if !f.Fixed.IsZero() {
			list, note = &d.Fixed, "fixed: it no longer failed on "+f.Fixed.Format(time.DateOnly)
		}
		for _, damage := range f.Damaged {
			note += "; " + damage.Error()
		}
		*list = append(*list, page.Failure{
			Title: title, Key: f.Key, Text: source.Public(text), Timeline: f.Timeline, Records: f.Records, Note: note,
			Command: selfCommand("replay", pathArg(filepath.Join(f.Dir, "input"))),
		})
	}
	return nil
}

// addAccount adds that of the last search in dir, as far as it has come.
func addAccount(d *page.Data, dir string) error {
	all, err := folder.ReadStatus(dir)
	if err != nil || all[0].Progress == nil || all[0].Progress.Tested == nil && all[0].Progress.Account == nil {
		return err
	}
	p := all[0].Progress
	for label, text := range summary.OnPage(p).All() {
		d.Account = append(d.Account, page.Fact{Label: label, Text: text})
	}
	if p.Tested != nil {
		d.Missed = p.Tested.Largest
	}
	return nil
}

// notThere returns err, or nil if it says that a file does not exist.
func notThere(err error) error {
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		return nil
	}
	return err
}

func sampleOf(p progress.Progress) page.Sample {
	s := page.Sample{Elapsed: p.Elapsed, Runs: p.Runs, Failures: p.Failures, Arms: p.Arms}
	for _, c := range []page.Count{
		{Name: "corpus", N: uint64(p.Corpus)}, {Name: "edges", N: uint64(p.Edges)}, {Name: "values", N: uint64(p.Values)},
		{Name: "cells", N: uint64(p.Cells)}, {Name: "bins", N: uint64(p.Bins)},
	} {
		if c.N > 0 {
			s.Counts = append(s.Counts, c)
		}
	}
	for _, b := range p.Best {
		s.Best = append(s.Best, page.Best(b))
	}
	return s
}
