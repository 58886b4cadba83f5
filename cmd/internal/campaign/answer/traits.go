package answer

import (
	"cmp"
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Trait is one that all of the furthest runs have, or that they all lack.
type Trait struct {
	wire.Trait
	Lacks bool   `json:",omitempty"`
	Runs  uint64 // of the whole search that are like them in this
}

// A trait is named only if at least fewRuns unrelated runs share it, if as many arbitrary runs would do so with less
// than the probability byChance, and if more than one in fewOthers of the other runs differs.
const (
	fewRuns    = 5
	byChance   = 0.001
	fewOthers  = 10
	mostTraits = 6
)

// sharedTraits returns what sets the runs of a level apart from the others, the rarest first.
func sharedTraits(all *wire.Funnels, level wire.Level) (shared []Trait) {
	unrelated := uint64(len(level.Origins)) // the variations of one run share all that it has, needed or not
	if unrelated < fewRuns {
		return nil
	}
	inLevel := map[wire.Trait]uint64{}
	for _, t := range level.Traits {
		inLevel[t.Trait] = t.Runs
	}
	isMajority := 2*level.Runs > all.Runs // then only a setting is worth a remark
	for _, count := range all.Traits {
		t, isSetting := Trait{Trait: count.Trait, Runs: count.Runs}, count.Kind == wire.TraitSetting
		switch {
		case isMajority && !isSetting:
			continue
		case inLevel[t.Trait] == 0 && !isSetting:
			t.Lacks, t.Runs = true, all.Runs-count.Runs
		case inLevel[t.Trait] != level.Runs:
			continue
		}
		othersDiffer := (all.Runs-t.Runs)*fewOthers > all.Runs-level.Runs
		if othersDiffer && chanceOfSharing(unrelated, t.Runs, all.Runs) < byChance {
			shared = append(shared, t)
		}
	}
	slices.SortFunc(shared, func(a, b Trait) int { return cmp.Or(cmp.Compare(a.Runs, b.Runs), cmp.Compare(a.Name, b.Name)) })
	return ordered.Head(shared, mostTraits)
}

// chanceOfSharing returns the probability that n runs, drawn from all, are among those that have a trait.
func chanceOfSharing(n, having, all uint64) float64 {
	logFactorial := func(x uint64) float64 {
		v, _ := math.Lgamma(float64(x) + 1)
		return v
	}
	return math.Exp(logFactorial(having) - logFactorial(having-n) - logFactorial(all) + logFactorial(all-n))
}

// String returns the trait as it follows "they have".
func (t Trait) String() string {
	switch {
	case t.Kind == wire.TraitSetting:
		return t.Name + "=" + t.Value
	case t.Lacks:
		return "no " + string(t.Kind) + " " + t.Name
	}
	return "the " + string(t.Kind) + " " + t.Name
}
