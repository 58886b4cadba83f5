package shard_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard/shardtest"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

// A fleet fails its test on errors.
type fleet struct {
	*shardtest.Fleet
	t *testing.T
}

// newFleet returns a fleet of n, in which the given shards have started, or all.
func newFleet(t *testing.T, n int, started ...int) fleet {
	f := fleet{shardtest.New(n), t}
	for i := 1; i <= n; i++ {
		if started == nil || slices.Contains(started, i) {
			f.start(i)
		}
	}
	return f
}

func (f fleet) check(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

// start starts shard i, after it has killed the one that ran.
func (f fleet) start(i int) *shardtest.Node {
	f.t.Helper()
	f.kill(i)
	n, err := f.Start(f.t.Context(), i)
	f.check(err)
	return n
}

func (f fleet) kill(i int) {
	f.Nodes = slices.DeleteFunc(f.Nodes, func(n *shardtest.Node) bool { return n.Index == i })
}

func (f fleet) rounds(n int) {
	f.t.Helper()
	for range n {
		f.check(f.Round(f.t.Context()))
	}
}

func (f fleet) result(job string) *shard.Result {
	f.t.Helper()
	r, err := shard.Read(f.t.Context(), &f.Store, job, f.Now)
	f.check(err)
	return r
}

// stored returns the names of the entries in the store.
func (f fleet) stored() map[string]bool {
	f.t.Helper()
	r, names := f.result(""), make(map[string]bool)
	for _, i := range r.Members() {
		bad, err := r.Corpus(f.t.Context(), i, func(e []byte) error {
			names[corpus.Name(e)] = true
			return nil
		})
		f.check(errors.Join(append(bad, err)...))
	}
	return names
}

func states(r *shard.Result) string {
	var list []string
	for _, s := range r.Shards {
		list = append(list, string(s.State))
	}
	return strings.Join(list, " ")
}

func fail(n *shardtest.Node, name string, size int, shrunk bool) {
	n.Found(shard.Finding{Name: name, Key: name, Size: size, Shrunk: shrunk}, shard.Files{shard.InputFile: fmt.Append(nil, name, size)})
}

const minute = int(time.Minute / shard.DefaultPeriod) // in rounds

func TestNewsReachesAllWithinAMinute(t *testing.T) {
	for _, c := range []struct {
		n       int
		started []int
	}{{2, nil}, {3, nil}, {256, nil}, {256, []int{1, 2, 3, 4, 5, 6, 7, 8}}, {256, []int{7, 100, 201}}} {
		f := newFleet(t, c.n, c.started...)
		f.rounds(4)
		name := f.Nodes[0].Find([]byte("rare"))
		if f.rounds(minute); f.Holders(name) != len(f.Nodes) {
			t.Errorf("%d of %d running shards of %d have the entry", f.Holders(name), len(f.Nodes), c.n)
		}
	}
}

func TestCostOfAShardDoesNotGrowWithTheFleet(t *testing.T) {
	cost := func(n int) (requests, bytes int) {
		f := newFleet(t, n)
		for round := range minute {
			for _, node := range f.Nodes {
				node.Find(fmt.Append(nil, round, " ", node.Index))
			}
			f.rounds(1)
		}
		all := f.Store.Traffic()
		return all.Requests / n, (all.Up + all.Down) / n
	}
	fewRequests, fewBytes := cost(8)
	requests, bytes := cost(64)
	if requests > fewRequests*3/2 || bytes > fewBytes*3 {
		t.Errorf("one of 64 shards takes %d requests and %d bytes, one of 8 %d and %d", requests, bytes, fewRequests, fewBytes)
	}
}

func TestImportsAreAShareOfTheRuns(t *testing.T) {
	f := newFleet(t, 2)
	const rounds, runsEach = 50, 16
	for round := range rounds {
		for k := range 20 {
			f.Nodes[0].Find(fmt.Append(nil, round, " ", k))
		}
		f.Nodes[1].Progress(shard.Counts{Runs: uint64(round * runsEach)})
		f.rounds(1)
	}
	const share, atFirst = rounds * runsEach * 5 / 16, 2 * (64 + 20)
	if got := len(f.Nodes[1].Has); got < share || got > share+atFirst {
		t.Errorf("%d entries are imported in %d runs", got, rounds*runsEach)
	}
}

// Requests fail at random, and the shard is killed at random. That is a kill between any two
// requests, since a round in which all further requests fail does what a dead process does.
func TestNothingStoredIsLost(t *testing.T) {
	f, random := newFleet(t, 1), rand.New(rand.NewPCG(1, 2))
	var events []shard.Event
	for round := range 600 {
		n := f.Nodes[0]
		n.Find(fmt.Append(nil, round))
		if round%10 == 0 {
			fail(n, fmt.Sprint("bug", round%70), 1000-round, false)
		}
		left, killed := random.IntN(12), round%7 == 0
		f.Store.Fail = func(string, string) error {
			if left--; left == 0 || left < 0 && killed {
				return errors.New("down")
			}
			return nil
		}
		_ = f.Round(t.Context())
		if f.Store.Fail = nil; killed {
			events = append(events, n.Events...)
			f.start(1)
		}
	}
	last := f.Nodes[0]
	unsent := last.Find([]byte("last"))
	f.check(last.Close(t.Context(), nil))
	stored, r, reported := f.stored(), f.result(""), 0
	for _, e := range slices.Concat(events, last.Events) {
		if e.Type != shard.Stored {
			continue
		}
		for _, name := range e.Entries {
			if reported++; !stored[name] || !last.Has[name] {
				t.Errorf("entry %s: in the store %t, restored %t", name, stored[name], last.Has[name])
			}
		}
		if i := slices.IndexFunc(r.Failures, func(f *shard.Failure) bool { return f.Name == e.Failure }); i >= 0 {
			_, err := r.Files(t.Context(), r.Failures[i])
			f.check(err)
		} else if e.Failure != "" {
			t.Errorf("failure %s is lost", e.Failure)
		}
	}
	if !stored[unsent] || reported < 500 {
		t.Errorf("%d entries were reported; the last is stored: %t", reported, stored[unsent])
	}
	if n := len(f.Store.Objects()); n > 200 {
		t.Errorf("%d objects: packs are not merged, or old objects not deleted", n)
	}
}

func TestOutage(t *testing.T) {
	f := newFleet(t, 2, 1)
	f.Nodes[0].Progress(shard.Counts{Runs: 7})
	before := f.Nodes[0].Find([]byte("before"))
	f.rounds(1)
	f.Store.Fail = func(string, string) error { return errors.New("down") }
	f.Edit = func(c *shard.Config) { c.Patience = time.Millisecond }
	n := f.start(1)
	if seed := n.OwnSeed(5); seed == n.Seed(5, 0) {
		t.Errorf("without the store the shard repeats seed %d", seed)
	}
	during := n.Find([]byte("during"))
	if err := errors.Join(f.Round(t.Context()), n.Close(t.Context(), nil)); !strings.Contains(fmt.Sprint(err), "not everything is stored") {
		t.Errorf("Close without a store: %v", err)
	}
	f.Store.Fail = nil
	f.rounds(1)
	if s := f.result("").Shards[0]; !f.stored()[during] || !n.Has[before] || s.Runs != 7 || s.Starts != 2 {
		t.Errorf("after the outage: stored %t, restored %t, %+v", f.stored()[during], n.Has[before], s)
	}
	if down, up := len(n.Seen(shard.Down)), len(n.Seen(shard.Up)); down != 1 || up != 1 {
		t.Errorf("the outage is reported %d times, its end %d times", down, up)
	}
}

// A stalling bucket answers no listing until it is opened.
type stalling struct {
	bucket.Bucket
	open chan struct{}
}

func (s stalling) List(ctx context.Context, dir string) ([]string, error) {
	select {
	case <-s.open:
		return s.Bucket.List(ctx, dir)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func TestSlowStoreDoesNotHoldUpTheSearch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, open := fleet{shardtest.New(1), t}, make(chan struct{})
		f.Edit = func(c *shard.Config) { c.Bucket, c.Now = stalling{c.Bucket, open}, nil }
		begin := time.Now()
		n := f.start(1)
		if waited := time.Since(begin); waited > 30*time.Second {
			t.Errorf("the search begins after %v", waited)
		}
		name := n.Find([]byte("entry"))
		n.Start()
		for runs := range 20 {
			n.Progress(shard.Counts{Runs: uint64(runs + 1)})
			fail(n, "bug", 20-runs, false)
			if time.Sleep(time.Minute); runs == 10 {
				close(open)
			}
		}
		if r := f.result(""); !f.stored()[name] || r.Runs != 20 || len(r.Failures) != 1 || r.Failures[0].Size != 1 {
			t.Errorf("stored %t, %+v", f.stored()[name], r)
		}
		f.check(n.Close(t.Context(), nil))
	})
}

