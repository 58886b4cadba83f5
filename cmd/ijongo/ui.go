package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/ijongo/ijongo/cmd/ijongo/screen"
	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/gobuild/source"
)

// errNoScreen is the error of -ui without a terminal.
var errNoScreen = errors.New("-ui: standard output is not a terminal (leave -ui out, or use -json)")

// onScreen is campaign.Run with a full-screen view. Log lines are shown at the bottom, and
// printed after the end.
func (o *reporter) onScreen(ctx context.Context, c campaign.Config) (*campaign.Result, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	place := fmt.Sprintf("seed %d, %s, campaign directory %s", c.Seed, plural.Of(c.Workers, "worker"), near(o.Target.Dir))
	s := screen.New(unescaped(o.stdout), o.Target.Name+" of "+o.Target.Package.ImportPath, place, stop)
	var notes bytes.Buffer
	logf := o.Target.Logf
	c.Logf = logger(io.MultiWriter(s, &notes))
	o.Target.Logf = c.Logf
	c.Progress = s.Progress
	show := func(f *folder.Failure) { s.Report(f, report.Finding(f, o.Sources)) }
	c.Minimized, c.Updated = show, show
	c.Failed = func(f *folder.Failure) {
		o.Failed(f) // or the log would still say that it is being confirmed
		show(f)
	}
	var result *campaign.Result
	var failed error
	var running sync.WaitGroup
	running.Go(func() {
		defer fatal.OnPanic()
		result, failed = campaign.Run(ctx, c)
		s.Close()
	})
	if err := s.Run(); err != nil {
		return nil, fmt.Errorf("ijongo fuzz: -ui: %w", err)
	}
	running.Wait()
	o.Target.Logf = logf
	_, err := notes.WriteTo(o.stderr)
	return result, errors.Join(failed, err)
}

// followEvery is how often the directory is read.
const followEvery = time.Second

// follow shows the campaign in a directory on the full screen until a key ends the view. The
// campaign is not affected.
func follow(ctx context.Context, stdout io.Writer, dir string) error {
	if !isTerminal(stdout) {
		return errNoScreen
	}
	status, err := liveliest(dir)
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	s := screen.New(unescaped(stdout), status.Target+" of "+status.Package, near(dir), stop)
	failed := make(chan error, 1)
	go func() {
		defer fatal.OnPanic()
		failed <- feed(ctx, s, dir)
		s.Close()
	}()
	if err := s.Run(); err != nil {
		return err
	}
	stop()
	return <-failed
}

// liveliest is the campaign in dir that has reported last.
func liveliest(dir string) (*folder.Status, error) {
	all, err := folder.ReadStatus(dir)
	if err != nil {
		return nil, err
	}
	return slices.MaxFunc(all, func(a, b *folder.Status) int { return a.Updated.Compare(b.Updated) }), nil
}

// campaignSources returns what finds the files that the positions in a campaign directory name.
func campaignSources(ctx context.Context, dir string) (*source.Finder, error) {
	info, err := folder.ReadInfo(dir)
	if err != nil {
		return nil, err
	}
	pkg, err := filepath.Abs(info.PackageDir(dir))
	if err != nil {
		return nil, err
	}
	return source.New(ctx, fspath.Nearest(pkg, "go.mod")), nil
}

func feed(ctx context.Context, s *screen.Screen, dir string) error {
	sources, err := campaignSources(ctx, dir)
	if err != nil {
		return err
	}
	tick := time.Tick(followEvery)
	for {
		status, err := liveliest(dir)
		if err != nil {
			return err
		}
		s.State(status.State())
		if status.Progress != nil {
			s.Progress(*status.Progress)
		}
		for _, f := range report.Current(status.Failures) {
			s.Report(f, report.Finding(f, sources))
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick:
		}
	}
}
