//go:build go1.27

package search

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/internal/common/testslow"
	"github.com/ijongo/ijongo/runtime/internal/common/testworker"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// A campaign is a search in this process, on a function of the test.
type campaign struct {
	search *search
	*testworker.Messages
}

// idle returns a search that has so many edge counters, and makes no runs.
func idle(counters int) *search {
	n := newNotes(feedback.NewNotes(""), channels{})
	return &search{Worker: new(worker.Worker), notes: n, seen: newSeen(counters, n)}
}

// conduct runs a whole search, which is guided from its first run on.
func conduct(t testing.TB, host *testing.T, config wire.Config, l probe.Layout, fn func(*testing.T, []byte)) *campaign {
	t.Helper()
	return conductAs(t, host, config, l, fn, func(*search) {})
}

// conductAs is conduct of a search that tune changes before it begins.
func conductAs(t testing.TB, host *testing.T, config wire.Config, l probe.Layout, fn func(*testing.T, []byte), tune func(*search)) *campaign {
	t.Helper()
	config.AtOnce = true
	return conductWith(t, host, config, l, fn, tune)
}

// conductWith changes nothing in the configuration but for the shift of its seed.
func conductWith(t testing.TB, host *testing.T, config wire.Config, l probe.Layout, fn func(*testing.T, []byte), tune func(*search)) *campaign {
	t.Helper()
	return conductIn(t, host, config, l, fn, tune, nil)
}

// conductIn is conductWith for a search that counts its runs in cover.
func conductIn(t testing.TB, host *testing.T, config wire.Config, l probe.Layout, fn func(*testing.T, []byte), tune func(*search), cover *wire.Coverage) *campaign {
	t.Helper()
	probe.Schedule(l)
	c := new(campaign)
	c.Messages = testworker.Run(t, host, fn, worker.Engine{NewDriver: func(w *worker.Worker) (worker.Driver, error) {
		d, err := New(w)
		if err != nil {
			t.Fatal(err)
		}
		c.search = d.(*search)
		tune(c.search)
		return d, nil
	}}, config, cover)
	return c
}

// seeds is how many seeds a long search is tried with.
func seeds() uint64 {
	if testing.Short() {
		return 1
	}
	return 3
}

var depth = probe.Declare(probe.VerbMax, "depth")

// maze violates an oracle when the input opens with the secret; the max
// annotation tells how far it got.
func maze(_ *testing.T, in []byte) {
	const secret = "quorum"
	n := 0
	for n < len(in) && n < len(secret) && in[n] == secret[n] {
		n++
	}
	probe.MaxInt(depth, 0, int64(n))
	if n == len(secret) {
		probe.Violated("never quorum")
	}
}

// TestMaxFindsWhatRandomDoesNot_Slow gives both searches the same runs. Random
// input opens with the secret once in 2^48 runs.
func TestMaxFindsWhatRandomDoesNot_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for seed := uint64(1); seed <= seeds(); seed++ {
		config := wire.Config{Seed: seed, Execs: 500000, MaxLen: 64}
		if c := conduct(t, t, config, probe.Layout{}, maze); len(c.Failures) != 0 {
			t.Errorf("seed %d: random found it", seed)
		}
		config.Feedback = []string{"max"}
		c := conduct(t, t, config, probe.Layout{}, maze)
		if len(c.Failures) != 1 || c.Failures[0].Key != "never quorum" || c.Failures[0].Ending != wire.Violated {
			t.Errorf("seed %d: max found %v in %d runs; best %v", seed, c.Failures, c.Last.Execs, c.Last.Best)
			continue
		}
		t.Logf("seed %d: max needs %d runs", seed, c.Last.Execs)
	}
}

var walkLayout = probe.Layout{Record: 2, Kinds: []probe.Kind{{Name: "east", Weight: 1}, {Name: "west", Weight: 1}, {Name: "wait", Weight: 1}}}

var walkAt = probe.Declare(probe.VerbSet, "at")

// walk is a way on which any mistake leads back to the start: step n must be
// the kind n mod 2 with an operand below 200. Each place is a situation.
func walk(_ *testing.T, in []byte) {
	const goal = 60
	at := 0
	for ; len(in) >= 2; in = in[2:] {
		switch {
		case in[0]%3 == 2:
		case int(in[0]%3) == at%2 && in[1] < 200:
			at++
		default:
			at = 0
		}
		probe.Set(walkAt, probe.HashInt(probe.Hash, int64(at)))
		probe.Step()
		if at == goal {
			probe.Violated("arrived")
			return
		}
	}
}

