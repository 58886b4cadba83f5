package fleet

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket/cloud"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// A Config says which shard of which job this process is.
type Config struct {
	URL          string        // of the store
	ID           shard.ID      // if zero, Open asks the scheduler
	Job          string        // if empty, Open asks the scheduler, and otherwise the code names it
	Period, Wait time.Duration // between rounds, and at most for a store that is down
	Limit        int64         // bytes of this shard in the store
	Forget       []string      // earlier failures that need not run again

	Logf   func(format string, args ...any)
	Notify func(shard.Event) // may be nil

	bucket bucket.Bucket
}

// Open completes and checks the configuration, and opens the store. It removes the store's
// credentials from the environment, so that the code under test does not inherit them.
func (c *Config) Open(ctx context.Context) (err error) {
	scheduled := c.ID == shard.ID{}
	if scheduled {
		if c.ID, err = shard.FromEnv(os.Getenv); err != nil {
			return err
		}
	}
	switch c.Job = cmp.Or(c.Job, shard.JobFromEnv(os.Getenv)); {
	case c.ID.Count > shard.MaxCount:
		return fmt.Errorf("%d shards (a store takes %d)", c.ID.Count, shard.MaxCount)
	case len(c.Job) > shard.MaxJob || quote.Line(c.Job) != c.Job:
		return fmt.Errorf("the job is %.40q (write one line of at most %d bytes)", c.Job, shard.MaxJob)
	}
	if c.bucket, err = cloud.Open(ctx, c.URL); err != nil {
		return err
	}
	if err := cloud.HideSecrets(); err != nil || !scheduled {
		return err
	}
	return c.checkResubmission(ctx)
}

// checkResubmission refuses a Slurm array that repeats some tasks of the store's last job. It
// would be a smaller job of its own, and its tasks would take the places of other shards.
func (c *Config) checkResubmission(ctx context.Context) error {
	task, last, ok := shard.LaterTasks(os.Getenv)
	if !ok {
		return nil
	}
	r, err := shard.Read(ctx, c.bucket, "", time.Now())
	if err != nil || r.Count <= c.ID.Count || r.Count < last {
		return nil // joining reports a store that cannot be read
	}
	return fmt.Errorf("task %d of this array would be shard %v, but job %s has %d shards (to run one of them again, write %s; for a new job, number the tasks from 1)",
		task, c.ID, quote.Line(r.Job), r.Count, quote.Shell("-job", r.Job, "-shard", shard.ID{Index: task, Count: r.Count}.String()))
}
