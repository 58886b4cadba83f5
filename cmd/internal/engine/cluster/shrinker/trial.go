package shrinker

import (
	"iter"
	"math"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// trials compare scenarios by the share of seeds with which they fail. Each comparison is a
// sequential probability ratio test, so a clear difference takes two to four runs.
type trials struct {
	tallies  map[string]*tally // by the text of a candidate
	chance   float64           // that the best fails with another seed; 0 before it is measured
	spent    int               // waves of runs
	patience int               // the runs of a comparison, and the evidence that rejects, as a multiple of the usual
	salt     uint64            // of the latest new seeds for steps

	// The fallback is the result while the search goes on from a scenario that is less likely.
	fallback struct {
		*tally
		chance float64
	}
}

// A tally is the runs of one candidate.
type tally struct {
	*scenario.Scenario
	fails map[uint64]bool // by seed
	first *witness
}

// rate returns that of the seeds in some order, up to the first that has had no run.
func (t *tally) rate(order iter.Seq[uint64]) (r lab.Rate) {
	for seed := range order {
		fails, known := t.fails[seed]
		if !known {
			break
		}
		r.Add(fails)
	}
	return r
}

// estimate returns the mean of the chance that a run fails, with Jeffreys's prior.
func (t *tally) estimate() float64 {
	r := t.rate(trialSeeds)
	return (float64(r.Hits) + 0.5) / float64(r.Runs+1)
}

// trialSeeds are the same for all candidates, so that these share snapshots.
func trialSeeds(yield func(uint64) bool) {
	for seed := uint64(lab.Trial); yield(seed); seed++ {
	}
}

// luckyFirst returns trialSeeds, but first those with which the best fails. Much of a run's luck is in
// its seed, such as who leads and what is written, so these tell soonest whether a change has kept it.
func (k *shrinker) luckyFirst() iter.Seq[uint64] {
	var lucky []uint64
	for seed, fails := range k.tallyOf(k.Best.Scenario).fails {
		if fails && k.chance < likely {
			lucky = append(lucky, seed)
		}
	}
	slices.Sort(lucky)
	return func(yield func(uint64) bool) {
		for _, seed := range lucky {
			if !yield(seed) {
				return
			}
		}
		trialSeeds(func(seed uint64) bool { return slices.Contains(lucky, seed) || yield(seed) })
	}
}

const (
	fewSeeds  = 6   // reject a candidate that has failed with none
	firmSeeds = 8   // make an estimate to build on
	mostSeeds = 12  // of one comparison
	mostWaves = 250 // of all
	evidence  = 12  // the likelihood ratio that accepts a candidate

	rare   = 0.3  // below this chance, comparisons take many runs
	likely = 0.75 // from this one on, a failure need not become likelier
)

// An aim is what a candidate has to be, compared with the best.
type aim int

const (
	asLikely aim = iota
	noWorse      // as likely, also when both have run with the same firmSeeds
	likelier
	somewhatLikelier // as a repetition is, which is seldom worse
)

// keeps reports whether an aim is met by a chance that stays the same.
func (a aim) keeps() bool { return a < likelier }

// hypotheses returns the chances between which a test decides, and the likelihood ratio that rejects.
func (a aim) hypotheses(chance float64) (good, bad, reject float64) {
	switch chance = min(max(chance, 0.05), 0.9); a {
	case likelier:
		return min(chance+0.4, 0.97), chance, 0.35
	case somewhatLikelier:
		return min(chance+0.25, 0.97), chance, 0.2
	}
	return chance * (0.6 + chance/3), 0.35 * chance, 0.2 // the best was chosen for its runs, so a middling estimate tends to be too high
}

// try makes c the best if it meets an aim, and reports whether it does. It may be nil.
func (k *shrinker) try(c *scenario.Scenario, a aim) bool {
	if c == nil {
		return false
	}
	c = tidy(c)
	if !c.IsValid() || same(c, k.Best.Scenario) {
		return false
	}
	return k.Accept(k.tallyOf(c), func(t *tally) *witness {
		switch r, ok := k.test(t, a); {
		case !ok:
			return nil
		case a == asLikely: // the few runs of the test only correct the estimate, and their seeds flatter it
			const weight = 4
			most := k.chance
			if t.rate(trialSeeds).Runs >= weight {
				most = max(most, t.estimate())
			}
			k.chance = min(most, (float64(r.Hits)+weight*k.chance)/float64(r.Runs+weight))
		default:
			k.chance, k.Current.Rate = t.estimate(), t.rate(trialSeeds)
		}
		return t.first
	})
}

// take makes a candidate the best, with the chance that its runs have shown.
func (k *shrinker) take(t *tally) {
	k.chance, k.Current.Rate = t.estimate(), t.rate(trialSeeds)
	k.Accept(t.first, tested)
}

// tested is the test of a candidate whose runs have been made already.
func tested(w *witness) *witness { return w }

// test runs a candidate until it is known whether it meets an aim.
func (k *shrinker) test(t *tally, a aim) (r lab.Rate, ok bool) {
	order := iter.Seq[uint64](trialSeeds)
	if a.keeps() {
		order = k.luckyFirst()
	}
	good, bad, reject := a.hypotheses(k.chance)
	for {
		r = t.rate(order)
		ratio := math.Pow(good/bad, float64(r.Hits)) * math.Pow((1-good)/(1-bad), float64(r.Runs-r.Hits))
		if ratio >= evidence || ratio > 1 && r.Runs >= k.patience*mostSeeds {
			break
		}
		hopeless := a.keeps() && r.Hits == 0 && r.Runs >= k.patience*fewSeeds // the luckiest seeds came first
		if hopeless || ratio <= reject/float64(k.patience) || r.Runs >= k.patience*mostSeeds || !k.sample(t, order) {
			return r, false
		}
	}
	if a == noWorse {
		return r, k.matchesBest(t)
	}
	if a != asLikely {
		k.firm(t)
	}
	return r, a == asLikely || t.estimate() > k.chance
}

// matchesBest reports whether a candidate fails with as many of the first seeds as the best scenario. One fewer is
// put down to chance, unless the best fails with all.
func (k *shrinker) matchesBest(t *tally) bool {
	misses := func(t *tally) (n int) {
		for t.rate(trialSeeds).Runs < firmSeeds && k.sample(t, trialSeeds) {
		}
		for seed := range uint64(firmSeeds) {
			if !t.fails[uint64(lab.Trial)+seed] {
				n++
			}
		}
		return n
	}
	own := misses(t)
	if own == 0 {
		return true
	}
	best := misses(k.tallyOf(k.Best.Scenario))
	return best > 0 && own <= best+1 && k.Lab.Err() == nil && k.spent <= mostWaves
}

// firm runs a candidate until its estimate is one to build on.
func (k *shrinker) firm(t *tally) {
	for {
		r := t.rate(trialSeeds)
		if r.Runs >= k.patience*firmSeeds || r.Hits == r.Runs && r.Runs >= firmSeeds/2 || !k.sample(t, trialSeeds) {
			return
		}
	}
}

func (k *shrinker) tallyOf(c *scenario.Scenario) *tally {
	key := identity(c)
	if k.tallies[key] == nil {
		k.tallies[key] = &tally{Scenario: c, fails: map[uint64]bool{}}
	}
	return k.tallies[key]
}

// sample runs a candidate with its next seeds, one on each lane, and reports whether it could.
func (k *shrinker) sample(t *tally, order iter.Seq[uint64]) bool {
	k.spent++
	if k.spent > mostWaves {
		return false
	}
	var wave []lab.Variant
	for seed := range order {
		if _, known := t.fails[seed]; !known {
			wave = append(wave, k.branch(edit.WithSeed(t.Scenario, seed)))
		}
		if len(wave) == k.lanes() {
			break
		}
	}
	for i, w := range k.play(wave...) {
		t.fails[wave[i].Seed] = w != nil
		if w != nil && (t.first == nil || t.first.missed && !w.missed) {
			t.first = w
		}
	}
	return k.Lab.Err() == nil
}

// same reports whether two scenarios differ at most in their seed and in what they record.
func same(a, b *scenario.Scenario) bool { return identity(a) == identity(b) }

func identity(s *scenario.Scenario) string {
	plain := scenario.Scenario{
		Think: s.Think, NearSteps: s.NearSteps, Sticky: s.Sticky, QuietOutages: s.QuietOutages,
		Until: s.Until, Watch: s.Watch, Views: s.Views, Set: s.Set, Steps: s.Steps,
	}
	return string(plain.Format())
}