// TestArchiveFindsWhatRandomDoesNot lets the archive go back to the furthest
// places by their rarity, where random has to make the whole way in one run.
func TestArchiveFindsWhatRandomDoesNot(t *testing.T) {
	for seed := uint64(1); seed <= seeds(); seed++ {
		config := wire.Config{Seed: seed, Execs: 6000, MaxLen: 6400}
		if c := conduct(t, t, config, walkLayout, walk); len(c.Failures) != 0 {
			t.Errorf("seed %d: random found it in %d runs", seed, c.Last.Execs)
		}
		config.Feedback = []string{"archive"}
		c := conduct(t, t, config, walkLayout, walk)
		if len(c.Failures) != 1 {
			t.Errorf("seed %d: the archive did not find it; %+v", seed, c.Last)
			continue
		}
		t.Logf("seed %d: the archive needs %d runs", seed, c.Last.Execs)
	}
}

var phaseOf, countOf = probe.Declare(probe.VerbSet, "phase"), probe.Declare(probe.VerbInc, "count")

// machine has something for every channel.
func machine(_ *testing.T, in []byte) {
	sum := 0
	for ; len(in) >= 2; in = in[2:] {
		sum = (sum*3 + int(in[1])) % 50
		probe.Set(phaseOf, probe.HashInt(probe.Hash, int64(sum%7)))
		probe.Set(walkAt, probe.HashInt(probe.Hash, int64(in[0]%5)))
		probe.Inc(countOf, probe.HashInt(probe.Hash, int64(sum)))
		probe.MaxInt(depth, 0, int64(sum))
		probe.Step()
	}
}

var everyChannel = []string{"edges", "set", "max", "bins", "archive"}

func TestASearchIsReproducible(t *testing.T) {
	reproduce(t, walkLayout, machine)
}

func TestASearchTowardsHolesIsReproducible(t *testing.T) {
	reproduce(t, clusterLayout, guided)
}

func reproduce(t *testing.T, l probe.Layout, fn func(*testing.T, []byte)) {
	var names [2][]string
	var stats [2]*wire.Stats
	for i := range names {
		dir := t.TempDir()
		c := conduct(t, t, wire.Config{Seed: 7, Execs: 3000, MaxLen: 2000, Feedback: everyChannel, Corpus: dir, Queue: "w0"}, l, fn)
		files, err := corpus.Files(dir, "w0")
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range files {
			if _, err := f.Read(); err != nil {
				t.Error(err)
			}
			names[i] = append(names[i], filepath.Base(f.Path))
		}
		if len(names[i]) == 0 || len(names[i]) > len(c.Finds) {
			t.Errorf("%d entries for %d finds", len(names[i]), len(c.Finds))
		}
		stats[i] = c.Last
		if !c.Last.Done || c.Last.Execs != 3000 || c.Last.Checked == 0 || c.Last.Equal != c.Last.Checked {
			t.Errorf("%+v", c.Last)
		}
	}
	if !reflect.DeepEqual(names[0], names[1]) || !reflect.DeepEqual(stats[0], stats[1]) {
		t.Errorf("two searches with one seed differ:\n%+v\n%+v", stats[0], stats[1])
	}
}

// TestACorpusRestoresTheMaps starts a second search on the corpus of a first.
func TestACorpusRestoresTheMaps(t *testing.T) {
	config := wire.Config{Seed: 7, Execs: 3000, MaxLen: 2000, Feedback: everyChannel, Corpus: t.TempDir(), Queue: "w0"}
	first := conduct(t, t, config, walkLayout, machine).Last
	config.Execs = uint64(first.Corpus)
	second := conduct(t, t, config, walkLayout, machine).Last
	if second.Values != first.Values || second.Cells != first.Cells || !reflect.DeepEqual(second.Best, first.Best) {
		t.Errorf("before %+v\nafter %+v", first, second)
	}
}

// TestEveryCellOfTheArchiveCanBeReached replays the prefix of each cell.
func TestEveryCellOfTheArchiveCanBeReached(t *testing.T) {
	reachAll(t, walkLayout, machine)
}

func TestEveryDeclaredCellCanBeReached(t *testing.T) {
	reachAll(t, clusterLayout, guided)
}

