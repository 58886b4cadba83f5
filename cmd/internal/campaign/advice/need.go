package advice

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Need says which annotations a failure has needed.
type Need struct {
	Failure  string              // its name
	Check    string              // the check that has failed, or else the failure's key
	States   []string            `json:",omitempty"` // the names that its scenario waits for
	Triggers []repro.TriggerTest `json:",omitempty"` // only for nodes: how often it fails with and without each trigger
	Untested string              `json:",omitempty"` // why it is not known whether the failure needs those states
}

// creditNeeds advises keeping the annotations that the failures have needed.
func (w *Why) creditNeeds(needs []Need) {
	w.Needs = needs
	for i := range w.Yields {
		w.Yields[i].creditNeeds(needs)
	}
}

// creditNeeds advises keeping y's annotation if a failure has needed it. If failures only wait for it, without proof
// that they need to, the advice stays, and its reason mentions them.
func (y *Yield) creditNeeds(needs []Need) {
	var failures uint64
	var proof, remark string
	for _, n := range needs {
		if n.Check == y.Title() {
			failures++
			proof = "this check has failed"
			continue
		}
		if !slices.Contains(n.States, y.state) {
			continue
		}
		needed, why := n.needsState(y.state)
		if needed {
			failures++
			proof = why
		} else {
			remark = "; " + why
		}
	}
	if failures == 0 {
		y.Reason += remark
		return
	}
	y.Failures = max(y.Failures, failures)
	y.Advice = Keep
	y.Reason = proof
}

// needsState reports whether the failure is known to need a state that it waits for, and gives the reason.
func (n Need) needsState(state string) (needed bool, why string) {
	if n.Untested != "" {
		return false, "a failure waits for it, but may not need to"
	}
	tests := ordered.Filter(n.Triggers, func(t repro.TriggerTest) bool { return t.State == state })
	mayBeNeeded := func(t repro.TriggerTest) bool { return !t.Needless() }
	switch {
	case len(tests) == 0: // a cluster's triggers are not tested, but shrinking has failed to remove this one
		return true, "a shrunk failure waits for it"
	case slices.ContainsFunc(tests, repro.TriggerTest.Needed):
		return true, "a failure needs it as a trigger"
	case slices.ContainsFunc(tests, mayBeNeeded):
		return false, "a failure waits for it, but is too rare to test that"
	}
	return false, "a failure waits for it, but also comes at random moments"
}
