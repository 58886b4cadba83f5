package shard_test

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard/shardtest"
	"github.com/ijongo/ijongo/internal/base/testslow"
)

var histories = flag.Int("histories", 100, "play `N` random histories of a fleet")

// TestRandomHistories_Slow plays real shards around simulated searches. After each step it compares
// the exit code with a model that sees what the processes have done, and never reads the store.
// With the race detector its histories take a minute.
func TestRandomHistories_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	seen := make(map[string]int)
	for seed := range uint64(*histories) {
		h := &history{Fleet: shardtest.New(1), t: t, seed: seed, random: rand.New(rand.NewPCG(seed, 0)), seen: seen}
		h.play()
	}
	t.Log(seen)
	for _, want := range []string{"exit 0", "exit 1", "exit 2", "exit 0 after a rerun", "only a rerun is missing", "doubled", "outdated", "missing", "late", "stopped", "error"} {
		if seen[want] < *histories/10 {
			t.Errorf("the histories reach %q only %d times", want, seen[want])
		}
	}
}

// A job is what the rule is about. A build is named by its bugs, one letter each, and a version.
type job struct {
	name  string
	count int
	build string
}

const bugs = "xyz"

func (j job) has(bug string) bool { return strings.Contains(j.build, bug) }

// A process is one start of a shard, and what it has done. Times are steps of the history, from 1.
type process struct {
	job
	index int
	node  *shardtest.Node

	limited               bool           // or a signal is its end
	live, finished        bool           // finished: its search has reached its end
	firstWrite, lastWrite int            // of a state
	found                 map[string]int // when it first failed, by bug
	stored                map[string]int // when it said that the failure was stored
	passed                map[string]int // when it ran an earlier failure again without failing
}

// The model.

// whyNotGreen states the rule for exit code 0: every shard of the job has run its build to the
// end, alone, and the job has run every stored failure again and seen it pass.
func whyNotGreen(all []*process, j job) string {
	for i := 1; i <= j.count; i++ {
		if !slices.ContainsFunc(all, func(p *process) bool { return p.job == j && p.index == i && p.finished && alone(all, p) }) {
			return fmt.Sprintf("no process has been shard %d alone and to the end", i)
		}
	}
	for _, finder := range all {
		for bug := range finder.stored {
			if !slices.ContainsFunc(all, func(p *process) bool { return p.job == j && p.passed[bug] > finder.found[bug] }) {
				return fmt.Sprintf("failure %s has not passed since step %d", bug, finder.found[bug])
			}
		}
	}
	return ""
}

// alone reports whether each process with p's job name and index that wrote beside p has a successor.
func alone(all []*process, p *process) bool {
	return !slices.ContainsFunc(all, func(q *process) bool {
		return q != p && q.name == p.name && q.index == p.index && q.lastWrite > p.firstWrite && !succeeded(all, q)
	})
}

// succeeded reports whether a later process has taken over from p.
func succeeded(all []*process, p *process) bool {
	return slices.ContainsFunc(all, func(q *process) bool { return q.index == p.index && q.firstWrite > p.lastWrite })
}

// mustBeRed reports whether the job has stored a failure.
func mustBeRed(all []*process, j job) bool {
	return slices.ContainsFunc(all, func(p *process) bool { return p.job == j && len(p.stored) > 0 })
}

func mayBeRed(all []*process, j job) bool {
	return slices.ContainsFunc(all, func(p *process) bool { return p.job == j && len(p.found) > 0 })
}

// The histories.

type history struct {
	*shardtest.Fleet
	t      *testing.T
	seed   uint64
	random *rand.Rand
	seen   map[string]int

	job       job
	all       []*process
	step      int
	log       []string
	disturbed bool       // steps may interleave
	fault     string     // of the store: down, full or flaky
	acting    []*process // each in the middle of a step of the one before
	left      int        // requests until the acting process is killed; negative for no limit
}

func (h *history) fatalf(format string, args ...any) {
	h.t.Helper()
	h.t.Fatalf("history %d: %s\n%s", h.seed, fmt.Sprintf(format, args...), strings.Join(h.log, "\n"))
}

func (h *history) oneIn(n int) bool { return h.random.IntN(n) == 0 }

func (h *history) play() {
	h.job, h.left = job{"0", 1 + h.random.IntN(3), bugs}, -1
	h.disturbed = true
	for range 30 {
		h.act()
	}

	// Whatever has happened, an undisturbed job finds the stored failures, and passes after their fix.
	h.fault, h.disturbed = "", false
	for _, p := range h.all {
		p.live = false
	}
	for _, build := range []string{bugs, "none"} {
		h.job = job{"with " + build, 1 + h.random.IntN(3), build}
		h.runJob(h.finish)
		r := h.read("")
		if r.Job != h.job.name || r.Account().Verdict().ExitCode() == 2 || build == "none" && r.Account().Verdict().ExitCode() != 0 {
			h.fatalf("the undisturbed job %q has exit code %d, with shards %s", r.Job, r.Account().Verdict().ExitCode(), states(r))
		}
	}

	// A requeued shard does not make its job the latest.
	latest, old := h.job, h.all[h.random.IntN(len(h.all))]
	if old.lastWrite > 0 {
		h.job = old.job
		h.finish(h.start(old.index))
		if r := h.read(""); r.Job != latest.name {
			h.fatalf("the latest job is %q, want %q", r.Job, latest.name)
		}
	}
}

