package prometheus

import (
	"errors"
	"math"
	"syscall"
	"testing"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/tsdb"
)

// TestUnloggedSeries shows in plain Go, with the default options, what FuzzOperations finds. A limit on the size of
// files stands for the full disk. The control is a series that is created after it. If this fails, Prometheus was fixed.
func TestUnloggedSeries(t *testing.T) {
	const hour = 3600_000
	ctx, dir := t.Context(), t.TempDir()
	db := must(tsdb.Open(dir, nil, nil, tsdb.DefaultOptions(), nil))
	add := func(series string, at int64) error {
		a := db.Appender(ctx)
		must(a.Append(0, labels.FromStrings("s", series), at, 1))
		return a.Commit()
	}
	has := func(series string) bool {
		q := must(db.Querier(math.MinInt64, math.MaxInt64))
		defer q.Close()
		return q.Select(ctx, true, nil, labels.MustNewMatcher(labels.MatchEqual, "s", series)).Next()
	}
	db.DisableCompactions() // only those in the background
	must(0, errors.Join(add("old", 0), add("old", 4*hour)))

	var limit syscall.Rlimit
	must(0, syscall.Getrlimit(syscall.RLIMIT_FSIZE, &limit))
	must(0, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: 4096, Max: limit.Max}))
	truncated := db.Head().Truncate(2 * hour) // the last step of a compaction, which completes the WAL's page
	added := add("during", 4*hour)
	must(0, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &limit))
	if !errors.Is(truncated, syscall.EFBIG) || !errors.Is(added, syscall.EFBIG) {
		t.Fatalf("without room: %v and %v, want both to fail", truncated, added)
	}

	must(0, errors.Join(add("during", 4*hour+1), add("after", 4*hour+1)))
	if !has("during") || !has("after") {
		t.Error("a sample is missing before the restart")
	}
	must(0, db.Close())
	db = must(tsdb.Open(dir, nil, nil, tsdb.DefaultOptions(), nil))
	if during, after := has("during"), has("after"); during || !after {
		t.Errorf("the restart keeps the series: %v, and the control: %v; want only the control", during, after)
	}
	must(0, db.Close())
}
