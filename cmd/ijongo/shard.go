package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/flake/format"
	"github.com/ijongo/ijongo/cmd/internal/fleet"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// shardFlags make a search one shard of a campaign on many machines. Without a store only
// the ID is used, which is zero without shards.
type shardFlags struct {
	fleet.Config
	text string // of -shard
	said error  // why an event of the store could not be printed
}

const leastPeriod = 100 * time.Millisecond

func (s *shardFlags) flags(fs *flag.FlagSet) {
	fs.StringVar(&s.text, "shard", "", "run part `I/N` of a search that is split over N hosts (with -store, the default comes from Slurm or Kubernetes)")
	fs.StringVar(&s.URL, "store", "", "share progress and failures between hosts through the store at `URL`: file:///DIR or s3://BUCKET/PREFIX")
	fs.StringVar(&s.Job, "job", "", "with -store, the `ID` that tells this job from earlier ones (default $"+shard.EnvJob+", or that of Slurm or GitHub Actions)")
	fs.DurationVar(&s.Period, "sync", shard.DefaultPeriod, "with -store, synchronize every `D`")
	s.Limit = shard.DefaultLimit
	fs.Var((*size)(&s.Limit), "store-limit", "with -store, let this shard store at most `SIZE`, by deleting its oldest corpus entries")
	fs.DurationVar(&s.Wait, "store-wait", shard.DefaultPatience, "with -store, wait at most `D` for a store that is down")
	fs.Var((*list)(&s.Forget), "forget", "with -store, do not run the earlier failure `NAME` again, in this job or later ones; may be repeated")
}

// open checks the flags, and opens the store.
func (s *shardFlags) open(ctx context.Context, asJSON bool, stdout, stderr io.Writer) (err error) {
	if s.text != "" {
		if s.ID, err = shard.Parse(s.text); err != nil {
			return fmt.Errorf("-shard %s: %w", quote.Line(s.text), err)
		}
	}
	switch {
	case s.URL == "" && (s.Job != "" || s.Period != shard.DefaultPeriod || s.Limit != shard.DefaultLimit || s.Wait != shard.DefaultPatience || s.Forget != nil):
		return errors.New("-job, -sync, -store-limit, -store-wait and -forget are for a store (add -store URL)")
	case s.URL == "":
		return nil
	case s.Period < leastPeriod:
		return fmt.Errorf("-sync %v (at least %v)", s.Period, leastPeriod)
	case s.Wait < 0:
		return fmt.Errorf("-store-wait %v (write a duration such as 10m, or 0 for one attempt)", s.Wait)
	case s.Limit < shard.MinLimit:
		return fmt.Errorf("-store-limit %v (at least %v)", size(s.Limit), size(shard.MinLimit))
	}
	s.Logf = logger(stderr)
	if asJSON {
		s.Notify = func(e shard.Event) { s.said = cmp.Or(s.said, format.JSON{W: stdout}.Line(string(e.Type), e)) }
	}
	return s.Open(ctx)
}

// verdict returns the error of a shard that has left the store: that of its search, if there is one.
func (s *shardFlags) verdict(m *fleet.Member, search error) error {
	code, message := m.Verdict(s.said)
	if search != nil || code == 0 {
		return search
	}
	return &exitError{code, message}
}

// openShard applies -shard and -store, as far as they do not depend on the target.
func (f *fuzzFlags) openShard(ctx context.Context, stdout, stderr io.Writer) error {
	s := &f.shard
	switch {
	case s.URL != "" && f.Spec.Campaign != "":
		return errors.New("-name shares a directory, and -store does not (give each shard a -dir, or none)")
	case s.URL != "" && f.ui:
		return errors.New("-ui cannot show a shard (watch ijongo status URL)")
	}
	if err := s.open(ctx, f.json, stdout, stderr); err != nil {
		return err
	}
	f.Config.Shard, f.Config.Shards = s.ID.Index, s.ID.Count
	if name := fmt.Sprint(folder.ShardPrefix, s.ID.Index); s.URL != "" { // shards may share a file system
		f.Spec.Suffix = "+" + name
	} else if s.ID.Count > 0 {
		f.Config.Seed, f.Spec.Campaign = s.ID.Seed(f.Config.Seed, 0), cmp.Or(f.Spec.Campaign, name)
	}
	return nil
}

// runCampaign runs and reports the campaign of a shard.
func (s *shardFlags) runCampaign(ctx context.Context, m *fleet.Campaign, c campaign.Config, out *reporter) (*campaign.Result, error) {
	r, err := m.Run(ctx, c)
	if err == nil {
		err = out.end(r)
	}
	defer m.LogUnstored()
	return r, s.verdict(m.Member, err)
}

// runShard is searchAll as a shard.
func (s *seeding) runShard(ctx context.Context) error {
	build, err := s.source.TestSum(ctx, s.build, s.args.Packages)
	if err == nil {
		s.member, err = s.shard.JoinTests(ctx, &s.search, fleet.Suite{Build: build, Bundled: s.source.Bundle != nil, Again: s.again, Packages: s.packages})
	}
	if err != nil {
		return fmt.Errorf("ijongo test: %w", err)
	}
	return s.shard.verdict(s.member.Member, withCode(s.member.Run(ctx, func(ctx context.Context) (int, error) {
		code, err := s.searchAll(ctx)
		return code, cmp.Or(err, s.stored.err()) // so that the job does not pass in the store
	})))
}
