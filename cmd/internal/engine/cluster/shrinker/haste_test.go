package shrinker

import (
	"cmp"
	"context"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"iter"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A convalescent has an hour to recover. It needs a minute after a kill, and never recovers if it was paused too.
type convalescent struct{ waitedOut int }

func (c *convalescent) run(s *scenario.Scenario, recovery time.Duration) wire.Outcome {
	needs := time.Second
	o := trioModel(func(c *trio) bool {
		if c.did(scenario.Kill, "") {
			needs = time.Minute
			if c.did(scenario.Pause, "") {
				needs = scenario.MaxDuration
			}
		}
		return false
	}).run(s)
	if needs > recovery {
		o.Ending, o.Key = wire.Violated, "lost"
	}
	o.Played.Recovering = min(needs, recovery)
	o.Played.Digest.Turns = uint64(o.Played.Recovering / time.Second)
	return o
}

func (c *convalescent) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		requests(func(q wire.Request) bool {
			o := c.run(parse(string(q.Input)), cmp.Or(cmp.Or(q.Shortcut, new(wire.Shortcut)).Recovery, time.Hour))
			if o.Played.Recovering == time.Hour {
				c.waitedOut++
			}
			return yield(o, ctx.Err())
		})
	}
}

func TestASlowRecoveryIsNoResult(t *testing.T) {
	c, s := new(convalescent), drawn("after 80ms: pause b for 1s", "after 80ms: kill a for 1s")
	got, err := Shrink(t.Context(), new(model).harness(), lab.New(t.Context(), c, func(o wire.Outcome) bool { return o.FailsWith("lost") }), s.Clone(), shrink.Goal{Lanes: 2, Better: func(r shrink.Result) {
		if c.run(r.Scenario, time.Hour).Ending == wire.OK {
			t.Errorf("this result passes:\n%s", r.Data)
		}
	}})
	if err != nil || len(got.Scenario.Steps) != 2 || got.Scenario.Fails != shrink.RateSeeds || c.waitedOut > shrink.RateSeeds+5 {
		t.Errorf("error %v after %d whole recoveries:\n%s", err, c.waitedOut, got.Data)
	}
}
