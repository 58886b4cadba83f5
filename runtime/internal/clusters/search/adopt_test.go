//go:build go1.27

package search

import (
	"math/rand"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/schedule"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// bestOf returns the highest record at which a stored prefix ends.
func bestOf(corpus []*scenario.Scenario) (best int) {
	for _, s := range corpus {
		if when := s.Steps[len(s.Steps)-1].When; when != nil && when.Name == "step" {
			if n, _ := strconv.Atoi(when.Value); n > best {
				best = n
			}
		}
	}
	return best
}

// corpusOfLock returns that of a search which has opened a lock.
func corpusOfLock(t *testing.T, steps int) []*scenario.Scenario {
	t.Helper()
	c := start(t, testcluster.Lock(steps), 1, withGoal("step"))
	if !c.runUntil(5000, func() bool { return bestOf(c.corpus) > steps }) {
		t.Fatalf("the corpus leads to step %d of %d", bestOf(c.corpus), steps)
	}
	return c.corpus
}

func atOnce(c *Config) { c.AtOnce = true }

func TestAnotherSearchGoesOnFromTheCorpus(t *testing.T) {
	corpus := corpusOfLock(t, 10)
	c := start(t, testcluster.Lock(10), 2, atOnce).adopt(corpus...)
	if !c.runUntil(60, c.model.Opened) || c.report().Steering.Adopted == 0 {
		t.Errorf("the lock is at step %d, with %d adopted prefixes", c.model.Record, c.report().Steering.Adopted)
	}

	changed := testcluster.Lock(10)
	changed.Secret[7] = scenario.Heal // which no search tries
	c = start(t, changed, 3, atOnce).adopt(corpus...).run(60)
	if got := c.topic("step"); got.Best != "8" || got.Steps == 0 {
		t.Errorf("a stale prefix hides the best that is left: %+v", got)
	}
}

// Campaigns are killed at random, and the next one adopts the corpus in any order, also while it searches.
// The program may have changed.
func TestResumingAtRandom(t *testing.T) {
	r := rand.New(rand.NewSource(int64(testseed.Of(1))))
	var corpus []*scenario.Scenario
	for life := range 6 {
		model, changed := testcluster.Lock(100), life > 3
		if changed {
			model.Secret[r.Intn(4)], model.Until, model.FailOneIn = scenario.Heal, r.Intn(6), 4
		}
		c := start(t, model, r.Uint64(), func(c *Config) { c.AtOnce = r.Intn(2) == 0 })
		r.Shuffle(len(corpus), func(i, j int) { corpus[i], corpus[j] = corpus[j], corpus[i] })
		for _, s := range corpus {
			c.adopt(s).run(r.Intn(2))
		}
		if c.run(80); !changed && model.Record < bestOf(corpus) {
			t.Errorf("campaign %d has the record %d, and the corpus has a prefix to %d", life, model.Record, bestOf(corpus))
		}
		corpus = append(corpus, c.corpus...)
	}
}

func TestUntilEndsAChain(t *testing.T) {
	model := testcluster.Lock(100)
	model.Until = 3
	c := start(t, model, 1)
	if !c.runUntil(3000, func() bool { return c.topic("step").Retired }) {
		t.Fatalf("the topic is %+v", c.topic("step"))
	}
	before := c.topic("step")
	if after := c.run(100).topic("step"); after.Strikes != before.Strikes || after.States != before.States {
		t.Errorf("the topic was %+v when it retired, and is now %+v", before, after)
	}
}

// hasPlayed reports whether a run has begun with the steps of a scenario, but for its last.
func (c *campaign) hasPlayed(s *scenario.Scenario) bool {
	for _, r := range c.played {
		same := r.Scenario.Seed == s.Seed && len(r.Scenario.Steps) >= len(s.Steps)
		for i := 0; same && i < len(s.Steps)-1; i++ {
			same = r.Scenario.Steps[i].String() == s.Steps[i].String()
		}
		if same {
			return true
		}
	}
	return false
}

// The release 3756d54 stored sequences of requests in this form, without machines and a seed.
const sequence = `ijongo scenario 3 for a cluster
watch all
set codecs = on

after 100ms: do Create bucket=blue on b
after 100ms: do Put bucket=blue size=1 codec=s2 on b
after 100ms: do Seal bucket=blue on c
after 100ms: do Export bucket=blue on a
`

func TestTheSequencesOfAnEarlierReleaseAreAdopted(t *testing.T) {
	model, stored := testcluster.Store(), parse(t, sequence)
	model.Codecs = true
	c := start(t, model, 1, atOnce)
	for range 8 { // an arm may edit one before it is played
		c.adopt(stored)
	}
	if !c.runUntil(500, func() bool { return c.hasPlayed(stored) }) || c.report().Steering.Adopted == 0 {
		t.Errorf("the sequence has not been played in %d runs", len(c.played))
	}
}

func TestAnAimedSearchAdoptsThePrefixesOfItsSites(t *testing.T) {
	stored := parse(t, "ijongo scenario 3 for a cluster\nseed 7\nwatch all\nat 1s: do Create bucket=red on a\nafter 5ms: do Put bucket=red size=0 on a\n"+
		"when func "+testcluster.SiteFunc+" after `"+testcluster.Statement(testcluster.PutGap)+"`: wait, seed 0\n")
	aimed := func(c *Config) { c.Features.Aimed = map[string]bool{testcluster.SiteFunc: true} }
	c := start(t, testcluster.Store(), 1, withGoal("none"), aimed, atOnce).adopt(stored)
	if all := c.Table().All(feature.Written); len(all) != 1 || string(all[0].Prefix().Format()) != string(stored.Format()) {
		t.Fatalf("the search has %d aimed states, or another prefix", len(all))
	}
	c.run(30)
}

// The steps of a decoded schedule have durations that their text leaves out. The model refuses to play those.
func TestDecodedSchedulesAreAdopted(t *testing.T) {
	model, r := testcluster.Servers(3, fault.Partition), rand.New(rand.NewSource(int64(testseed.Of(1))))
	c := start(t, model, 1, atOnce)
	const waits, resets = 0, 11 // the positions of the events
	for range 8 {
		input := make([]byte, 11+3*6)
		r.Read(input)
		input[11], input[17], input[23] = resets, waits, resets
		decoded, _ := schedule.Decode(&model.Spec, input)
		c.adopt(decoded)
	}
	if !c.runUntil(2000, func() bool { return c.stats.Adopted >= 3 }) {
		t.Errorf("%d schedules have been played", c.stats.Adopted)
	}
}

func TestScenariosThatNoLongerApplyAreIgnored(t *testing.T) {
	for text, want := range map[string]bool{
		"machines a b c; at 1s: kill a for 1s":      true,
		"machines a b; at 1s: kill a for 1s":        false,
		"at 1s: do Rename on a":                     false,
		"at 1s: do Put bucket=red codec=s2 on a":    false,
		"at 1s: wipe a for 1s":                      false,
		"at 1s: kill a":                             false,
		"at 1s: kill a for ever":                    false,
		"at 1s: kill a for 1m, outage":              false,
		"at 1s: stop a within 20s for 1s":           true,
		"at 1s: stop a within 1s for 1s":            false,
		"when often: delay it by 1ms":               true,
		"when often: delay it by 1s":                false,
		strings.Repeat("after 1ms: wait; ", 400-10): false,
	} {
		model := testcluster.Store()
		model.Spec.Faults, model.Spec.Grace = fault.Kill|fault.Stop, 20*time.Second
		c := start(t, model, 1).adopt(parse(t, "ijongo scenario 3 for a cluster\n"+strings.ReplaceAll(text, "; ", "\n")))
		if got := len(c.Table().All(feature.Stored)) > 0; got != want {
			t.Errorf("%.60q is adopted: %v", text, got)
		}
	}
}