// act takes one random action.
func (h *history) act() {
	live := slices.DeleteFunc(slices.Clone(h.all), func(p *process) bool { return !p.live })
	switch n := h.random.IntN(20); {
	case n < 3:
		h.changeJob()
	case n < 5:
		h.fault = []string{"", "", "", "down", "full", "flaky"}[h.random.IntN(6)]
		h.log = append(h.log, "the store's fault: "+h.fault)
	case n < 7:
		h.runJob(h.finish)
	case n < 8:
		h.runJob(h.abort)
	case n < 11 || len(live) == 0:
		h.start(1 + h.random.IntN(h.job.count)) // perhaps beside another process that is this shard
	default:
		p := live[h.random.IntN(len(live))]
		[]func(*process){h.round, h.round, h.find, h.find, h.finish, h.finish, h.finish, h.kill, h.abort}[n-11](p)
	}
}

// changeJob changes some of the name, the number of shards and the code, or requeues an older job.
func (h *history) changeJob() {
	if len(h.all) > 0 && h.oneIn(4) {
		h.job = h.all[h.random.IntN(len(h.all))].job
		return
	}
	if !h.oneIn(3) {
		h.job.name = fmt.Sprint(h.step)
	}
	if h.oneIn(2) {
		h.job.count = 1 + h.random.IntN(4)
	}
	if !h.oneIn(3) {
		h.job.build = fmt.Sprint([]string{"", "", "", "x", "yz", bugs}[h.random.IntN(6)], h.random.IntN(2))
	}
	if h.oneIn(4) {
		h.Now = h.Now.Add(48 * time.Hour)
	}
}

func (h *history) runJob(end func(*process)) {
	for _, i := range h.random.Perm(h.job.count) {
		end(h.start(i + 1))
	}
}

// do takes one step of a process, and checks the exit codes after it.
func (h *history) do(p *process, what string, f func(context.Context)) {
	h.step, h.Now = h.step+1, h.Now.Add(10*time.Second)
	h.log = append(h.log, fmt.Sprintf("%d: process %d, shard %d of %+v: %s", h.step, slices.Index(h.all, p), p.index, p.job, what))
	h.acting = append(h.acting, p)
	f(h.t.Context())
	h.acting = h.acting[:len(h.acting)-1]
	for _, e := range p.node.Seen(shard.Stored) {
		if e.Failure != "" && p.stored[e.Failure] == 0 {
			p.stored[e.Failure] = h.step
		}
	}
	h.check("")
	if h.oneIn(4) {
		h.check(h.all[h.random.IntN(len(h.all))].name)
	}
}

func (h *history) start(index int) *process {
	p := &process{job: h.job, index: index, limited: !h.oneIn(4), live: true, found: map[string]int{}, stored: map[string]int{}, passed: map[string]int{}}
	h.all = append(h.all, p)
	h.Edit = func(c *shard.Config) {
		c.Bucket, c.Job, c.Count, c.Build, c.Patience = faulty{c.Bucket, h, p}, p.name, p.count, p.build, time.Nanosecond
		c.Limited = p.limited
	}
	h.do(p, "start", func(ctx context.Context) {
		var err error
		if p.node, err = h.Start(ctx, index); err != nil {
			h.fatalf("%v", err)
		}
	})
	return p
}

// rerun runs the earlier failures as the commands do. The input of a failure is its bug.
func (h *history) rerun(ctx context.Context, p *process) {
	list, _ := p.node.Earlier(ctx) // those that cannot be read stay unsettled
	for _, e := range list {
		if bug := string(e.Records[0][shard.InputFile]); p.has(bug) {
			h.report(p, bug)
		} else {
			p.passed[bug] = h.step
			p.node.Settle(e, shard.Passed)
		}
	}
}

func (h *history) report(p *process, bug string) {
	p.found[bug] = cmp.Or(p.found[bug], h.step)
	p.node.Found(shard.Finding{Name: bug, Key: bug, Size: h.random.IntN(3)}, shard.Files{shard.InputFile: []byte(bug)})
}

func (h *history) round(p *process) {
	h.do(p, "round", func(ctx context.Context) {
		h.rerun(ctx, p)
		_ = p.node.Round(ctx) // the store may be down
	})
}

func (h *history) find(p *process) {
	if bug := string(bugs[h.random.IntN(len(bugs))]); p.has(bug) {
		h.do(p, "find "+bug, func(context.Context) { h.report(p, bug) })
	}
	if h.oneIn(2) {
		h.round(p)
	}
}