func reachAll(t *testing.T, l probe.Layout, fn func(*testing.T, []byte)) {
	c := conduct(t, t, wire.Config{Seed: 3, Execs: 3000, MaxLen: 6000, Feedback: everyChannel}, l, fn)
	archive := c.search.seen.archive
	reached := 0
	for element, i := range archive.index {
		if i <= 0 {
			continue
		}
		input := archive.cells[i-1].input
		probe.Begin(0)
		fn(t, input)
		probe.End()
		var f feedback.Run
		f.Read(nil)
		archive.each(&f, func(at int, _ *probe.Touch) {
			if at == element {
				reached++
			}
		})
	}
	if reached == 0 || reached != len(archive.cells) {
		t.Errorf("%d of %d", reached, len(archive.cells))
	}
}

// TestWithoutFeedbackNothingIsKept is the baseline: no corpus and no second
// runs, but everything is counted.
func TestWithoutFeedbackNothingIsKept(t *testing.T) {
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 500, MaxLen: 2000, Corpus: t.TempDir(), Queue: "w0"}, walkLayout, machine)
	if c.Last.Corpus != 0 || c.Last.Checked != 0 || len(c.Finds) != 0 || len(c.Last.Arms) != 1 {
		t.Errorf("%+v", c.Last)
	}
	if c.Last.Values == 0 || c.Last.Cells == 0 || len(c.Last.Best) == 0 {
		t.Errorf("%+v", c.Last)
	}
}

func TestKeepOnReportsEachKeyOnce(t *testing.T) {
	config := wire.Config{Seed: 1, Execs: 2000, MaxLen: 32, KeepOn: true}
	c := conduct(t, t, config, probe.Layout{}, func(_ *testing.T, in []byte) {
		if len(in) > 0 {
			probe.Violated("remainder " + string('0'+in[0]%3))
		}
	})
	if len(c.Failures) != 3 || c.Last.Execs != 2000 {
		t.Errorf("%d failures in %d runs", len(c.Failures), c.Last.Execs)
	}
}

// TestAFailureIsReportedAtOnce: the campaign looks whether it comes again.
func TestAFailureIsReportedAtOnce(t *testing.T) {
	n := 0
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 5, MaxLen: 32}, probe.Layout{}, func(*testing.T, []byte) {
		if n++; n == 5 {
			probe.Violated("once")
		}
	})
	if len(c.Failures) != 1 || c.Failures[0].Key != "once" {
		t.Errorf("%+v", c.Failures)
	}
	if n != 5 {
		t.Errorf("%d runs", n)
	}
}

// TestUnstableIsNamed has an annotation that counts runs, and one that does
// not: inputs of the first are not kept, and it is named.
func TestUnstableIsNamed(t *testing.T) {
	n := 0
	luck := probe.Declare(probe.VerbSet, "luck")
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 3000, MaxLen: 64, Feedback: []string{"set"}}, probe.Layout{}, func(_ *testing.T, in []byte) {
		if n++; n%10 == 0 {
			probe.Set(luck, uint64(n/10))
		}
		probe.Set(walkAt, uint64(len(in)/4))
	})
	if c.Last.Equal == c.Last.Checked || len(c.Last.Unstable) == 0 || c.Last.Unstable[0] != "set luck" {
		t.Errorf("%+v", c.Last)
	}
	if c.Last.Corpus == 0 || c.Last.Corpus > 20 {
		t.Errorf("%d entries", c.Last.Corpus)
	}
}

// TestALoudAnnotationIsMuted has a set with ever new values beside a quiet one.
func TestALoudAnnotationIsMuted(t *testing.T) {
	loud := probe.Declare(probe.VerbSet, "loud")
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 5000, MaxLen: 64, Feedback: []string{"set"}}, probe.Layout{}, func(_ *testing.T, in []byte) {
		probe.Set(loud, probe.HashString(probe.Hash, string(in)))
		probe.Set(walkAt, uint64(len(in)/4))
	})
	if !reflect.DeepEqual(c.Last.Muted, []string{"set loud"}) || c.Last.Corpus > maxValues+20 {
		t.Errorf("muted %v, %d entries", c.Last.Muted, c.Last.Corpus)
	}
}

func TestAnUnusableCorpusFolderIsAnError(t *testing.T) {
	dir := t.TempDir()
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 5000, MaxLen: 64, Feedback: []string{"set"}, Corpus: dir, Queue: "w0"}, probe.Layout{}, func(_ *testing.T, in []byte) {
		if err := os.RemoveAll(dir); err != nil {
			t.Error(err)
		}
		machine(nil, in)
	})
	if len(c.Errors) != 1 || !strings.Contains(c.Errors[0], "corpus: ") || c.Last.Execs > 10 {
		t.Errorf("%q after %d runs", c.Errors, c.Last.Execs)
	}
}

