package main

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/module"

	"github.com/ijongo/ijongo/internal/fleet/bucket"
	"github.com/ijongo/ijongo/internal/fleet/bucket/cloud"
	"github.com/ijongo/ijongo/internal/fleet/mirror"
	"github.com/ijongo/ijongo/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/results"
)

// A store is the result of a job, as commands read it.
type store struct {
	*shard.Result
	url string // safe to print
}

// readStore reads the result of a job; if job is empty, of $IJONGO_JOB or the last one.
func readStore(ctx context.Context, url, job string) (*store, error) {
	b, err := cloud.Open(ctx, url)
	if err != nil {
		return nil, err
	}
	if job == "" {
		job = os.Getenv(shard.EnvJob)
	}
	r, err := shard.Read(ctx, b, job, time.Now())
	return &store{r, b.String()}, err
}

// A download fills a mirror with what a command needs.
type download func(context.Context, *mirror.Mirror) error

// mirror downloads into the directory of the store below the current one.
func (s *store) mirror(ctx context.Context, stderr io.Writer, fill download) (dir string, err error) {
	if s.Target == shard.Tests {
		return "", fmt.Errorf("%s holds %v (%s shows them, and how to repeat each failure)", s.url, s.Target, selfCommand("status", s.url))
	}
	here, err := os.Getwd()
	if err != nil {
		return "", err
	}
	m := &mirror.Mirror{Dir: filepath.Join(here, results.Home, fmt.Sprintf("store-%.4x", sha256.Sum256([]byte(s.url)))), Result: s.Result}
	if err := results.Make(m.Dir); err != nil {
		return "", err
	}
	if err = m.Describe(ctx, s.packageDir(ctx, here)); err == nil {
		err = fill(ctx, m)
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", s.url, err)
	}
	for _, bad := range m.Bad {
		s.Problems = append(s.Problems, bad.Error())
	}
	for _, problem := range s.Problems {
		fmt.Fprintf(stderr, "ijongo: %s: %s; left out\n", s.url, quote.Line(problem))
	}
	if !s.Complete() {
		why := shardTally(s.Result)
		if n := len(s.Pending()); n > 0 {
			why += "; " + plural.Of(n, "earlier failure") + " pending"
		}
		fmt.Fprintf(stderr, "ijongo: %s is incomplete: %s\n", s.url, why)
	}
	return near(m.Dir), nil
}

// packageDir finds the target's package. Only a replay needs it, and reports if it is not there.
func (s *store) packageDir(ctx context.Context, fallback string) string {
	if source, err := ownSource(io.Discard); err == nil && module.CheckImportPath(s.Package) == nil {
		if pkg, err := source.Find(ctx, s.Package); err == nil {
			return pkg.Dir
		}
	}
	return fallback
}

// localDir returns arg if it is a path. If it is the URL of a store, it returns a directory
// that mirrors it.
func localDir(ctx context.Context, arg string, stderr io.Writer, fill download) (string, error) {
	if !bucket.IsURL(arg) {
		return arg, nil
	}
	s, err := readStore(ctx, arg, "")
	if err != nil {
		return "", err
	}
	return s.mirror(ctx, stderr, fill)
}

// coverageAndFailures is the download of ijongo cover.
func coverageAndFailures(ctx context.Context, m *mirror.Mirror) error {
	if _, err := m.Coverage(ctx); err != nil {
		return err
	}
	return m.Failures(ctx, m.Result.Failures)
}

// everything is the download of ijongo merge.
func everything(ctx context.Context, m *mirror.Mirror) error {
	if _, err := m.Coverage(ctx); err != nil {
		return err
	}
	return errors.Join(m.Corpus(ctx), m.Failures(ctx, slices.Concat(m.Result.Failures, m.Result.Others)))
}

// localFailure returns arg if it is a path. If it is URL#NAME, or the URL of a store with one
// failure, it downloads that failure and returns its directory.
func localFailure(ctx context.Context, arg string, stderr io.Writer) (dir string, err error) {
	if !bucket.IsURL(arg) {
		return arg, nil
	}
	url, name, _ := strings.Cut(arg, "#")
	s, err := readStore(ctx, url, "")
	if err != nil {
		return "", err
	}
	if err := cloud.HideSecrets(); err != nil {
		return "", err
	}
	_, err = s.mirror(ctx, stderr, func(ctx context.Context, m *mirror.Mirror) error {
		f, err := s.failure(name)
		if err == nil {
			dir, err = m.Failure(ctx, f)
		}
		return err
	})
	return dir, err
}

// failure returns the failure with that name, or the only one.
func (s *store) failure(name string) (*shard.Failure, error) {
	if name == "" && len(s.Failures) == 1 {
		return s.Failures[0], nil
	}
	var names []string
	for _, f := range slices.Concat(s.Failures, s.Others) {
		if names = append(names, f.Name); f.Name == name {
			return f, nil
		}
	}
	switch {
	case names == nil:
		return nil, errors.New("no failures")
	case name == "":
		return nil, fmt.Errorf("%s in this job (write URL#NAME, with one of %s)", plural.Of(len(s.Failures), "failure"), strings.Join(names, ", "))
	}
	return nil, fmt.Errorf("no failure %s (there are %s)", name, strings.Join(names, ", "))
}

// shardTally counts the shards by state: "4 shards: 3 ended, 1 missing".
func shardTally(r *shard.Result) string {
	count := make(map[shard.Phase]int)
	for _, s := range r.Shards {
		count[s.State]++
	}
	var parts []string
	for _, p := range shard.Phases {
		if count[p] > 0 {
			parts = append(parts, fmt.Sprint(count[p], " ", p))
		}
	}
	return plural.Of(r.Count, "shard") + ": " + strings.Join(parts, ", ")
}
