package triage

import (
	"context"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// rekey converts the stored failures that have the former key of a run. Only a run can tell that key, so this cannot
// happen when they are read. Afterwards the campaign knows each of them by one key.
func (t *Triage) rekey(ctx context.Context, o wire.Outcome) error {
	if o.Former == "" {
		return nil
	}
	for _, old := range slices.Clone(t.Earlier[o.Former]) {
		if o.Check == "" { // the former key of a panic stands for all callers of a logger
			own, err := t.Runner.Run(ctx, old.Input, false)
			if err != nil {
				return err
			}
			if own.Key != o.Key {
				continue
			}
		}
		if err := old.Rekey(o.Key); err != nil {
			return err
		}
		t.Earlier[o.Former] = slices.DeleteFunc(t.Earlier[o.Former], func(f *folder.Failure) bool { return f == old })
		t.Earlier[o.Key] = append(t.Earlier[o.Key], old)
	}
	return nil
}
