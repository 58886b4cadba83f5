package main

import (
	"context"
	"io"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/command/scaffold"
	"github.com/ijongo/ijongo/internal/base/plural"
)

// completeLibrary gives the new harness of a library its sidecar, and says what was assumed. It runs nothing,
// because the node may be incomplete.
func completeLibrary(ctx context.Context, m *scaffold.Module, stderr io.Writer) error {
	if commands := m.Library.Commands; len(commands) > 0 {
		logTo(stderr, "%s is a library, so the harness calls it directly (to test a server instead, name a main package, such as %s)", m.Server.Path, commands[0])
	}
	if m.Library.Background != "" {
		logTo(stderr, "the harness sets c.Goroutines, because the library has %s", m.Library.Background)
	}
	list, err := m.SuggestForLibrary(ctx, suggestions)
	if len(list) > 0 {
		logTo(stderr, "%s guides the search with %s", near(filepath.Join(m.Dir, scaffold.SidecarFile)), plural.Of(len(list), "suggestion"))
	} else if err := explainNoSuggestions(ctx, err, stderr); err != nil {
		return err
	}
	return m.WriteLibrarySidecar(list)
}
