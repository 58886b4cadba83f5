package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// shownTopics is how many names a line of the report on states has. -json has all.
const shownTopics = 12

const noDrawnRun = "the search has drawn no run: it first runs the stored inputs (give it more -execs or -time)"

// steeringLines says at which states a search has injected faults, at which not, and how deep each max
// got. Suggest is the command that proposes annotations for the package.
func steeringLines(s *wire.Steering, suggest string) (lines []string) {
	if s == nil {
		return nil
	}
	n := nameTopics(s.Topics)
	switch runs := plural.Of(s.Runs, "run"); {
	case s.Runs == 0:
		lines, n.waiting, n.unseen = []string{noDrawnRun}, nil, nil
	case s.States == 0 && len(n.retired) == 0:
		lines = []string{fmt.Sprintf("no state of a machine was visited in %s, so all faults came at random times (annotate the servers: %s)", runs, suggest)}
	case s.Strikes == 0:
		lines = []string{"no fault was injected at a state in " + runs}
	}
	for _, l := range []struct {
		lead  string
		names []string
	}{
		{injections(s), n.injected},
		{"visited, no injection yet", n.waiting},
		{"not visited", n.unseen},
		{"records", n.records},
		{"until has been true", n.retired},
	} {
		if len(l.names) > 0 {
			lines = append(lines, l.lead+": "+strings.Join(fewOf(l.names), ", "))
		}
	}
	lines = append(lines, moveLines(s)...)
	if s.Preemptions > 0 {
		lines = append(lines, fmt.Sprintf("%s at %d of %s that runs have visited", plural.Of(s.Preemptions, "preemption"), s.Preempted, plural.Of(s.Sites, "site")))
	}
	switch {
	case s.Note != "" && s.Branches > 0:
		lines = append(lines, "a snapshot was refused or lost, so its prefix is replayed: "+s.Note)
	case s.Note != "":
		lines = append(lines, "no snapshots, so each prefix is replayed: "+s.Note)
	}
	if s.Differed > 0 {
		lines = append(lines, fmt.Sprintf("nondeterministic: %d of %s that were replayed differed, so a failure may not replay (-json has the scenario of the first as Differs)",
			s.Differed, plural.Of(s.Compared, "run")))
	}
	return lines
}

// fewOf returns the first entries of a list, and how many more it has.
func fewOf(list []string) []string {
	if more := len(list) - shownTopics; more > 0 {
		return append(list[:shownTopics:shownTopics], fmt.Sprintf("and %d more", more))
	}
	return list
}

// injections says how many states have had an injection.
func injections(s *wire.Steering) string {
	return fmt.Sprintf("%s at %d of %s", plural.Of(s.Strikes, "injection"), s.Struck, plural.Of(s.States, "state"))
}

// topicNames has the entries of each line of the report on states.
type topicNames struct{ injected, waiting, unseen, records, retired []string }

// nameTopics lists the topics with the most injections first.
func nameTopics(topics []wire.Topic) (n topicNames) {
	byInjections := func(a, b wire.Topic) int { return cmp.Compare(b.Strikes, a.Strikes) }
	for _, t := range slices.SortedStableFunc(slices.Values(topics), byInjections) {
		name := quote.Line(t.Name)
		switch {
		case t.Strikes > 0 && t.States > 1:
			n.injected = append(n.injected, fmt.Sprintf("%s %d (%d of %d values)", name, t.Strikes, t.Struck, t.States))
		case t.Strikes > 0:
			n.injected = append(n.injected, fmt.Sprintf("%s %d", name, t.Strikes))
		case strings.HasPrefix(t.Name, "syscall "), t.Retired: // no injection is expected there
		case t.States > 0:
			n.waiting = append(n.waiting, name)
		default:
			n.unseen = append(n.unseen, name)
		}
		switch record := name + " " + quote.Line(t.Best); {
		case t.Steps > 0:
			n.records = append(n.records, record+" after "+plural.Of(t.Steps, "step"))
		case t.Best != "":
			n.records = append(n.records, record)
		}
		if t.Retired {
			n.retired = append(n.retired, name)
		}
	}
	return n
}
