package coverage

import (
	"context"
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/delta"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Differences say how often old and new code have decided differently in some runs.
type Differences struct {
	Runs  uint64
	Items []*cover.Item // one for each changed condition that can be compared
}

// Differences returns those of this search, which has made so many runs. Earlier searches may have compared other code, or none.
func (v *Coverage) Differences(runs uint64) Differences {
	d := Differences{Runs: runs}
	for k, i := range v.profile.Items {
		if i.Difference() {
			d.Items = append(d.Items, v.OwnItem(k, nil))
		}
	}
	return d
}

// Add adds the differences of an earlier turn of the same command.
func (d *Differences) Add(earlier Differences) {
	d.Runs += earlier.Runs
	for _, i := range d.Items {
		if same := ordered.Find(earlier.Items, func(e *cover.Item) bool { return e.Key == i.Key }); same != nil {
			for k := range min(len(i.Bins), len(same.Bins)) {
				i.Bins[k].Hits += same.Bins[k].Hits
			}
		}
	}
}

// ShortenDifferences minimizes the inputs in which old and new code differ. The author of the change
// will read them, and the first one may have thousands of events.
func (v *Coverage) ShortenDifferences(ctx context.Context, r *process.Runner) error {
	var bins []uint32
	first := 0
	for _, i := range v.profile.Items {
		if i.Difference() && !v.open(first) {
			bins = append(bins, uint32(first))
		}
		first += len(i.Bins)
	}
	runs := engines.Of(v.desc).Budget().Differences // they share these, so that a search that is bounded by time ends soon after
	defer r.Fresh()
	for _, bin := range bins {
		err := v.shorten(ctx, r, bin, runs/len(bins))
		if wholefile.IgnoreMissing(err) != nil && ctx.Err() == nil {
			return err // in the other cases the long input stays
		}
	}
	return nil
}

// shorten replaces the first input that has hit a bin by a smaller one that does.
func (v *Coverage) shorten(ctx context.Context, r *process.Runner, bin uint32, runs int) error {
	b := v.bins[bin]
	input, err := os.ReadFile(filepath.Join(v.folder.FirstInputsDir(), b.First))
	if err != nil || engines.Parse(input, v.desc).Scenario != nil { // text has no bytes to spare
		return err
	}
	var last wire.Outcome
	var hit []uint32
	input = delta.Minimize(input, v.desc.Declared(), runs, func(smaller []byte) bool {
		if err != nil || repro.Fatal(last.Ending) { // more of these would take long
			return false
		}
		if last, err = r.Touch(ctx, smaller); last.Touched == nil || !slices.Contains(last.Touched.Bins, bin) {
			return false
		}
		hit = last.Touched.Bins
		return true
	})
	if err != nil || hit == nil {
		return err
	}
	if _, _, err := corpus.Add(v.folder.FirstInputsDir(), input); err != nil {
		return err
	}
	b.First = corpus.Name(input)
	hit = slices.DeleteFunc(hit, func(n uint32) bool { return int(n) >= len(v.bins) }) // declared since the start
	slices.Sort(hit)
	return v.Receive(&wire.Covered{Name: b.First, Bins: hit}, 0)
}
