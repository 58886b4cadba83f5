package shrinker

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// In a protocol such as consensus, one late message changes all later messages. A run that fails after hundreds of late
// packets then needs most of them, although the early delays only lead to the state in which the last few do the harm.
// Such a run cannot be shortened, so this file looks for another run, in which brief jitter causes the failure at once.

// briefSeeds is how many seeds are tried with each length of brief jitter.
const briefSeeds = 256

// nameInBriefRuns looks for runs that fail with a small part of the jitter of a long run, and writes a step for each
// of their late packets. It reports whether the best scenario has changed.
func (k *shrinker) nameInBriefRuns(long lateRun) (changed bool) {
	if !long.Fails {
		return false
	}
	for n, packets := range []int{2 * mostLate, 3 * mostLate, 4 * mostLate} {
		// Assume that the chance of a failure is proportional to the number of delayed packets.
		share := float64(packets) / float64(len(long.Calls))
		expectedFailures := briefSeeds * share * k.chance
		if share >= 1 || expectedFailures < 1 {
			continue
		}
		seeds := lab.Trial + lab.Seeds(n*briefSeeds) // each length gets its own seeds
		w := k.failingBriefRun(tidy(long.withBriefJitter(packets)), seeds)
		if w == nil {
			continue
		}
		found := k.lateSearch(w.Scenario, packets/2).Find()
		if k.takeLate(lateRun{w.Scenario, found}) {
			changed = true
		}
		if changed && k.chance >= likelyEnough {
			break
		}
	}
	return changed
}

// failingBriefRun returns a failing run of a scenario with brief jitter, or nil.
func (k *shrinker) failingBriefRun(brief *scenario.Scenario, seeds lab.Seeds) *witness {
	if len(edit.Jitters(brief)) == 0 || !brief.IsValid() {
		return nil
	}
	k.Lab.Doing = "trying brief jitter"
	runs := lab.Series(briefSeeds, func(n int) lab.Variant { return k.branch(seeds.Of(brief, n)) })
	for wave := range slices.Chunk(runs, k.lanes()) {
		if w := k.firstFailing(wave); w != nil {
			return w
		}
	}
	return nil
}

// withBriefJitter returns the scenario with its jitter cut to the time of the given number of last late packets. If
// there are no other steps, that part moves to the time at which the jitter began, which makes each run cheaper.
func (r lateRun) withBriefJitter(packets int) *scenario.Scenario {
	from := r.Calls[len(r.Calls)-packets].Began
	until := r.Calls[len(r.Calls)-1].Began + time.Millisecond
	jitters := edit.Jitters(r.original)
	var parts []scenario.Step
	for _, i := range jitters {
		if i >= len(r.Played.Acted) {
			break
		}
		began := r.Played.Acted[i]
		part := scenario.Step{At: max(began, from), Action: r.original.Steps[i].Action}
		end := until
		if part.For > 0 {
			end = min(began+part.For, until)
		}
		part.For = edit.Round(end - part.At)
		if part.For > 0 {
			parts = append(parts, part)
		}
	}
	hasOtherSteps := len(jitters) < len(edit.Acting(r.original))
	if hasOtherSteps {
		return r.replaceJitter(parts)
	}
	for i := range parts {
		parts[i].At = edit.Round(parts[i].At - from + r.Played.Acted[jitters[0]])
	}
	c := r.original.Clone()
	c.Steps = parts
	return c
}
