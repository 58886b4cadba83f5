package main

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/command/scaffold"
	"github.com/ijongo/ijongo/internal/command/stored"
	"github.com/ijongo/ijongo/suggest"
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
	switch list, err := scaffold.Candidates(ctx, t, suggestions); {
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil: // if the server does not compile, the build says why
		fmt.Fprintf(stderr, "ijongo: cannot suggest annotations: %s\n", shortPaths(message(err)))
		return nil
	case len(list) == 0:
		fmt.Fprintln(stderr, "ijongo: found no annotation to suggest (a search also works without annotations)")
		return nil
	default:
		_, err = m.SetSuggestions(list)
		return err
	}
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
	if m.Client == nil {
		keepUnvisited(list)
	}
	done, err := m.SetSuggestions(list)
	if done {
		in.Target.Logf("%s in %s%s", plural.Of(len(kept(list)), "suggestion"), near(filepath.Join(m.Dir, scaffold.SidecarFile)), dropped(list))
		if others := dependenciesOf(list, m.Server.Path); len(others) > 0 {
			in.Target.Logf("that file makes %s part of the code under test (to test only your own code, delete its lines there)", strings.Join(others, " and "))
		}
	}
	return err
}

// dependenciesOf returns the modules that suggestions are about, except that of the server's package.
func dependenciesOf(list []suggest.Suggestion, server string) (modules []string) {
	for _, s := range list {
		if s.Module != "" && !strings.HasPrefix(server+"/", s.Module+"/") && !slices.Contains(modules, s.Module) {
			modules = append(modules, s.Module)
		}
	}
	return modules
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
	return slices.DeleteFunc(slices.Clone(list), func(s suggest.Suggestion) bool { return s.Dropped != "" })
}

// dropped counts the suggestions that runs have ruled out, as the end of a line.
func dropped(list []suggest.Suggestion) string {
	count := map[string]int{}
	for _, s := range list {
		count[s.Dropped]++
	}
	if count[suggest.Unvisited]+count[suggest.Rising] == 0 {
		return ""
	}
	return fmt.Sprintf("; not used to guide the search: %d never visited, %d rising with time", count[suggest.Unvisited], count[suggest.Rising])
}
