package target

import (
	"cmp"
	"context"
	"reflect"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
)

// UseFlags overrides the recorded build flags of t with the nonzero flags in given. It ignores the sidecars and the
// versions; see [Target.UseAnnotations] and [Target.UseVersions].
func (t *Target) UseFlags(ctx context.Context, given folder.BuildFlags) error {
	recorded := t.Info
	t.Info.Tags = cmp.Or(given.Tags, recorded.Tags)
	t.Info.Instrument = cmp.Or(given.Instrument, recorded.Instrument)
	t.Info.Race = given.Race || recorded.Race
	if len(given.Skip) > 0 {
		t.Info.Skip = given.Skip
	}
	if reflect.DeepEqual(t.Info, recorded) {
		return nil
	}
	t.leaveCampaign()
	return t.setEnv(ctx)
}