func TestStates(t *testing.T) {
	f := newFleet(t, 6, 1, 2, 3, 4, 5)
	stopped, cancel := context.WithCancel(t.Context())
	cancel()
	f.check(errors.Join(f.Nodes[1].Close(t.Context(), nil), f.Nodes[2].Close(stopped, nil), f.Nodes[3].Close(t.Context(), errors.New("disk full"))))
	f.Nodes = f.Nodes[:1]
	f.rounds(2 * minute)
	r := f.result("")
	if want := "running ended stopped error late missing"; states(r) != want || r.Complete() || r.Shards[3].Error != "disk full" {
		t.Errorf("%+v, want %s", r.Shards, want)
	}
	if r := f.result("night2"); strings.Count(states(r), "missing") != 6 {
		t.Errorf("a job that has not started: %s", states(r))
	}
}

func TestFailureIsShrunkOnce(t *testing.T) {
	f := newFleet(t, 200)
	claim := func(nodes []*shardtest.Node) (holder int) {
		var holders atomic.Int32
		var all sync.WaitGroup
		for _, n := range nodes {
			all.Go(func() {
				if i, err := n.Claim(t.Context(), "bug"); err != nil {
					t.Error(err)
				} else if i == n.Index && holders.Add(1) == 1 {
					holder = i
				}
				fail(n, "bug", 100, false)
			})
		}
		if all.Wait(); holders.Load() != 1 {
			t.Fatalf("%d shards shrink the failure", holders.Load())
		}
		return holder
	}
	later := slices.Clone(f.Nodes[100:])
	f.kill(claim(f.Nodes[:100]))
	f.Now = f.Now.Add(2 * time.Minute)
	f.rounds(1)
	second := claim(later)
	fail(later[second-101], "bug", 3, true)
	f.rounds(1)
	if r := f.result(""); len(r.Failures) != 1 || len(r.Failures[0].Shards) != 199 || r.Failures[0].Size != 3 || !r.Failures[0].Minimized {
		t.Errorf("%d failures, the first %+v", len(r.Failures), r.Failures[0])
	}
}

