package explain

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/story"
)

// What is drawn of a long story: the beginning of each event, and the end.
const FirstRows, LastRows = 8, 30

// writeDiagram draws the run, with the chance of failure beside each event.
func (r *Report) writeDiagram(b *strings.Builder, whole bool) error {
	told := story.Of(r.Records, r.Timeline)
	if !whole {
		told = told.Brief(FirstRows, LastRows)
	}
	if err := told.Write(b, r.margin); err != nil {
		return err
	}
	b.WriteString(r.conclusion())
	return nil
}

// margin is what stands beside an event: its number, and how many of the schedules fail that
// begin like this one.
func (r *Report) margin(event int) string {
	if event < 0 || len(r.Chances) == 0 {
		return strings.Repeat(" ", 12)
	}
	return fmt.Sprintf("%5d %3d%%  ", event, 100*r.Chances[min(event+1, len(r.Chances)-1)]/r.Runs)
}

// Unit returns what the timeline numbers: a cluster has steps, and a library has events.
func (r *Report) Unit() string {
	if r.Cluster {
		return "step"
	}
	return "event"
}

// conclusion says what the margin means, and what follows from it.
func (r *Report) conclusion() string {
	if len(r.Chances) == 0 {
		return ""
	}
	sure := len(r.Chances)
	for sure > 0 && r.Chances[sure-1] == r.Runs {
		sure--
	}
	if r.Scenario != nil {
		return r.luck(sure)
	}
	unit, whole := r.Unit(), "schedule"
	if r.Cluster {
		whole = "scenario"
	}
	text := fmt.Sprintf("\nBeside each %s: the failure rate of %d random continuations of the %s up to there.\n", unit, r.Runs, whole)
	switch {
	case sure == 0:
		text += fmt.Sprintf("They fail whatever the %ss are.\n", unit)
	case sure < len(r.Chances):
		text += fmt.Sprintf("After %s %d all of them fail.\n", unit, sure-1)
	}
	switch {
	case r.Events == 0:
		text += fmt.Sprintf("It takes no %s.\n", unit)
	case r.Spare == 0 && r.Events == 1:
		text += fmt.Sprintf("It takes 1 %s: without it this %s passes.\n", unit, whole)
	case r.Spare == 0:
		text += fmt.Sprintf("It takes %s: without any one of them this %s passes.\n", plural.Of(r.Events, unit), whole)
	case r.Spare > 0:
		text += fmt.Sprintf("It takes %d of its %s: each of the others can be removed (ijongo minimize does it).\n", r.Events-r.Spare, plural.Of(r.Events, unit))
	}
	return text
}

// luck is the conclusion for a scenario whose runs all fail if its first steps keep their seeds.
func (r *Report) luck(steps int) string {
	text := fmt.Sprintf("\nBeside each step: the failure rate of %d runs in which the later steps have other seeds.\n", r.Runs)
	if steps == 0 {
		return text + "They fail whatever the seeds of the steps are.\n"
	}
	return text + fmt.Sprintf("The last chance to pass is between step %d and what follows it.\n", steps-1)
}
