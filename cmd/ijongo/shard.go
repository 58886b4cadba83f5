package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/fleet/bucket"
	"github.com/ijongo/ijongo/internal/fleet/bucket/cloud"
	"github.com/ijongo/ijongo/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
)

// shardFlags make a search one shard of a campaign on many machines.
type shardFlags struct {
	text, url, job string
	period, wait   time.Duration
	limit          size
	forget         list

	id     shard.ID      // zero without shards
	bucket bucket.Bucket // nil without a store
}

const leastPeriod = 100 * time.Millisecond

func (s *shardFlags) flags(fs *flag.FlagSet) {
	fs.StringVar(&s.text, "shard", "", "run part `I/N` of the search, on one of N machines (with -store, the default comes from Slurm or Kubernetes)")
	fs.StringVar(&s.url, "store", "", "share the campaign through the store at `URL`: file:///DIR or s3://BUCKET/PREFIX")
	fs.StringVar(&s.job, "job", "", "with -store, the `ID` that tells this job from earlier ones (default $"+shard.EnvJob+", or that of Slurm or GitHub Actions)")
	fs.DurationVar(&s.period, "sync", shard.DefaultPeriod, "with -store, synchronize every `D`")
	s.limit = shard.DefaultLimit
	fs.Var(&s.limit, "store-limit", "with -store, keep at most `SIZE` of this shard there, by deleting its oldest corpus entries")
	fs.DurationVar(&s.wait, "store-wait", shard.DefaultPatience, "with -store, wait at most `D` for a store that is down")
	fs.Var(&s.forget, "forget", "with -store, do not run the earlier failure `NAME` again, in this job or later ones; may be repeated")
}

// open checks the flags, and opens the store.
func (s *shardFlags) open(ctx context.Context) (err error) {
	if s.text != "" {
		if s.id, err = shard.Parse(s.text); err != nil {
			return fmt.Errorf("-shard %s: %w", quote.Line(s.text), err)
		}
	}
	if s.url == "" {
		if s.job != "" || s.period != shard.DefaultPeriod || s.limit != shard.DefaultLimit || s.wait != shard.DefaultPatience || s.forget != nil {
			return errors.New("-job, -sync, -store-limit, -store-wait and -forget are for a store (add -store URL)")
		}
		return nil
	}
	if s.text == "" {
		if s.id, err = shard.FromEnv(os.Getenv); err != nil {
			return err
		}
	}
	s.job = cmp.Or(s.job, shard.JobFromEnv(os.Getenv))
	switch {
	case s.id.Count > shard.MaxCount:
		return fmt.Errorf("%d shards (a store takes %d)", s.id.Count, shard.MaxCount)
	case s.period < leastPeriod:
		return fmt.Errorf("-sync %v (at least %v)", s.period, leastPeriod)
	case s.wait < 0:
		return fmt.Errorf("-store-wait %v (write a duration such as 10m, or 0 for one attempt)", s.wait)
	case s.limit < shard.MinLimit:
		return fmt.Errorf("-store-limit %v (at least %v)", s.limit, size(shard.MinLimit))
	case len(s.job) > shard.MaxJob || quote.Line(s.job) != s.job:
		return fmt.Errorf("the job is %.40q (write one line of at most %d bytes)", s.job, shard.MaxJob)
	}
	if s.bucket, err = openStore(ctx, s.url); err != nil || s.text != "" {
		return err
	}
	return s.checkResubmission(ctx)
}

// checkResubmission refuses a Slurm array that repeats some tasks of the store's last job. It
// would be a smaller job of its own, and its tasks would take the places of other shards.
func (s *shardFlags) checkResubmission(ctx context.Context) error {
	task, last, ok := shard.LaterTasks(os.Getenv)
	if !ok {
		return nil
	}
	r, err := shard.Read(ctx, s.bucket, "", time.Now())
	if err != nil || r.Count <= s.id.Count || r.Count < last {
		return nil // joining reports a store that cannot be read
	}
	return fmt.Errorf("task %d of this array would be shard %v, but job %s has %d shards (to run one of them again, write %s; for a new job, number the tasks from 1)",
		task, s.id, quote.Line(r.Job), r.Count, quote.Shell("-job", r.Job, "-shard", shard.ID{Index: task, Count: r.Count}.String()))
}

// openStore opens a store, and keeps its credentials from the processes that start later.
func openStore(ctx context.Context, url string) (bucket.Bucket, error) {
	b, err := cloud.Open(ctx, url)
	if err != nil {
		return nil, err
	}
	return b, cloud.HideSecrets()
}

