//go:build go1.27

package nodes

import (
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The tests in this file draw small protocols with and without a bug, and demand the right verdict on each.
// After a change to the world, draw more of them:
//
//	go test ./runtime/nodes -run Verdict -draws 40
//	go test ./simulator -run TestWorkingNodes_Slow -draws 40
var draws = flag.Int("draws", 2, "how many protocols the tests of verdicts draw of each kind")

// The bounds of a search, in runs.
const (
	runsToPass = 300
	runsToHide = 50
	runsToFind = 50000
)

var families = []family{paxosFamily, primaryFamily, streamFamily, registerFamily, leaseFamily, gossipFamily}

// drawnFamilies have bugs that need steps which only a drawn run has.
var drawnFamilies = []family{indexFamily, windowFamily, serverFamily}

// A family is a protocol, with the bugs that can be planted in it.
type family struct {
	name     string
	survives Faults
	describe func(variant) environment.Describer
	bugs     []bug
}

// A bug is a wrong line of a protocol, or a fault that the protocol does not survive.
type bug struct {
	name    bugName
	check   string         // that it violates
	needs   Faults         // it does no harm if c.Faults has none of these
	shownBy []nemesis.Verb // it shows in calm runs with any one of these verbs, and not without
}

type bugName string

const (
	noBug            bugName = "no bug"
	missingSync      bugName = "missing sync"
	trustsRecords    bugName = "no sync after a kill"
	sendBeforeSync   bugName = "send before sync"
	smallQuorum      bugName = "small quorum"
	needsAllNodes    bugName = "needs all nodes"
	countsDuplicates bugName = "counts duplicates"
	ignoresAccepted  bugName = "ignores accepted"
	localRead        bugName = "local read"
	noRetransmission bugName = "no retransmission"
	skipsDecision    bugName = "skips decision"
	ignoresRequests  bugName = "ignores requests"
	noDeduplication  bugName = "no deduplication"
	assumesOrder     bugName = "assumes order"
	noWriteBack      bugName = "no write back"
	staysBusy        bugName = "stays busy"
	trustsClocks     bugName = "trusts clocks"
	countsTicks      bugName = "counts ticks"
	ignoresDelay     bugName = "ignores delay"
	evictsForEver    bugName = "evicts for ever"
)

const everyFault = Faults(nemesis.DefaultFaults)

// A variant is one protocol of a family.
type variant struct {
	seed    uint64
	bug     bugName
	faults  Faults
	nodes   int
	timeout time.Duration
	period  time.Duration // of heartbeats
}

func (f family) draw(seed uint64, b bug) variant {
	random := mutate.NewRNG(seed, 0, 0)
	v := variant{seed: seed, bug: b.name, faults: f.survives | b.needs, nodes: 3 + random.Intn(3)}
	units := []time.Duration{time.Millisecond, 37 * time.Millisecond, time.Second}
	v.timeout = time.Duration(10+random.Intn(90)) * units[random.Intn(len(units))]
	v.period = v.timeout / time.Duration(1+random.Intn(3))
	return v
}

func (v variant) minority() int { return (v.nodes - 1) / 2 }

func (v variant) quorum() int {
	switch v.bug {
	case smallQuorum:
		return v.nodes / 2
	case needsAllNodes:
		return v.nodes
	}
	return v.nodes/2 + 1
}

func (v variant) sync(file interface{ Sync() }) {
	if v.bug != missingSync {
		file.Sync()
	}
}

// harnessOf sets what all families have in common.
func harnessOf[N Node[M], M any](describe func(*Cluster[N, M], variant)) func(variant) environment.Describer {
	return func(v variant) environment.Describer {
		return describerOf(func(c *Cluster[N, M]) {
			c.Nodes = v.nodes
			c.Faults = v.faults
			c.Timeout = v.timeout
			describe(c, v)
		})
	}
}

// calmVerbs make requests, let time pass and end faults.
var calmVerbs = []nemesis.Verb{nemesis.Do, nemesis.Wait, nemesis.Heal, nemesis.Release, nemesis.Resume, nemesis.Start}

// search plays random inputs as the engine draws them, and returns the first violation.
// If there are verbs, the runs have no other steps, and no node stays away.
func (f family) search(t *testing.T, v variant, runs int, verbs ...nemesis.Verb) *run.Failure {
	t.Helper()
	h, err := environment.NewHarness(f.describe(v), nil)
	if err != nil {
		t.Fatal(err)
	}
	w := environment.New(h)
	layout := h.Layout
	buffer := make([]byte, 0, 4096)
	maker := mutate.New(mutate.NewRNG(v.seed, 1, 0), layout, cap(buffer), mutate.Vocabulary{})
	for run := range runs {
		input := maker.Fresh(buffer, 100<<(run%3))
		if verbs != nil {
			input = keepVerbs(t, h, input, verbs)
		}
		violation, err := w.PlayBytes(input)
		switch {
		case err != nil:
			t.Fatal(err)
		case violation != nil:
			t.Logf("run %d: %v", run, violation)
			if again, err := environment.New(h).PlayBytes(input); again == nil || *again != *violation {
				t.Errorf("a new world gives %v, %v", again, err)
			}
			return violation
		case w.Tally.NoVerdict != "" || !w.Tally.Conclusive():
			t.Fatalf("run %d is inconclusive: %+v", run, w.Tally)
		}
	}
	return nil
}

func keepVerbs(t *testing.T, h *environment.Harness, input []byte, verbs []nemesis.Verb) []byte {
	header := h.HeaderOf(nil)
	spec, err := h.SpecOf(header)
	if err != nil {
		t.Fatal(err)
	}
	kept := header.Input(course.SeedOf(input))
	for e := range slices.Chunk(input[h.Layout.Header:], h.Layout.Record) {
		event := course.Event{Kind: int(e[0]) % len(h.Layout.Kinds), A: e[1], B: e[2], C: e[3]}
		if slices.Contains(verbs, h.Decode(event, &spec.Setup).Verb) {
			kept = append(kept, e...)
		}
	}
	return kept
}

// eachVariant runs a subtest for each protocol that it draws.
func (f family) eachVariant(t *testing.T, b bug, test func(*testing.T, variant)) {
	first := len(f.name) + len(b.name) // so that even one draw of each kind has many sizes
	for i := range *draws {
		v := f.draw(testseed.Of(uint64(first+i)), b)
		t.Run(fmt.Sprintf("%s/%s/%d", f.name, b.name, i), func(t *testing.T) {
			t.Logf("%d nodes, timeout %v, period %v", v.nodes, v.timeout, v.period)
			test(t, v)
		})
	}
}

func TestVerdictOnCorrectProtocols(t *testing.T) {
	for _, f := range families {
		f.eachVariant(t, bug{name: noBug}, func(t *testing.T, v variant) {
			if f.search(t, v, runsToPass) != nil {
				t.Error("a correct protocol fails")
			}
		})
	}
}

// The search that draws its runs has faults that bytes lack, and has to give the same verdicts.
func TestVerdictOfDrawnRuns(t *testing.T) {
	for _, f := range slices.Concat(families, drawnFamilies) {
		for _, b := range append([]bug{{name: noBug}}, f.bugs...) {
			f.eachVariant(t, b, func(t *testing.T, v variant) {
				runs := runsToFind
				if b.name == noBug {
					runs = runsToPass
				}
				if got := f.searchDrawn(t, v, runs); got.Check != b.check && !f.showsAsLoss(b, got.Check) {
					t.Errorf("got %q (%s), want %q", got.Check, got.Text, b.check)
				}
			})
		}
	}
}

// showsAsLoss reports whether c.Durable has noticed a server's lost write before a new one could take its slot.
func (f family) showsAsLoss(b bug, check string) bool {
	return f.name == "server" && b.check == "all nodes decide the same" && check == "no decision is lost"
}

// searchDrawn returns the first violation of the search of package strike, or an empty one.
func (f family) searchDrawn(t *testing.T, v variant, runs int) run.Failure {
	search := strike.New(newWorld(t, f.describe(v)), wire.Config{Seed: v.seed, Steer: wire.SteerOn})
	for range runs {
		violation, err := search.Run()
		if err != nil {
			t.Fatal(err)
		}
		if violation != nil {
			return *violation
		}
	}
	return run.Failure{}
}

// newWorld skips the test if its nodes have goroutines, and the build lacks their scheduler.
func newWorld(t testing.TB, describe environment.Describer) *environment.World {
	h, err := environment.NewHarness(describe, nil)
	if err != nil {
		t.Fatal(err)
	}
	if h.CanRun() != nil {
		t.Skip("needs the overlay; TestWorkingNodes_Slow of package simulator runs it")
	}
	return environment.New(h)
}

func TestVerdictOnBugs(t *testing.T) {
	for _, f := range families {
		for _, b := range f.bugs {
			f.eachVariant(t, b, func(t *testing.T, v variant) { f.testBug(t, b, v) })
		}
	}
}

func (f family) testBug(t *testing.T, b bug, v variant) {
	find := func(verbs ...nemesis.Verb) {
		got := f.search(t, v, runsToFind, verbs...)
		if got == nil || got.Check != b.check {
			t.Errorf("with the verbs %v: got %v, want a violation of %q", verbs, got, b.check)
		}
	}
	find()
	for _, verb := range b.shownBy {
		find(append(slices.Clone(calmVerbs), verb)...)
	}
	if b.shownBy != nil && f.search(t, v, runsToHide, calmVerbs...) != nil {
		t.Error("the bug shows in a calm run")
	}
	v.faults &^= b.needs
	if b.needs != 0 && f.search(t, v, runsToHide) != nil {
		t.Error("the bug shows without the faults that it needs")
	}
}

// If a step of the world stopped working, some bug would go unnoticed, and so a test would fail.
func TestVerdictsNeedEveryVerb(t *testing.T) {
	needed := slices.Clone(calmVerbs)
	for _, f := range families {
		for _, b := range f.bugs {
			needed = append(needed, b.shownBy...)
		}
	}
	// The verbs after Do are not in byte inputs. The bugs of drawnFamilies need them.
	for verb := nemesis.Wait; verb <= nemesis.Do; verb++ {
		if !slices.Contains(needed, verb) {
			t.Errorf("no bug needs verb %d", verb)
		}
	}
}