// TestAnOracleIsGroupedByState_Slow violates one oracle in three states and another
// one in one for each input, as no harness should.
func TestAnOracleIsGroupedByState_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	const maxStates = 16 // that a worker reports of one oracle
	config := wire.Config{Seed: 1, Execs: 5000 * seeds(), MaxLen: 64, KeepOn: true}
	c := conduct(t, t, config, probe.Layout{}, func(_ *testing.T, in []byte) {
		switch {
		case len(in) == 0:
			return
		case in[0] < 128:
			probe.ViolatedIn("safety", fmt.Sprint("term ", len(in), in))
		default:
			probe.ViolatedIn("stale read", []string{"", "joint", "removed"}[int(in[0])%3])
		}
		panic("violated")
	})
	keys := make(map[string]int)
	for _, f := range c.Failures {
		keys[f.Check]++
		if want := f.Check + ", " + f.State; f.Ending != wire.Violated || f.Key != want && f.Key != f.Check {
			t.Errorf("%+v", f)
		}
	}
	if keys["stale read"] != 3 || keys["safety"] != maxStates {
		t.Errorf("%v", keys)
	}
	if got := c.Last.Muted; len(got) != 1 || got[0] != "states of safety" {
		t.Errorf("muted %v", got)
	}
}

// TestAGuidedSearchBeginsWithShortRuns: no random run is more than a small part
// of the cost before it. Random search has all lengths from the start.
func TestAGuidedSearchBeginsWithShortRuns(t *testing.T) {
	s := &search{notes: new(notes), sizes: []int{100, 200, 400}}
	for _, test := range []struct {
		total          float64
		guided, random uint
	}{{0, 1, 7}, {200*shareOfLength - 1, 1, 7}, {200 * shareOfLength, 3, 7}, {400 * shareOfLength, 7, 7}} {
		s.total, s.guides = test.total, channels{channelArchive: true}
		if got := s.affordable(); got != test.guided {
			t.Errorf("guided, at a cost of %v: %b, want %b", test.total, got, test.guided)
		}
		s.guides = channels{}
		if got := s.affordable(); got != test.random {
			t.Errorf("random, at a cost of %v: %b, want %b", test.total, got, test.random)
		}
	}
}

func TestLengthsOfAHarnessShareTheTime(t *testing.T) {
	layout, runs := clusterLayout, map[int]int{}
	layout.Lengths = []int{20, 140}
	conduct(t, t, wire.Config{Seed: 1, Execs: 300, MaxLen: 400}, layout, func(_ *testing.T, in []byte) {
		runs[len(in)/layout.Record]++
	})
	// A run costs a hundred events more than it has.
	if want := map[int]int{20: 200, 140: 100}; !reflect.DeepEqual(runs, want) {
		t.Errorf("runs of each length: %v, want %v", runs, want)
	}
}

// TestUserCodeCannotSpoilAnInput overwrites every input that it gets.
func TestUserCodeCannotSpoilAnInput(t *testing.T) {
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 3000, MaxLen: 64, Feedback: []string{"max"}}, probe.Layout{}, func(_ *testing.T, in []byte) {
		probe.MaxInt(depth, 0, int64(len(in)))
		for i := range in {
			in[i] = 0xEE
		}
		_ = append(in, 0xEE)
	})
	if c.Last.Corpus == 0 || c.Last.Equal != c.Last.Checked {
		t.Errorf("%+v", c.Last)
	}
	for _, e := range c.search.pool.all {
		ee := 0
		for _, b := range e.Data {
			if b == 0xEE {
				ee++
			}
		}
		if len(e.Data) > 4 && ee == len(e.Data) {
			t.Errorf("entry %x", e.Data)
		}
	}
}

// TestAQuietRunDoesNotAllocate compares two campaigns, so that what a
// campaign allocates once does not count.
func TestAQuietRunDoesNotAllocate(t *testing.T) {
	allocs := func(runs uint64) float64 {
		return testing.AllocsPerRun(1, func() {
			conduct(t, t, wire.Config{Seed: 1, Execs: runs, MaxLen: 64, Feedback: everyChannel}, probe.Layout{}, func(*testing.T, []byte) {})
		})
	}
	const few, many = 1000, 101000
	if n := (allocs(many) - allocs(few)) / (many - few); n > 0.1 {
		t.Errorf("%.2f allocations a run", n)
	}
}
