package campaign

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/coverage"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/known"
	"github.com/ijongo/ijongo/cmd/internal/campaign/meter"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/fingerprint"
	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Config says what to search, and how.
type Config struct {
	Target      process.Target
	Folder      *folder.Folder // for everything that the campaign keeps
	Testdata    string         // directory for failing inputs in go test's format, "" for none
	Time        time.Duration  // of the search, and a few seconds more for minimizing; 0 is no limit
	Execs       uint64         // runs of all workers together; 0 is no limit
	Length      int            // of random inputs, in events or bytes; 0 is self-tuned
	Seed        uint64
	Workers     int
	Feedback    []string             // channels out of edges, set, max, bins, archive, and pairs; for AFL those of package runtime/tool/afl, nil for the default
	Goal        string               // the annotations that the search is for; "" for all
	Edges       []*cover.Edge        // of the target's counters; nil to leave them out of the coverage
	Code        string               // a hash of the target's source, which tells whether earlier violations still count; may be ""
	Fingerprint *fingerprint.Program // of a cluster's source; without it, any edit begins the sweep again
	Timeout     time.Duration        // of one run; 0 is none
	KeepGoing   bool                 // go on after a failure
	Which       wire.Which           // failures count; the search skips the others
	Known       known.Bugs           // scenarios of a cluster whose causes do not count
	Shrink      time.Duration        // for shrinking each failure and finding its cause; 0 is no limit
	AFL         *AFL                 // searches instead of the target's own engine if it is not nil

	// Deadline shortens Time, unless it is zero. So what comes before the first run counts too.
	Deadline time.Time

	// Accepted are the changed blocks that no run has to reach.
	Accepted answer.Accepted

	// KnownPatterns are the alternatives of Which.Known, as the user has given them; see [progress.Progress.Unmatched].
	KnownPatterns []string

	// Near is a scenario of a cluster, or nil. The search then tries only edits of it.
	Near *judge.Scenario
	near wire.NearConfig
	plan engine.Plan

	scenarios []*judge.Scenario // the scenarios in testdata that the campaign runs
	unread    []error           // an error for each scenario there that cannot be read

	Steer wire.SteerMode // of a simulated cluster, or of nodes; the default is wire.SteerOn

	// AsBytes searches a harness of nodes as bytes, which Feedback guides; for measurements.
	AsBytes bool

	// TestTriggers lets a search of nodes end with experiments on which triggers its failures need; see [advice.Need].
	TestTriggers bool

	Without string // the mutators that the search of a cluster or of nodes leaves out, as in "gaps,sites"; for measurements

	AtOnce        bool // guide from the first run on
	Unminimized   bool // failures stay as they were found, and are told apart by keys and messages alone
	Shard, Shards int  // this campaign is one of several, counted from 1, that share a corpus; 0 if it is alone

	// NoScenarios keeps the scenarios of failures out of testdata. The user reads known bugs from there,
	// and the next search would take what this one has found for one of them.
	NoScenarios bool

	// SharesChecks leaves [Result.Evaluations] and the answers out of the verdict. The caller searches several fuzz
	// functions, and judges them together.
	SharesChecks bool

	NoSeeds     bool // leave out the inputs of f.Add and testdata
	ConfirmOnce bool // one more failing run confirms a failure

	// Inputs are added to the corpus, as the seeds of the target are.
	Inputs [][]byte

	// Suspects are failing runs of the target from before the campaign. It confirms them first.
	Suspects []wire.Outcome

	// Stored are earlier failures of a cluster that are kept elsewhere. Like those of the directory,
	// they keep their names.
	Stored []*folder.Failure

	// MayShrink reports whether this campaign is to minimize a failure that it has recorded; another
	// one may have claimed it. Nil is always. It is called on another goroutine, and may block.
	MayShrink func(context.Context, *folder.Failure) bool

	// These functions are called during the campaign. Each may be nil.
	Received  func(wire.Message)       // with messages of workers; Spent is the sum over the processes of the worker
	Progress  func(progress.Progress)  // about once a second and at the end
	Reached   func(*wire.MutantReach)  // in a build with mutants, none of which is on
	Suspected func(*folder.Failure)    // when a failure has been saved, before it is confirmed
	Failed    func(*folder.Failure)    // when it has been confirmed and recorded
	Minimized func(*folder.Failure)    // when it has been minimized, or the campaign ends before
	Updated   func(*folder.Failure)    // after that, when a cluster's has got a symptom or a better scenario
	Logf      func(f string, a ...any) // with everything else

	// Source returns the text of a file that the position of an edge names. It may be nil.
	Source func(file string) ([]byte, error)

	// Lines has, for each annotation, its positions in the code. Those of a sidecar's are not its own. It may be nil.
	Lines [][]string

	// Dependencies are the counted packages whose functions a harness need not run.
	Dependencies []string
}

