package refine

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
)

// spend makes a job that is never done, and returns how long it has taken.
func spend(t *testing.T, b *budget, isFailure bool, p portion) time.Duration {
	begin := time.Now()
	ctx, stop := b.start(t.Context(), isFailure)
	defer stop()
	ctx, stop = b.limit(ctx, p)
	defer stop()
	<-ctx.Done()
	return time.Since(begin).Round(time.Second)
}

func TestFailuresShareTheTime(t *testing.T) {
	const s = time.Second
	for name, test := range map[string]struct {
		left, most time.Duration
		want       []time.Duration
	}{
		"equal shares":         {30 * s, time.Minute, []time.Duration{10 * s, 10 * s, 10 * s}},
		"no limit for one":     {30 * s, 0, []time.Duration{15 * s, 15 * s}},
		"at most -shrink":      {30 * s, 4 * s, []time.Duration{4 * s, 4 * s, 4 * s}},
		"some work in the end": {s, time.Minute, []time.Duration{2 * s, 2 * s, 2 * s}},
		"a short -shrink":      {-s, s, []time.Duration{s, s}},
	} {
		synctest.Test(t, func(t *testing.T) {
			b := &budget{runner: process.NewRunner(process.Target{}, 0), most: test.most, least: 2 * s, end: time.Now().Add(test.left)}
			var got []time.Duration
			for i := range test.want {
				b.waiting.Store(int64(len(test.want) - i - 1))
				got = append(got, spend(t, b, true, whole))
			}
			if !slices.Equal(got, test.want) {
				t.Errorf("%s: the failures get %v, want %v", name, got, test.want)
			}
		})
	}
}

func TestShareFallsWhenFailuresArrive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := &budget{runner: process.NewRunner(process.Target{}, 0), least: time.Second, end: time.Now().Add(time.Minute)}
		time.AfterFunc(3*time.Second, func() { b.waiting.Store(3) })
		if got := spend(t, b, true, whole-forCause); got != 10*time.Second {
			t.Errorf("shrinking takes %v, want two thirds of a quarter of a minute", got)
		}
	})
}

func TestRunIsNotExaminedAfterTheEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := &budget{runner: process.NewRunner(process.Target{}, 0), least: time.Second, end: time.Now()}
		ctx, stop := b.start(t.Context(), false)
		defer stop()
		if ctx.Err() == nil {
			t.Error("the job has time")
		}
	})
}
