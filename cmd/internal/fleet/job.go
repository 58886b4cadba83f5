package fleet

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/mod/module"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket/cloud"
	"github.com/ijongo/ijongo/cmd/internal/fleet/mirror"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/internal/cover"
)

const textFile = "text" // of a failure

// A Job is the result of a job in a store. Its methods add the objects that they have to leave
// out to Problems.
type Job struct {
	*shard.Result
	URL string `json:"-"` // safe to print
}

// ReadJob reads the named job; if name is empty, that of $IJONGO_JOB or the last one.
func ReadJob(ctx context.Context, url, name string) (*Job, error) {
	b, err := cloud.Open(ctx, url)
	if err != nil {
		return nil, err
	}
	r, err := shard.Read(ctx, b, cmp.Or(name, os.Getenv(shard.EnvJob)), time.Now())
	return &Job{r, b.String()}, err
}

// Text returns the report of a failure, for people.
func (j *Job) Text(ctx context.Context, f *shard.Failure) (string, error) {
	files, err := j.Files(ctx, f)
	if errors.As(err, new(*shard.BadObject)) {
		j.Problems, err = append(j.Problems, err.Error()), nil
	}
	return strings.TrimSpace(string(files[textFile])), err
}

// Profile returns the coverage of all shards, or nil if none has stored any.
func (j *Job) Profile(ctx context.Context) (p *cover.Profile, err error) {
	if j.Target == shard.Tests {
		return nil, nil
	}
	temp, err := lease.Temp("status")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, temp.Remove()) }()
	m := &mirror.Mirror{Dir: temp.Dir, Result: j.Result}
	homes, err := m.Coverage(ctx)
	if j.addProblems(m); err != nil || len(homes) == 0 {
		return nil, err
	}
	p, _, err = cover.ReadAll(homes...)
	return p, err
}

func (j *Job) addProblems(m *mirror.Mirror) {
	for _, bad := range m.Bad {
		j.Problems = append(j.Problems, bad.Error())
	}
}

// A Part downloads some of a job, and returns the directory that has it.
type Part func(context.Context, *mirror.Mirror) (dir string, err error)

// Download writes a part of the job to a campaign directory below the current one. It looks for the
// package of the target in source.
func (j *Job) Download(ctx context.Context, source target.Source, part Part) (dir string, err error) {
	here, err := os.Getwd()
	if err != nil {
		return "", err
	}
	pkgDir := here // only a replay needs the package, and reports if it is not there
	if module.CheckImportPath(j.Package) == nil {
		if pkg, err := source.Find(ctx, j.Package); err == nil {
			pkgDir = pkg.Dir
		}
	}
	m := &mirror.Mirror{Dir: filepath.Join(here, results.Home, fmt.Sprintf("store-%.4x", sha256.Sum256([]byte(j.URL)))), Result: j.Result}
	if err := results.Make(m.Dir); err != nil {
		return "", err
	}
	if err = m.Describe(ctx, pkgDir); err == nil {
		dir, err = part(ctx, m)
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", j.URL, err)
	}
	j.addProblems(m)
	return dir, nil
}

// Coverage is the [Part] with the coverage and the failures of the job.
func Coverage(ctx context.Context, m *mirror.Mirror) (string, error) {
	if _, err := m.Coverage(ctx); err != nil {
		return "", err
	}
	return m.Dir, m.Failures(ctx, m.Result.Failures)
}

// Everything is the [Part] that also has the corpus, the notes and the failures of earlier jobs.
func Everything(ctx context.Context, m *mirror.Mirror) (string, error) {
	if _, err := m.Coverage(ctx); err != nil {
		return "", err
	}
	return m.Dir, errors.Join(m.Corpus(ctx), m.Failures(ctx, m.Result.All()))
}

// Failure returns the [Part] with the named failure, or with the only one. As that is about to
// run, it removes the store's credentials from the environment.
func Failure(name string) Part {
	return func(ctx context.Context, m *mirror.Mirror) (string, error) {
		f, err := findFailure(m.Result, name)
		if err = errors.Join(err, cloud.HideSecrets()); err != nil {
			return "", err
		}
		return m.Failure(ctx, f)
	}
}

func findFailure(r *shard.Result, name string) (*shard.Failure, error) {
	if name == "" && len(r.Failures) == 1 {
		return r.Failures[0], nil
	}
	var names []string
	for _, f := range r.All() {
		if names = append(names, f.Name); f.Name == name {
			return f, nil
		}
	}
	switch {
	case names == nil:
		return nil, errors.New("no failures")
	case name == "":
		return nil, fmt.Errorf("%s in this job (write URL#NAME, with one of %s)", plural.Of(len(r.Failures), "failure"), strings.Join(names, ", "))
	}
	return nil, fmt.Errorf("no failure %s (there are %s)", name, strings.Join(names, ", "))
}