// Result is the end of a campaign.
type Result struct {
	progress.Progress
	Why         *advice.Why       // nil with AFL
	Found       []*folder.Failure // in the order in which they were found, without those that are symptoms of another
	Evaluations progress.Evaluations
	Differences coverage.Differences
	Interrupted bool
}

// DefaultShrink is the time for shrinking a failure if the user sets none.
const DefaultShrink = 2 * time.Minute

// Run runs a campaign, from the seeds to the minimized failure. When ctx ends, it
// stops in order. An error means that the search could not go on. The directory and the
// result have what it had found until then.
func Run(ctx context.Context, c Config) (*Result, error) {
	c.fill()
	c.Target.SetMeter(meter.New())
	d, err := c.Target.DescribeSearch(ctx, c.Timeout, c.Goal, c.Without)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(c.checkGoal(d), c.planSearch(d)); err != nil {
		return nil, err
	}
	for line := range strings.Lines(d.Note) {
		c.Logf("%s", strings.TrimSuffix(line, "\n"))
	}
	if err := c.fit(ctx, d); err != nil {
		return nil, err
	}
	if err := c.studyKnown(meter.WithTask(ctx, wire.TaskExamine), d); err != nil {
		return nil, err
	}
	c.followPlan()
	if err := c.Folder.WriteInfo(); err != nil {
		return nil, err
	}
	c.readCommitted(d)
	if err := c.prepareNear(ctx, d); err != nil {
		return nil, err
	}
	if err := c.seed(d); err != nil {
		return nil, err
	}
	stats, err := folder.OpenLog(c.Folder.StatsFile())
	if err != nil {
		return nil, err
	}
	defer stats.Close()
	covered, err := coverage.New(coverage.Config{
		Folder: c.Folder, Binary: c.Target.Binary, Edges: c.Edges, Code: c.Code, Fingerprint: c.Fingerprint,
		Goal: c.Goal, Workers: c.Workers, Observed: c.AFL != nil, Logf: c.Logf,
	}, d)
	if err != nil {
		return nil, err
	}
	s, err := newSearch(c, d, stats, covered)
	if err != nil {
		return nil, errors.Join(err, covered.Close())
	}
	r, err := s.run(ctx)
	return r, errors.Join(err, covered.Close())
}

// RunInTemp is like [Run] in a directory that lasts as long as the campaign.
func RunInTemp(ctx context.Context, c Config) (_ *Result, err error) {
	temp, err := lease.Temp("campaign")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, temp.Remove()) }()
	if c.Folder, err = folder.Open(temp.Dir, "", folder.Info{Target: c.Target.Name, Dir: c.Target.Dir}); err != nil {
		return nil, err
	}
	defer c.Folder.Close() // it only releases the lock
	return Run(ctx, c)
}

func (c *Config) fill() {
	c.Workers = max(1, c.Workers)
	if c.Execs > 0 {
		c.Workers = int(min(uint64(c.Workers), c.Execs))
	}
	if c.Logf == nil {
		c.Logf = func(string, ...any) {}
	}
	orNothing(&c.Received)
	orNothing(&c.Progress)
	orNothing(&c.Reached)
	orNothing(&c.Suspected)
	orNothing(&c.Failed)
	orNothing(&c.Minimized)
	orNothing(&c.Updated)
}

// orNothing makes a nil callback do nothing.
func orNothing[T any](f *func(T)) {
	if *f == nil {
		*f = func(T) {}
	}
}

// goesOn reports whether the workers search on after a failing run.
func (c *Config) goesOn() bool { return c.KeepGoing || c.Known.StillFail() }

// IsKnown reports whether a failing run of the target, which d describes, has the cause of one of the known scenarios.
// It makes a few runs with r.
func (c Config) IsKnown(ctx context.Context, r *process.Runner, d *wire.Description, o wire.Outcome) (bool, error) {
	c.fill()
	if err := c.studyKnown(ctx, d); err != nil {
		return false, err
	}
	return c.Known.Explain(ctx, r, d, o)
}
