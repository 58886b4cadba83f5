package prometheus

import (
	"math"
	"slices"
	"testing"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/tsdb"
	"github.com/prometheus/prometheus/tsdb/chunkenc"
)

// TestUndeletedSamples shows in plain Go, with the default options, what FuzzOperations finds.
// If this fails, Prometheus was fixed.
func TestUndeletedSamples(t *testing.T) {
	const hour = 3600_000
	ctx, series := t.Context(), labels.MustNewMatcher(labels.MatchEqual, "s", "1")
	hours := func(db *tsdb.DB) (all []int64) {
		q := must(db.Querier(math.MinInt64, math.MaxInt64))
		defer q.Close()
		for set := q.Select(ctx, true, nil, series); set.Next(); {
			for it := set.At().Iterator(nil); it.Next() != chunkenc.ValNone; {
				all = append(all, it.AtT()/hour)
			}
		}
		return all
	}
	for clean, want := range map[bool][]int64{false: nil, true: {0, 1}} {
		dir := t.TempDir()
		db := must(tsdb.Open(dir, nil, nil, tsdb.DefaultOptions(), nil))
		for _, h := range []int64{0, 1, 4} {
			a := db.Appender(ctx)
			must(a.Append(0, labels.FromStrings("s", "1"), h*hour, 1))
			must(0, a.Commit())
		}
		must(0, db.Compact(ctx)) // the first two hours become a block
		must(0, db.Delete(ctx, math.MinInt64, math.MaxInt64, series))
		if clean {
			must(0, db.CleanTombstones())
		}
		if got := hours(db); got != nil {
			t.Errorf("cleaned %v, before the restart: %v, want none", clean, got)
		}
		must(0, db.Close())
		db = must(tsdb.Open(dir, nil, nil, tsdb.DefaultOptions(), nil))
		if got := hours(db); !slices.Equal(got, want) {
			t.Errorf("cleaned %v, after the restart: %v, want %v", clean, got, want)
		}
		must(0, db.Close())
	}
}
