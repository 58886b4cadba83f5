//go:build go1.27

package clusters

import (
	"cmp"
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An edit that adds retries or slows a ticker does not fix a bug: the bug just needs a longer fault. So the judge also
// tries a scenario with an outage, in which a machine is down or cut off for a long time. It tries a short outage,
// which every system has to survive, and a long outage.

// toleratedOutage is the longest outage after which a search reports every failure, if the harness sets no limit.
const toleratedOutage = 10 * time.Second

// longestFaults returns s with one fault extended to a short outage. If that is not possible, it extends all faults to
// [edit.OrdinaryFault]. The run p gives the limits of the harness.
func longestFaults(s *scenario.Scenario, p *wire.Played) *scenario.Scenario {
	if isHarsh(s, p) {
		return s
	}
	length := min(cmp.Or(p.LongestOutage, toleratedOutage), toleratedOutage)
	i := edit.OutageStep(s)
	if i >= 0 && length > max(s.Steps[i].For, edit.OrdinaryFault) {
		return edit.WithOutage(s, i, length)
	}
	return edit.WithLongestFaults(s)
}

// A longOutage is a variant whose outage is longer than toleratedOutage.
type longOutage struct {
	*scenario.Scenario
	step      int
	isAllowed bool // the harness says that the system has to survive it
}

// longOutageOf returns the scenario with as long an outage as the harness allows and a replay can afford, or nil.
func longOutageOf(s *scenario.Scenario, p *wire.Played) *longOutage {
	i := edit.OutageStep(s)
	if i < 0 || isHarsh(s, p) {
		return nil
	}
	// Unless the harness allows the outage, a failure makes the verdict inconclusive. That must not happen to the
	// scenarios of earlier releases, which have no line "ready".
	isAllowed := p.LongestOutage > 0
	hasReadyLine := s.Ready > 0
	if !isAllowed && !hasReadyLine {
		return nil
	}
	affordable := max(time.Minute, 4*s.Steps[i].For)
	length := min(cmp.Or(p.LongestOutage, wire.MaxOutage), affordable)
	if length <= max(s.Steps[i].For, toleratedOutage) {
		return nil
	}
	return &longOutage{edit.WithOutage(s, i, length), i, isAllowed}
}

// tryOutage adds the run of a long outage to the verdict on s. If the harness sets no limit, a failure may be that of a
// correct system whose lease has expired. As in a search, the verdict is then neither a failure nor a pass.
func (f *follower) tryOutage(s *scenario.Scenario, outage *longOutage, v *rules.Verdict) error {
	variant := withSeeds(variantsOf(labelLongerFault, outage.Scenario), v, 1)[0]
	o, err := f.Request(wire.Request{Input: variant.Format()})
	if err != nil {
		return err
	}
	v.Count(o)
	fails := rules.FailsCheck(s, o) && !isTooHarsh(v, o) && o.Ending != wire.Hang // the timeout is meant for shorter runs
	switch {
	case fails && outage.isAllowed:
		v.FailIn(variant, o)
	case fails && v.Result == rules.Fixed:
		v.Result = rules.Inapplicable
		v.Remark = ""
		v.Pos = outage.Steps[outage.step].Pos
		v.Why = fmt.Sprintf("it now fails only with a longer fault, such as one of %v, which a correct system may or may not have to survive "+
			"(set Cluster.LongestOutage to the longest that it must, or to -1 for none)", outage.Steps[outage.step].For)
	case v.Result == rules.Fixed && rules.TookAllSteps(s, o):
		v.Effective++
	}
	return nil
}