func (h *history) finish(p *process) {
	h.do(p, "finish", func(ctx context.Context) {
		h.rerun(ctx, p)
		p.live, p.finished = false, true
		_ = p.node.Close(ctx, nil) // the store may be down
		for bug := range p.found {
			if !slices.Contains(p.node.Failures(), bug) {
				h.fatalf("the process has forgotten failure %s", bug)
			}
		}
	})
}

// kill ends a process between two requests of a round.
func (h *history) kill(p *process) {
	h.left, p.live = h.random.IntN(8), false
	h.do(p, fmt.Sprint("kill after ", h.left, " requests"), func(ctx context.Context) { _ = p.node.Round(ctx) })
	h.left = -1
}

// abort ends a process by a signal or an error.
func (h *history) abort(p *process) {
	h.do(p, "abort", func(ctx context.Context) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		if p.live = false; !h.oneIn(4) {
			cancel()
			p.finished = !p.limited
		}
		_ = p.node.Close(ctx, errors.New("aborted")) // the store may be down
	})
}

// interleave may let another process take a step, between two requests of p.
func (h *history) interleave(p *process) {
	if !h.disturbed || len(h.acting) > 1 || h.left >= 0 || !h.oneIn(30) {
		return
	}
	others := slices.DeleteFunc(slices.Clone(h.all), func(q *process) bool { return !q.live || q == p })
	switch {
	case len(others) > 0 && h.oneIn(2):
		h.find(others[h.random.IntN(len(others))])
	case p.index <= h.job.count:
		h.start(p.index)
	}
	h.step++
}

// read returns the result of the named job or the latest, or nil if the store is empty.
func (h *history) read(name string) *shard.Result {
	r, err := shard.Read(h.t.Context(), &h.Store, name, h.Now)
	if err != nil && slices.ContainsFunc(h.all, func(p *process) bool { return p.lastWrite > 0 }) {
		h.fatalf("%v", err)
	}
	return r
}

func (h *history) check(name string) {
	r := h.read(name)
	if r == nil {
		return
	}
	j, code := job{r.Job, r.Count, r.Build}, r.Account().Verdict().ExitCode()
	if why := whyNotGreen(h.all, j); code == 0 && why != "" {
		h.fatalf("exit code 0 for %+v, but %s", j, why)
	}
	if code != 1 && mustBeRed(h.all, j) || code == 1 && !mayBeRed(h.all, j) {
		h.fatalf("exit code %d for %+v, with %d failures", code, j, len(r.Failures))
	}
	h.checkInputs(r)
	h.count(r)
}

// checkInputs checks that the store has the input of every failure that was ever stored.
func (h *history) checkInputs(r *shard.Result) {
	kept := make(map[string]bool)
	for _, f := range slices.Concat(r.Failures, r.Others) {
		files, err := r.Files(h.t.Context(), f)
		if err != nil {
			h.fatalf("%v", err)
		}
		kept[string(files[shard.InputFile])] = true
	}
	for _, p := range h.all {
		for bug, step := range p.stored {
			if !kept[bug] {
				h.fatalf("failure %s of step %d is lost", bug, step)
			}
		}
	}
}

// count notes the situations that the histories reach.
func (h *history) count(r *shard.Result) {
	h.seen[fmt.Sprint("exit ", r.Account().Verdict().ExitCode())]++
	done := true
	for _, s := range r.Shards {
		h.seen[string(s.State)]++
		done = done && s.Done()
	}
	switch {
	case r.Account().Verdict().ExitCode() == 0 && len(r.Others) > 0:
		h.seen["exit 0 after a rerun"]++
	case r.Account().Verdict().ExitCode() == 2 && done:
		h.seen["only a rerun is missing"]++
	}
}

// A faulty bucket is the store as one process sees it.
type faulty struct {
	bucket.Bucket
	h *history
	p *process
}

var errDown = errors.New("down")

func (f faulty) request() error {
	h := f.h
	h.interleave(f.p)
	if h.left == 0 || h.fault == "down" || h.fault == "flaky" && h.oneIn(8) {
		return errDown
	}
	h.left--
	return nil
}

func (f faulty) Get(ctx context.Context, key string, limit int64) ([]byte, error) {
	if err := f.request(); err != nil {
		return nil, err
	}
	return f.Bucket.Get(ctx, key, limit)
}

func (f faulty) List(ctx context.Context, dir string) ([]string, error) {
	if err := f.request(); err != nil {
		return nil, err
	}
	return f.Bucket.List(ctx, dir)
}

func (f faulty) Delete(ctx context.Context, key string) error {
	if err := f.request(); err != nil {
		return err
	}
	return f.Bucket.Delete(ctx, key)
}

// Put may also fail after the object has arrived.
func (f faulty) Put(ctx context.Context, key string, data []byte) error {
	if err := f.request(); err != nil {
		return err
	}
	if f.h.fault == "full" {
		return bucket.ErrFull
	}
	if strings.Contains(key, "/state/") {
		if f.p.lastWrite = f.h.step; f.p.firstWrite == 0 {
			f.p.firstWrite = f.h.step
		}
	}
	return errors.Join(f.Bucket.Put(ctx, key, data), f.request())
}
