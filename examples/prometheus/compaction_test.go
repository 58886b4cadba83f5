package prometheus

import (
	"context"
	"math"
	"os"
	"slices"
	"testing"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/tsdb"
	"github.com/prometheus/prometheus/tsdb/chunkenc"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// survivors commits three samples, the last two out of order, and returns the times of those that
// a kill leaves.
func survivors(t *testing.T, compacting bool) (times []int64) {
	ctx, o, dir, killed := context.Background(), tsdb.DefaultOptions(), t.TempDir(), t.TempDir()
	o.OutOfOrderTimeWindow = 3600_000
	db := must(tsdb.Open(dir, nil, nil, o, nil))
	defer db.Close()
	add := func(at int64) {
		a := db.Appender(ctx)
		must(a.Append(0, labels.FromStrings("s", "1"), at, 1))
		must(0, a.Commit())
	}
	add(9000)
	add(1000)
	if compacting {
		must(tsdb.NewOOOCompactionHead(ctx, db.Head())) // the first step of CompactOOOHead
	}
	add(2000)
	must(0, os.CopyFS(killed, os.DirFS(dir))) // what kill -9 leaves

	again := must(tsdb.Open(killed, nil, nil, o, nil))
	defer again.Close()
	q := must(again.Querier(math.MinInt64, math.MaxInt64))
	defer q.Close()
	for set := q.Select(ctx, true, nil, labels.MustNewMatcher(labels.MatchEqual, "s", "1")); set.Next(); {
		for it := set.At().Iterator(nil); it.Next() != chunkenc.ValNone; {
			times = append(times, it.AtT())
		}
	}
	return times
}

// TestKilledDuringCompaction shows in plain Go what FuzzSamples finds.
// If this fails, Prometheus was fixed.
func TestKilledDuringCompaction(t *testing.T) {
	if got, want := survivors(t, false), []int64{1000, 2000, 9000}; !slices.Equal(got, want) {
		t.Errorf("without a compaction: %v, want %v", got, want)
	}
	if got := survivors(t, true); len(got) != 2 {
		t.Errorf("during a compaction: %v, want one sample lost", got)
	}
}