// A member is a search that has joined a store.
type member struct {
	*shard.Shard
	events reporter // for JSON
	stderr io.Writer
}

// join joins the store with what the flags say, and the rest of c.
func (s *shardFlags) join(ctx context.Context, c shard.Config, asJSON bool, stdout, stderr io.Writer) (m *member, err error) {
	m = &member{events: reporter{stdout: stdout, json: asJSON}, stderr: stderr}
	c.Bucket, c.ID, c.Period, c.Limit, c.Notify = s.bucket, s.id, s.period, int64(s.limit), m.notify
	c.Patience, c.Forget = max(s.wait, 1), s.forget
	m.logf("shard %v of %v", s.id, s.bucket)
	if m.Shard, err = shard.Join(ctx, c); err != nil {
		return nil, err
	}
	if done := m.Before(); done.Runs > 0 {
		m.logf("continuing the job after %s in %v", plural.Of(done.Runs, "run"), done.Elapsed.Round(time.Second))
	}
	m.checkForget(ctx)
	return m, nil
}

// checkForget reports the names of -forget that no failure of any shard has. They are no
// error, as a forgotten failure may have made room for others.
func (m *member) checkForget(ctx context.Context) {
	if len(m.Forget) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	r, err := shard.Read(ctx, m.Bucket, "", time.Now())
	if err != nil {
		m.logf("cannot check the names of -forget: %s", quote.Line(err.Error()))
		return
	}
	for _, name := range m.Forget {
		if !slices.ContainsFunc(slices.Concat(r.Failures, r.Others), func(f *shard.Failure) bool { return f.Name == name }) {
			m.logf("-forget %s: no earlier failure has that name (ijongo status -json lists the names)", quote.Line(name))
		}
	}
}

func (m *member) logf(format string, args ...any) {
	logTo(m.stderr, format, args...)
}

func (m *member) notify(e shard.Event) {
	if m.events.json {
		m.events.line(string(e.Type), e)
	}
	switch e.Type {
	case shard.Down:
		m.logf("the store is unavailable, and the search goes on: %s", quote.Line(e.Error))
	case shard.Up:
		m.logf("the store is available again")
	case shard.Double:
		m.logf("%s", quote.Line(e.Error))
	case shard.Skipped:
		m.logf("skipped: %s", quote.Line(e.Error))
	case shard.Evicted:
		m.logf("deleted %s from the store, to stay within -store-limit", e.Object)
	}
}

// earlier returns the failures of earlier jobs that are still to run.
func (m *member) earlier(ctx context.Context) []*shard.Earlier {
	list, unread := m.Earlier(ctx)
	for _, err := range unread {
		m.logf("%s", quote.Line(err.Error()))
	}
	if len(list) > 0 {
		m.logf("running %s again", plural.Of(len(list), "earlier failure"))
	}
	return list
}

// settle records and reports the outcome of an earlier failure.
func (m *member) settle(e *shard.Earlier, o shard.Outcome) {
	m.Settle(e, o)
	m.logf("earlier failure %s: %s", e.Name, o)
}

// cannotRun reports why an earlier failure stays unsettled.
func (m *member) cannotRun(e *shard.Earlier, why error) {
	m.logf("earlier failure %s cannot run: %s", e.Name, quote.Line(why.Error()))
}

// verdict returns the exit code of the shard, from that of this start's search and from the error
// of leaving the store. No trouble with the store hides a failure, and a scheduler must not take
// a shard for done that was preempted, or that has failed before.
func (m *member) verdict(search, left error, interrupted bool) error {
	if left = errors.Join(left, m.events.err); left != nil {
		for line := range strings.Lines(left.Error()) {
			m.logf("%s", quote.Line(strings.TrimSuffix(line, "\n")))
		}
	}
	switch names := m.Failures(); {
	case search != nil:
		return search
	case len(names) > 0:
		return &exitError{1, "ijongo: this shard has failed earlier in the job: " + strings.Join(names, ", ")}
	case left != nil:
		return &exitError{Code: 2}
	case interrupted && m.Limited:
		return errors.New("ijongo: the shard was stopped before its limit")
	}
	return nil
}

// remaining returns what earlier starts have left of a limit. It is 0 only for no limit.
func remaining[N uint64 | time.Duration](limit, done N) N {
	if limit == 0 {
		return 0
	}
	return max(limit-min(limit, done), 1)
}