func TestConfirmedFailureSettlesSuspects(t *testing.T) {
	f := newFleet(t, 2)
	for _, n := range f.Nodes {
		n.Found(shard.Finding{Name: "unconfirmed-bug", Key: "bug", Suspect: true}, nil)
	}
	if f.rounds(1); len(f.result("").Failures) != 1 {
		t.Error("the suspect is not in the result")
	}
	fail(f.Nodes[0], "bug", 1, false)
	f.rounds(1)
	if r := f.result(""); len(r.Failures) != 1 || r.Failures[0].Name != "bug" || len(r.Others) != 0 {
		t.Errorf("%+v", r)
	}
}

func TestNextJob(t *testing.T) {
	f := newFleet(t, 4)
	var names []string
	for _, n := range f.Nodes {
		names = append(names, n.Find(fmt.Append(nil, n.Index)))
		n.Progress(shard.Counts{Runs: 10})
	}
	_, err := f.Nodes[0].Claim(t.Context(), "fixed")
	f.check(err)
	fail(f.Nodes[0], "fixed", 1, true)
	fail(f.Nodes[0], "open", 1, true)
	for _, n := range f.Nodes {
		f.check(n.Close(t.Context(), nil))
	}
	if n := f.start(1); len(n.Failures()) != 2 || n.Before().Runs != 0 {
		t.Errorf("an ended shard starts again with failures %v and %d runs", n.Failures(), n.Before().Runs)
	}

	f.Nodes, f.Now = nil, f.Now.Add(24*time.Hour)
	f.Edit = func(c *shard.Config) { c.Job, c.Count = "night2", 2 }
	n := f.start(1)
	if !n.Has[corpus.Name([]byte("fixed1"))] || len(n.Failures()) != 0 {
		t.Errorf("earlier failures do not run again, or count: %v", n.Failures())
	}
	fail(n, "open", 9, false)
	f.rounds(minute)
	for _, name := range names {
		if !n.Has[name] {
			t.Errorf("entry %s of the night before is not imported", name)
		}
	}
	r := f.result("")
	if states(r) != "running missing" || r.Runs != 0 || len(r.Failures) != 1 || r.Failures[0].Name != "open" || len(r.Others) != 1 || !r.Others[0].Earlier {
		t.Errorf("%+v", r)
	}
	for key := range f.Store.Objects() {
		if strings.HasPrefix(key, "claims/") {
			t.Errorf("%s is left", key)
		}
	}
}

