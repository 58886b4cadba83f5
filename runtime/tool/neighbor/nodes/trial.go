//go:build go1.27

package nodes

import (
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A trial is a neighbor, which is a scenario with small changes, together with the result of its run.
type trial struct {
	*scenario.Scenario
	hows        []string // the descriptions of the changes that have made it
	speculative bool     // one of these changes is speculative
	replaced    []string // the old names of the messages and files that it assumes to be renamed

	longest time.Duration // of a fault in its neighbors, or 0 if that is not known

	played *wire.Played // the report of its run, or nil
	losses []wire.Idle  // the steps that have lacked their effect in the run, in order
}

// with returns a copy of the trial with one more change.
func (t *trial) with(c change) *trial {
	next := &trial{
		Scenario:    t.Clone(),
		hows:        slices.Clip(t.hows),
		speculative: t.speculative || c.speculative,
		replaced:    slices.Clip(t.replaced),
		longest:     t.longest,
	}
	c.apply(next)
	next.boundFaults()
	if c.how != "" && !slices.Contains(next.hows, c.how) {
		next.hows = append(next.hows, c.how)
	}
	return next
}

// how describes the changes of the trial, as in "with other waits and other nodes".
func (t *trial) how() string {
	if len(t.hows) == 0 {
		return "with another seed"
	}
	return "with " + strings.Join(t.hows, " and ")
}

// isRefused reports whether the harness has refused to run the trial, for example because of an unknown name.
func (t *trial) isRefused() bool { return t.played.Refused != nil }

// missedTrigger reports whether the trigger of step i has not come.
func (t *trial) missedTrigger(i int) bool { return t.Steps[i].When != nil && t.played.Came[i] == "" }

// withoutResults returns the scenario without the recorded results of earlier runs. A clause such as "met MsgApp" also
// selects the message on which its step acts, so it stays, with the value from this trial's run.
func (t *trial) withoutResults() *scenario.Scenario {
	c := t.Clone()
	c.Forget()
	c.Saw = nil
	c.ForgetRuns()
	if t.played != nil {
		for i := range c.Steps {
			if c.Steps[i].Met != "" {
				c.Steps[i].Met = t.played.Met[i]
			}
		}
	}
	return c
}

// useless is the distance of a trial that proves nothing.
const useless = math.MaxInt

// distance says how far a trial is from having all its effects, and is 0 if it has them. The earlier the first loss,
// the greater the distance, because one loss causes more. The number of losses only breaks ties.
func (s *search) distance(t *trial) int {
	// If nodes still use a name that the trial has replaced, the code has not renamed it.
	wronglyRenamed := slices.ContainsFunc(t.replaced, func(name string) bool { return s.namesInUse[name] })
	skippedChecks := len(t.played.Excused) > 0
	switch {
	case t.isRefused() || skippedChecks || wronglyRenamed:
		return useless
	case len(t.losses) == 0:
		return 0
	}
	stepsFromFirstLoss := len(t.Steps) - t.losses[0].Step
	if t.missesDisk() { // after a fix, a request succeeds only in such a trial, which tests nothing
		stepsFromFirstLoss += len(t.Steps)
	}
	return stepsFromFirstLoss*scenario.MaxNodeSteps + len(t.losses)
}
