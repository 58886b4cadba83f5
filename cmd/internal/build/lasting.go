package build

import (
	"context"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/project/suggest"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite"
)

// This file builds a cluster for a scenario that is older than the code.

// withoutDeletedPackages leaves out the functions whose package no longer exists, and so cannot be loaded.
func (p *Package) withoutDeletedPackages(ctx context.Context, functions []string) (kept []string, err error) {
	for _, function := range functions {
		path, _, ok := annot.SplitFunc(function)
		if ok && path != "main" {
			name, err := goenv.From(ctx).Go(ctx, p.Dir, "list", "-e", "-find", "-f", "{{.Name}}", "--", path)
			if err != nil {
				return nil, err
			}
			if strings.TrimSpace(string(name)) == "" { // go list -e gives a missing package no name
				continue
			}
		}
		kept = append(kept, function)
	}
	return kept, nil
}

// withAwaitedGuesses adds the guessed states that a scenario waits for. States are guessed only for a cluster without
// annotations, so the user's first annotation would otherwise break the scenarios that were saved before it.
func withAwaitedGuesses(ctx context.Context, plan *rewrite.Plan) (*rewrite.Plan, error) {
	lacksStates := len(plan.Sought) > 0
	hasGuesses := plan.Guesses != nil
	if !lacksStates || hasGuesses {
		return plan, nil
	}
	plan, err := plan.WithGuesses(ctx, func(library []*packages.Package, _ int, awaited []string) []string {
		return suggest.Guesses(library, 0, awaited) // only the awaited states, and none of the best suggestions
	})
	if err == nil {
		// These states only observe. A search that uses the same build must not report that they guide it.
		plan.Guesses = nil
	}
	return plan, err
}
