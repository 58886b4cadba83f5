package explain

import (
	"fmt"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/internal/base/plural"
)

// Unit returns what the timeline numbers: a scenario has steps, and a schedule has events.
func (r *Report) Unit() string {
	if r.Scenario != nil || r.Engine.Style().Timeline == engine.Lines {
		return "step"
	}
	return "event"
}

// Odds returns a sentence on what the chances beside a diagram mean, and sentences on what follows from them.
func (r *Report) Odds() (sentences []string) {
	if len(r.Chances) == 0 {
		return nil
	}
	say := func(format string, args ...any) { sentences = append(sentences, fmt.Sprintf(format, args...)) }
	sure := len(r.Chances) // all runs fail that share so many events
	for sure > 0 && r.Chances[sure-1] == r.Runs {
		sure--
	}
	if r.reseedsSteps {
		say("Beside each step: the failure rate of %s in which the later steps have other seeds.", plural.Of(r.Runs, "run"))
		if sure == 0 {
			say("They fail whatever the seeds of the steps are.")
		} else {
			say("The last chance to pass is between step %d and what follows it.", sure-1)
		}
		return sentences
	}
	unit, whole := r.Unit(), "schedule"
	if unit == "step" {
		whole = "scenario"
	}
	say("Beside each %s: the failure rate of %s of the %s up to there.", unit, plural.Of(r.Runs, "random continuation"), whole)
	switch {
	case sure == 0:
		say("They fail whatever the %ss are.", unit)
	case sure < len(r.Chances):
		say("After %s %d all of them fail.", unit, sure-1)
	}
	switch {
	case r.Events == 0:
		say("It takes no %s.", unit)
	case r.Spare == 0 && r.failsOtherwise:
		say("It takes %s: with one %s less, this %s passes or fails in another way.", plural.Of(r.Events, unit), unit, whole)
	case r.Spare == 0 && r.Events == 1:
		say("It takes 1 %s: without it this %s passes.", unit, whole)
	case r.Spare == 0:
		say("It takes %s: without any one of them this %s passes.", plural.Of(r.Events, unit), whole)
	case r.Spare == r.Events:
		say("Any one of its %s can be removed (ijongo minimize does it).", plural.Of(r.Events, unit))
	case r.Spare > 0:
		say("It takes %d of its %s: each of the others can be removed (ijongo minimize does it).", r.Events-r.Spare, plural.Of(r.Events, unit))
	}
	return sentences
}

// Conclusion returns the sentences on the chances of a schedule that has no summary.
func (r *Report) Conclusion() []string {
	if len(r.Summary) > 0 || r.HasLines() {
		return nil
	}
	return r.Odds()
}
