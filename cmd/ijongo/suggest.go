package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/scaffold"
	"github.com/ijongo/ijongo/cmd/internal/project/patterns"
	"github.com/ijongo/ijongo/cmd/internal/project/suggest"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/rewrite"
)

func runSuggest(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	var c rewrite.Config
	fs := newFlags("suggest")
	n := fs.Int("n", 10, "propose the best `N` annotations")
	out := fs.String("o", "", "write the annotations to `FILE.ijon`")
	write := fs.Bool("w", false, "write the annotations into the source, as comments")
	deps := fs.Bool("deps", false, "also look in dependencies, because a protocol is often implemented in a library")
	cluster := fs.Bool("cluster", false, "take the package as a harness: propose annotations for its servers and their dependencies, run it, and drop the annotations that cannot guide a search")
	run := fs.String("run", "", "with -cluster, use the harness whose name matches `REGEXP`")
	timeout := timeoutFlag(fs)
	if err := parsePackages(fs, &c, args); err != nil {
		return err
	}
	switch {
	case *n < 1:
		return fmt.Errorf("ijongo suggest: -n %d (at least 1)", *n)
	case *out != "" && *write:
		return errors.New("ijongo suggest: -o and -w (choose one)")
	case *out != "" && !strings.HasSuffix(*out, ".ijon"):
		return fmt.Errorf("ijongo suggest: -o %s (the name of a sidecar ends in .ijon)", *out)
	case *cluster && len(c.Patterns) > 1:
		return errors.New("ijongo suggest: -cluster with several packages (name one harness)")
	case !*cluster && (*run != "" || givenFlags(fs)["timeout"]):
		return errors.New("ijongo suggest: -run and -timeout are for -cluster")
	}
	if fspath.Exists(*out) {
		return fmt.Errorf("ijongo suggest: -o %s: the file is there already (choose another name)", *out)
	}
	var list []suggest.Suggestion
	var err error
	if *cluster {
		list, err = suggestByRuns(ctx, c.Patterns[0], *run, *n, *timeout, stderr)
	} else if c.Patterns, err = patterns.Resolve(ctx, c.Patterns...); err == nil {
		list, err = suggest.Options{Dependencies: *deps}.Find(ctx, ".", c.Patterns, *n)
	}
	if err != nil {
		return err
	}
	if len(list) == 0 {
		return errors.New("ijongo suggest: found no recovery code, and no field that changes and decides a branch (name the package with the state of your system)")
	}
	switch {
	case len(kept(list)) == 0:
		return errors.New("ijongo suggest: all suggestions are dropped (give the harness a workload)")
	case *write:
		return writeSuggestions(kept(list), stdout)
	case *out != "":
		return wholefile.Write(*out, []byte(suggest.Sidecar(withoutIdleDependencies(list))), 0o644)
	}
	_, err = io.WriteString(verbatim(stdout), suggest.Sidecar(kept(list)))
	return err
}

// suggestByRuns returns suggestions for the servers of a harness, of which at most n are not dropped.
func suggestByRuns(ctx context.Context, harness, run string, n int, timeout time.Duration, stderr io.Writer) ([]suggest.Suggestion, error) {
	t, err := ownSource(stderr).OpenPackage(ctx, harness, run)
	switch {
	case err != nil:
		return nil, err
	case !t.Package.Simulated:
		return nil, fmt.Errorf("ijongo suggest: -cluster: %s has no cluster (name the package that calls cluster.Fuzz)", harness)
	case len(t.Package.Servers()) == 0:
		return nil, fmt.Errorf("ijongo suggest: -cluster: %s has no server that can be annotated (a program named with @VERSION cannot be)", harness)
	}
	t.Info.Timeout = cmp.Or(timeout, 2*t.Info.Timeout)
	list, err := scaffold.Candidates(ctx, t, n)
	if err != nil || len(list) == 0 {
		return nil, err
	}
	if err := scaffold.Try(ctx, t, list, n); err != nil {
		return nil, err
	}
	t.Logf("%s", countSuggestions(list))
	return list, nil
}

func writeSuggestions(list []suggest.Suggestion, stdout io.Writer) error {
	for _, s := range list {
		if s.Module != "" {
			return fmt.Errorf("ijongo suggest: -w: %s belongs to %s (write -o FILE.ijon)", s.Package, s.Module)
		}
	}
	written, err := suggest.Write(list)
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(written)) {
		fmt.Fprintf(stdout, "%s: %s\n", near(name), plural.Of(written[name], "suggestion"))
	}
	return nil
}