func TestSizeIsBounded(t *testing.T) {
	f := fleet{shardtest.New(1), t}
	const limit = 256 << 10
	f.Edit = func(c *shard.Config) { c.Limit = limit }
	n, random := f.start(1), rand.NewChaCha8([32]byte{})
	noise := func() []byte {
		data := make([]byte, 20<<10)
		random.Read(data)
		return data
	}
	var newest string
	for round := range 30 {
		newest = n.Find(noise())
		n.Found(shard.Finding{Name: fmt.Sprint("bug", round)}, shard.Files{"text": noise()})
		f.rounds(1)
	}
	size := 0
	for _, data := range f.Store.Objects() {
		size += len(data)
	}
	r := f.result("")
	if size > limit+4<<10 || !f.stored()[newest] || len(n.Seen(shard.Evicted)) == 0 || r.Dropped == 0 || len(r.Failures)+r.Dropped != 30 {
		t.Errorf("%d bytes, %d failures and %d dropped", size, len(r.Failures), r.Dropped)
	}
}

func TestProcessesThatAreOneShardNoticeEachOther(t *testing.T) {
	f := newFleet(t, 1)
	_, err := f.Start(t.Context(), 1)
	f.check(err)
	first, second := f.Nodes[0], f.Nodes[1]
	names := []string{first.Find([]byte("first")), second.Find([]byte("second"))}
	fail(second, "bug", 1, true)
	f.rounds(2 * minute)
	for _, n := range f.Nodes {
		if err := n.Close(t.Context(), nil); len(n.Seen(shard.Double)) != 1 || !strings.Contains(fmt.Sprint(err), "another process is shard 1/1") {
			t.Errorf("%v, after the events %v", err, n.Seen(shard.Double))
		}
	}
	if r := f.result(""); states(r) != "doubled" || r.Account().Verdict().ExitCode() != 1 {
		t.Errorf("%s, exit code %d", states(r), r.Account().Verdict().ExitCode())
	}
	n := f.start(1)
	if f.rounds(2 * minute); !n.Has[names[0]] || !n.Has[names[1]] || len(n.Failures()) != 1 || n.Seen(shard.Double) != nil || states(f.result("")) != "running" {
		t.Errorf("the next start has entries %v, failures %v and events %v", n.Has, n.Failures(), n.Events)
	}
}

func TestSuspectOfAKilledShardRunsAgain(t *testing.T) {
	f := newFleet(t, 1)
	f.Nodes[0].Found(shard.Finding{Name: "unconfirmed-bug", Key: "bug", Suspect: true, Note: "not confirmed"}, nil)
	f.rounds(1)
	if err := f.start(1).Close(t.Context(), nil); !strings.Contains(fmt.Sprint(err), "not run again: unconfirmed-bug") || f.result("").Account().Verdict().ExitCode() != 2 {
		t.Errorf("without a rerun: %v, exit code %d", err, f.result("").Account().Verdict().ExitCode())
	}
	n := f.start(1)
	list, _ := n.Earlier(t.Context())
	n.Settle(list[0], shard.Passed)
	if f.check(n.Close(t.Context(), nil)); f.result("").Account().Verdict().ExitCode() != 0 {
		t.Errorf("after a rerun: exit code %d", f.result("").Account().Verdict().ExitCode())
	}
}

