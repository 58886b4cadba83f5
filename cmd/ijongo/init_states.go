package main

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/scaffold"
	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/project/suggest"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// suggestions is how many annotations steer a new harness.
const suggestions = 10

// writeCandidates gives a new module its sidecar.
func writeCandidates(ctx context.Context, m *scaffold.Module, stderr io.Writer) error {
	fmt.Fprintln(stderr, "ijongo: looking for states to annotate")
	t, err := ownSource(stderr).OpenPackage(ctx, m.Dir, "")
	if err != nil {
		return err
	}
	list, err := scaffold.Candidates(ctx, t, suggestions)
	if err != nil || len(list) == 0 {
		return explainNoSuggestions(ctx, err, stderr)
	}
	_, err = m.SetSuggestions(list)
	return err
}

// explainNoSuggestions says why a search for suggestions, which ended with err, has found none. A harness works
// without them, so only an interruption is an error.
func explainNoSuggestions(ctx context.Context, err error, stderr io.Writer) error {
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil: // if the server does not compile, the build says why
		fmt.Fprintf(stderr, "ijongo: cannot suggest annotations: %s\n", shortPaths(message(err)))
	default:
		fmt.Fprintln(stderr, "ijongo: found no annotation to suggest (a search also works without annotations)")
	}
	return nil
}

// dropCandidates runs a new module, and drops from its sidecar what cannot steer a search.
func dropCandidates(ctx context.Context, m *scaffold.Module, in *stored.Input, times scaffold.Times) error {
	list := slices.Clone(m.Suggestions)
	if len(list) == 0 {
		return nil
	}
	if err := times.Drop(ctx, in.Census, in.Binary, nil, list, suggestions); err != nil {
		return err
	}
	if list = withoutIdleDependencies(list); m.Client == nil {
		keepUnvisited(list)
	}
	return setSuggestions(m, list, in.Target.Logf)
}

// keepOwnCandidates reduces the sidecar to the best suggestions for the server's own module, if no runs
// could test them.
func keepOwnCandidates(m *scaffold.Module, stderr io.Writer) error {
	if len(m.Suggestions) == 0 {
		return nil
	}
	list := slices.DeleteFunc(slices.Clone(m.Suggestions), func(s suggest.Suggestion) bool { return s.Dependency })
	logTo(stderr, "no run has tested the suggestions")
	return setSuggestions(m, ordered.Head(list, suggestions), logger(stderr))
}

// setSuggestions replaces the candidates in the sidecar, and says what that means for the code under test.
func setSuggestions(m *scaffold.Module, list []suggest.Suggestion, logf func(string, ...any)) error {
	inside := dependenciesOf(list)
	outside := slices.DeleteFunc(dependenciesOf(m.Suggestions), func(path string) bool { return slices.Contains(inside, path) })
	if done, err := m.SetSuggestions(list); !done || err != nil {
		return err
	}
	if len(list) > 0 {
		logf("%s guides the search with %s", near(filepath.Join(m.Dir, scaffold.SidecarFile)), countSuggestions(list))
	}
	if len(inside) > 0 {
		logf("that file makes %s part of the code under test (to test only your own code, delete its lines there)", strings.Join(inside, " and "))
	}
	if len(outside) > 0 {
		logf("nothing is suggested in %s, where no run has reached a useful state (once the workload runs, %s looks again)",
			strings.Join(outside, " and "), selfCommand("suggest", "-cluster", pathArg(m.Dir)))
	}
	return nil
}

// dependenciesOf returns the modules that suggestions are about, except those of the servers.
func dependenciesOf(list []suggest.Suggestion) (modules []string) {
	for _, s := range list {
		if s.Dependency && !slices.Contains(modules, s.Module) {
			modules = append(modules, s.Module)
		}
	}
	return modules
}

// withoutIdleDependencies removes the dependencies of which every suggestion is dropped. Even a line that
// only observes would make its module part of the code under test.
func withoutIdleDependencies(list []suggest.Suggestion) []suggest.Suggestion {
	useful := dependenciesOf(kept(list))
	return slices.DeleteFunc(list, func(s suggest.Suggestion) bool { return s.Dependency && !slices.Contains(useful, s.Module) })
}

// keepUnvisited fills up the suggestions with the best that no run has visited: a workload may.
func keepUnvisited(list []suggest.Suggestion) {
	room := suggestions - len(kept(list))
	for i := range list {
		if room > 0 && list[i].Dropped == suggest.Unvisited {
			list[i].Dropped = ""
			room--
		}
	}
}

// kept returns the suggestions that are not dropped.
func kept(list []suggest.Suggestion) []suggest.Suggestion {
	return ordered.Filter(list, func(s suggest.Suggestion) bool { return s.Dropped == "" })
}

// countSuggestions says how many suggestions are kept, and how many more the runs have ruled out.
func countSuggestions(list []suggest.Suggestion) string {
	count := map[string]int{}
	for _, s := range list {
		count[s.Dropped]++
	}
	text := plural.Of(count[""], "suggestion")
	if n := count[suggest.Unvisited]; n > 0 {
		text += fmt.Sprintf("; set aside %d more that no run visited", n)
	}
	if n := count[suggest.Rising]; n > 0 {
		text += fmt.Sprintf("; set aside %d more that only rose with time", n)
	}
	return text
}
