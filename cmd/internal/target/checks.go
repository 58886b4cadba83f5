package target

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/project/messages"
)

// code returns the facts with which the judge finds out whether an expected check still exists: the names of checks
// that the build b has found and, if all source is available, a way to search it for a message.
func (t *Target) code(b *build.Binary) *judge.Code {
	c := new(judge.Code)
	if b.Manifest != nil {
		c.Checks, c.Outline = b.Manifest.Checks[t.Name], b.Manifest.Outlines[t.Name]
	}
	hasAllSource := t.bundled == nil && len(t.Package.Programs) == len(t.Package.RequiredPrograms())
	if hasAllSource {
		c.HasMessage = t.hasMessage
	}
	return c
}

func (t *Target) hasMessage(ctx context.Context, phrase string) (bool, error) {
	l, err := t.Listing(ctx)
	if err != nil {
		return false, err
	}
	return messages.Has(l.Built(), phrase)
}
