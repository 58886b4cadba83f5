package target

import (
	"context"

	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/project/messages"
)

// code returns what the build of a binary knows of the target's checks.
func (t *Target) code(b *build.Binary) *judge.Code {
	c := new(judge.Code)
	if b.Manifest != nil {
		c.Checks = b.Manifest.Checks[t.Name]
	}
	hasAllSource := t.bundled == nil && len(t.Package.Programs) == len(t.Package.RequiredPrograms())
	if hasAllSource {
		c.HasMessage = t.hasMessage
	}
	return c
}

func (t *Target) hasMessage(ctx context.Context, phrase string, anyString bool) (bool, error) {
	l, err := t.Listing(ctx)
	if err != nil {
		return false, err
	}
	return messages.Has(l.Built(), phrase, anyString)
}