func TestEarlierFailureStaysUntilItIsSettled(t *testing.T) {
	f := newFleet(t, 1)
	big := func(name string) shard.Files {
		data := make([]byte, 20<<10)
		rand.NewChaCha8([32]byte{name[0]}).Read(data)
		return shard.Files{"text": data}
	}
	f.Nodes[0].Found(shard.Finding{Name: "old"}, big("old"))
	f.rounds(1)
	f.Edit = func(c *shard.Config) { c.Job, c.Limit = "night2", 64<<10 }
	n := f.start(1)
	n.Found(shard.Finding{Name: "old", Note: "no verdict"}, nil)
	n.Found(shard.Finding{Name: "new"}, big("new"))
	f.rounds(1)
	if r := f.result(""); len(r.Pending()) != 1 || r.Dropped != 1 || !slices.Equal(n.Unstored(), []string{"new"}) {
		t.Errorf("pending %v, %d dropped, unstored %v", r.Pending(), r.Dropped, n.Unstored())
	}
	list, _ := n.Earlier(t.Context())
	n.Settle(list[0], shard.Passed)
	n.Found(shard.Finding{Name: "new"}, big("new"))
	f.rounds(1)
	if r := f.result(""); len(r.Others) != 0 || len(r.Failures) != 1 || len(n.Unstored()) != 0 {
		t.Errorf("failures %v, others %v, unstored %v", r.Failures, r.Others, n.Unstored())
	}
}

func TestFailureThatCannotBeReadHasToBeForgotten(t *testing.T) {
	f := newFleet(t, 2, 2)
	fail(f.Nodes[0], "bug", 1, true)
	f.rounds(1)
	f.check(f.Store.Delete(t.Context(), f.Nodes[0].Seen(shard.Stored)[0].Object))
	for i, c := range []struct {
		forget       []string
		unread, code int
	}{{nil, 1, 2}, {[]string{"other"}, 1, 2}, {[]string{"bug"}, 0, 0}, {nil, 0, 0}} {
		f.Now = f.Now.Add(time.Hour)
		f.Edit = func(config *shard.Config) { config.Job, config.Count, config.Forget = fmt.Sprint(i), 1, c.forget }
		n := f.start(1)
		list, unread := n.Earlier(t.Context())
		err := n.Close(t.Context(), nil)
		if code := f.result("").Account().Verdict().ExitCode(); list != nil || len(unread) != c.unread || code != c.code || (err == nil) != (code == 0) {
			t.Errorf("job %d: earlier %v, unread %v, Close %v, exit code %d", i, list, unread, err, code)
		}
	}
}

func TestRerunOfAnotherJobDoesNotCount(t *testing.T) {
	f := newFleet(t, 4, 4)
	fail(f.Nodes[0], "bug", 1, true)
	f.rounds(1)
	f.Edit = func(c *shard.Config) { c.Job, c.Count = "night2", 2 }
	n := f.start(2)
	list, _ := n.Earlier(t.Context())
	n.Settle(list[0], shard.Passed)
	f.check(n.Close(t.Context(), nil))
	f.Edit = func(c *shard.Config) { c.Job, c.Count = "night3", 1 }
	f.start(1)
	if second, third := f.result("night2").Pending(), f.result("night3").Pending(); len(second) != 0 || len(third) != 1 {
		t.Errorf("%d failures are pending in the job that ran them, and %d in the next", len(second), len(third))
	}
}

func TestReturnToAnOlderJob(t *testing.T) {
	for _, c := range []struct {
		unnamed bool
		latest  string
		code    int
	}{
		{false, "2", 1}, // a requeue
		{true, "1", 0},  // a revert
	} {
		f := fleet{shardtest.New(1), t}
		for _, job := range []string{"1", "2", "1", "1"} {
			f.Now = f.Now.Add(time.Hour)
			f.Edit = func(config *shard.Config) { config.Job, config.Unnamed = job, c.unnamed }
			n := f.start(1)
			earlier, _ := n.Earlier(t.Context())
			for _, e := range earlier {
				n.Settle(e, shard.Passed)
			}
			if job == "2" {
				fail(n, "x", 1, true)
			}
			f.check(n.Close(t.Context(), nil))
		}
		if r := f.result(""); r.Job != c.latest || r.Account().Verdict().ExitCode() != c.code {
			t.Errorf("%+v: the latest job is %s, with exit code %d", c, r.Job, r.Account().Verdict().ExitCode())
		}
		if r := f.result("2"); len(r.Failures) != 1 || r.Dropped != 0 {
			t.Errorf("%+v: job 2 has %d failures and has dropped %d", c, len(r.Failures), r.Dropped)
		}
	}
}
