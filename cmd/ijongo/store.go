package main

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/fleet"
	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// localDir returns arg if it is a path. If it is the URL of a store, it downloads a part of its
// job, and returns the directory.
func localDir(ctx context.Context, arg string, stderr io.Writer, part fleet.Part) (string, error) {
	if !bucket.IsURL(arg) {
		return arg, nil
	}
	j, err := fleet.ReadJob(ctx, arg, "")
	if err != nil {
		return "", err
	}
	if j.Target == shard.Tests {
		return "", fmt.Errorf("%s holds %v (%s shows them, and how to repeat each failure)", j.URL, j.Target, selfCommand("status", j.URL))
	}
	dir, err := j.Download(ctx, ownSource(stderr), part)
	if err != nil {
		return "", err
	}
	for _, problem := range j.Problems {
		logTo(stderr, "%s: %s; left out", j.URL, quote.Line(problem))
	}
	if !j.Complete() {
		why := j.Tally()
		if n := len(j.Pending()); n > 0 {
			why += "; " + plural.Of(n, "earlier failure") + " pending"
		}
		fmt.Fprintf(stderr, "ijongo: %s is incomplete: %s\n", j.URL, why)
	}
	return near(dir), nil
}

// localFailure is localDir for URL#NAME, or the URL of a store with one failure.
func localFailure(ctx context.Context, arg string, stderr io.Writer) (string, error) {
	if !bucket.IsURL(arg) {
		return arg, nil
	}
	url, name, _ := strings.Cut(arg, "#")
	return localDir(ctx, url, stderr, fleet.Failure(name))
}
