package fleet

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/cover"
)

// A Member is a search that has joined a store.
type Member struct {
	shard   *shard.Shard
	logf    func(format string, args ...any)
	err     error // of reading or encoding a finding, and at the end of leaving the store
	stopped bool  // by a signal
}

// join joins the store as the shard that sc describes. Counters are those of its build.
func (c *Config) join(ctx context.Context, sc shard.Config, counters []*cover.Edge) (m *Member, err error) {
	sc.Bucket, sc.ID, sc.Period, sc.Limit, sc.Notify = c.bucket, c.ID, c.Period, c.Limit, c.notify
	sc.Job, sc.Unnamed = cmp.Or(c.Job, codeName(sc.Build, counters)), c.Job == ""
	sc.Patience, sc.Forget = max(c.Wait, 1), c.Forget
	c.Logf("shard %v of %v", c.ID, c.bucket)
	m = &Member{logf: c.Logf}
	if m.shard, err = shard.Join(ctx, sc); err != nil {
		return nil, err
	}
	if done := m.shard.Before(); done.Runs > 0 {
		c.Logf("continuing the job after %s in %v", plural.Of(done.Runs, "run"), done.Elapsed.Round(time.Second))
	}
	c.checkForget(ctx)
	return m, nil
}

// codeName is the name of a job that has none: that of its build, with these counters.
func codeName(build string, counters []*cover.Edge) string {
	h := sha256.New()
	fmt.Fprintln(h, build)
	for _, e := range counters {
		fmt.Fprintln(h, e.Pos)
	}
	return fmt.Sprintf("code-%.4x", h.Sum(nil))
}

// checkForget reports the names of Forget that no failure of any shard has. They are no
// error, as a forgotten failure may have made room for others.
func (c *Config) checkForget(ctx context.Context) {
	if len(c.Forget) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	r, err := shard.Read(ctx, c.bucket, "", time.Now())
	if err != nil {
		c.Logf("cannot check the names of -forget: %s", quote.Line(err.Error()))
		return
	}
	for _, name := range c.Forget {
		if !slices.ContainsFunc(r.All(), func(f *shard.Failure) bool { return f.Name == name }) {
			c.Logf("-forget %s: no earlier failure has that name (ijongo status -json lists the names)", quote.Line(name))
		}
	}
}

func (c *Config) notify(e shard.Event) {
	if c.Notify != nil {
		c.Notify(e)
	}
	switch e.Type {
	case shard.Down:
		c.Logf("the store is unavailable, and the search goes on: %s", quote.Line(e.Error))
	case shard.Up:
		c.Logf("the store is available again")
	case shard.Double:
		c.Logf("%s", quote.Line(e.Error))
	case shard.Skipped:
		c.Logf("skipped: %s", quote.Line(e.Error))
	case shard.Evicted:
		c.Logf("deleted %s from the store, to stay within -store-limit", e.Object)
	}
}

// leave stores what is left, and the error that has kept the search from a verdict.
func (m *Member) leave(ctx context.Context, search error) {
	m.err = errors.Join(m.err, m.shard.Close(ctx, errors.Join(search, m.err)))
	m.stopped = ctx.Err() != nil
}

// Verdict logs what has gone wrong beside the search, such as the caller's error in printing
// events. It returns the exit code of a shard whose search has passed, with a message. No trouble
// with the store hides a failure, and a scheduler must not take a shard for done that was
// preempted, or that has failed before.
func (m *Member) Verdict(printing error) (code int, message string) {
	trouble := errors.Join(m.err, printing)
	if trouble != nil {
		for line := range strings.SplitSeq(trouble.Error(), "\n") {
			m.logf("%s", quote.Line(line))
		}
	}
	switch names := m.shard.Failures(); {
	case len(names) > 0:
		return 1, "ijongo: this shard has failed earlier in the job: " + strings.Join(names, ", ")
	case trouble != nil:
		return 2, ""
	case m.stopped && m.shard.Limited:
		return 2, "ijongo: the shard was stopped before its limit"
	}
	return 0, ""
}

// remaining returns what earlier starts have left of a limit. It is 0 only for no limit.
func remaining[N uint64 | time.Duration](limit, done N) N {
	if limit == 0 {
		return 0
	}
	return max(limit-min(limit, done), 1)
}

func both[T any](first, second func(T)) func(T) {
	return func(v T) {
		first(v)
		second(v)
	}
}
