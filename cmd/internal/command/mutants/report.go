package mutants

import (
	"slices"

	"github.com/ijongo/ijongo/rewrite/mutant"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
)

// A Fate is what has become of a mutant. Its values are stored, and printed as JSON.
type Fate string

// The fates.
const (
	NeverReached  Fate = "never reached" // in no run has it done anything else than the original
	NotNoticed    Fate = "reached but not noticed"
	Caught        Fate = "caught"
	CaughtPlainly Fate = "caught without a fault"

	// Invalid is a dropped lock that other code unlocks. Every harness would catch that, so it is in no score.
	Invalid Fate = "invalid"
)

// A Verdict is a mutant with its fate.
type Verdict struct {
	mutant.Mutant
	File     string `json:",omitempty"` // of Pos, as a path on the machine that has printed the report
	Fate     Fate
	Executed bool   // its code has run, if only with values for which it is the same as the original
	Runs     uint64 // that it was tried with, without those that confirm a failure

	Check    string `json:",omitempty"` // that has caught it, or panic, hang and so on
	Text     string `json:",omitempty"` // of that failure
	Scenario string `json:",omitempty"` // of that run, for a cluster or nodes; "" if it has no steps

	Unrelated []Failure `json:",omitempty"` // that its runs have had without it too
}

// settled reports whether further runs cannot change the verdict.
func (v *Verdict) settled() bool { return v.Fate != NeverReached && v.Fate != NotNoticed }

// A Report is the result of a session, and of the earlier ones and other shards that share its store.
type Report struct {
	Format          int
	Target, Package string
	Cluster         bool
	Seed, Execs     uint64

	Mutants  int // that the sample is drawn from
	Harmless int // further ones, which the user has marked
	Sample   int

	Verdicts []*Verdict // of the sample, in its order; fewer if the time was up, or other shards have not ended
	Failures []Failure  `json:",omitempty"` // that need no mutant

	Score     Score `json:",omitzero"` // of all verdicts
	NeedFault Score `json:",omitzero"` // of those that are not CaughtPlainly

	Interrupted bool `json:",omitempty"`
}

// A Score is the share of some mutants that are caught.
type Score struct {
	Caught, Judged int
	Percent        float64
	Low, High      float64 // the interval in which that of all mutants is, with a confidence of 95 %
}

func (r *Report) add(v *Verdict) {
	r.Verdicts = append(r.Verdicts, v)
	for _, f := range v.Unrelated {
		if !slices.ContainsFunc(r.Failures, func(other Failure) bool { return other.Key == f.Key }) {
			r.Failures = append(r.Failures, f)
		}
	}
}

// With returns the verdicts that have one of some fates.
func (r *Report) With(fates ...Fate) []*Verdict {
	return ordered.Filter(r.Verdicts, func(v *Verdict) bool { return slices.Contains(fates, v.Fate) })
}

func (r *Report) conclude() {
	judged, caught, plainly := len(r.Verdicts)-len(r.With(Invalid)), len(r.With(Caught)), len(r.With(CaughtPlainly))
	unseen := float64(r.Mutants-len(r.Verdicts)) / float64(max(r.Mutants-1, 1))
	r.Score, r.NeedFault = scoreOf(caught+plainly, judged, unseen), scoreOf(caught, judged-plainly, unseen)
}

// scoreOf returns a score. Unseen is the share of all mutants that is not in the sample: the interval
// narrows with it, since they are drawn without replacement.
func scoreOf(caught, judged int, unseen float64) Score {
	if judged == 0 {
		return Score{}
	}
	p := float64(caught) / float64(judged)
	low, high := p, p
	if unseen > 0 {
		const twoSided = 1.96
		low, high = rules.Wilson(p, float64(judged)/unseen, twoSided)
	}
	return Score{caught, judged, 100 * p, 100 * max(low, 0), 100 * min(high, 1)}
}
