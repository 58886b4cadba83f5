package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// states says at which states a search has injected faults, at which not, and how deep each max got.
func (s *search) states() {
	st := s.Steering
	if edits, _ := s.singleEdits(); !engines.OfSearch(st).Style().Shows(engine.States) || edits > 0 {
		return
	}
	n := nameTopics(st.Topics)
	if st.Runs == 0 { // it has only run stored inputs, whose states it does not watch
		n.waiting, n.unseen = nil, nil
	}
	s.list(row{Label: "states", Lead: Injections(st) + ": ", Items: n.injected}, 1, 8)
	s.list(row{Label: "states", Lead: "not visited: ", Items: n.unseen}, 2, 8)
	s.list(row{Label: "states", Lead: "visited, but no fault there yet: ", Items: n.waiting}, 7)
	s.list(row{Label: "states", Lead: "best values: ", Items: n.records}, 5)
	s.list(row{Label: "states", Lead: "ended by an until clause: ", Items: n.retired}, 7)
	if st.Preemptions > 0 {
		s.say("states", fmt.Sprintf("%s at %d of %s that runs have visited", plural.Of(st.Preemptions, "goroutine delay"), st.Preempted, plural.Of(st.Sites, "statement")), 7)
	}
	s.list(row{Label: "settings", Lead: "clusters started with: ", Items: settingCounts(st.Settings), Sep: "; "}, 4, 8)
}

// strikes is like states for nodes. The rows on annotations have their records, and those that were never reached.
func (s *search) strikes() {
	if st := s.Steering; engines.OfSearch(st).Style().Shows(engine.Injections) && !st.IgnoresStates() {
		n := nameTopics(st.Topics)
		s.list(row{Label: "states", Lead: Injections(st) + ": ", Items: n.injected}, 0, 3, 8)
		s.list(row{Label: "states", Lead: "visited, but no injection there yet: ", Items: n.waiting}, 3)
	}
}

// Injections says how many faults were injected at how many states.
func Injections(s *wire.Steering) string {
	return fmt.Sprintf("%s at %d of %s", plural.Of(s.Strikes, engines.OfSearch(s).Scenarios().Words().Injection), s.Struck, plural.Of(s.States, "state"))
}

// topicNames has the items of each row on states.
type topicNames struct{ injected, waiting, unseen, records, retired []string }

// nameTopics lists the topics with the most injections first.
func nameTopics(topics []wire.Topic) (n topicNames) {
	byInjections := func(a, b wire.Topic) int { return cmp.Compare(b.Strikes, a.Strikes) }
	for _, t := range slices.SortedStableFunc(slices.Values(topics), byInjections) {
		switch {
		case t.Strikes > 0 && t.States > 1:
			n.injected = append(n.injected, fmt.Sprintf("%s %d (%d of %d values)", t.Name, t.Strikes, t.Struck, t.States))
		case t.Strikes > 0:
			n.injected = append(n.injected, fmt.Sprintf("%s %d", t.Name, t.Strikes))
		case strings.HasPrefix(t.Name, "syscall "), t.Retired: // no injection is expected there
		case t.States > 0:
			n.waiting = append(n.waiting, t.Name)
		case !strings.HasPrefix(t.Name, "near("): // a check without a near miss has been visited all the same
			n.unseen = append(n.unseen, t.Name)
		}
		switch record := t.Name + " " + t.Best; {
		case t.Steps > 0:
			n.records = append(n.records, record+" after "+plural.Of(t.Steps, "step"))
		case t.Best != "":
			n.records = append(n.records, record)
		}
		if t.Retired {
			n.retired = append(n.retired, t.Name)
		}
	}
	return n
}

// settingCounts returns a text for each setting, with the runs of its values.
func settingCounts(all []wire.Setting) (texts []string) {
	var names []string
	for _, s := range all {
		count := fmt.Sprintf("%s (%d)", s.Value, s.Runs)
		if i := slices.Index(names, s.Name); i >= 0 {
			texts[i] += ", " + count
		} else {
			names, texts = append(names, s.Name), append(texts, s.Name+" = "+count)
		}
	}
	return texts
}
