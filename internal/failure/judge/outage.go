package judge

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// More retries or a slower ticker only make a bug need a longer fault. So two neighbors have an outage: one that any
// harness tolerates, and a long one.

// toleratedOutage is the longest outage after which a search reports every failure, if the harness sets no limit.
const toleratedOutage = 10 * time.Second

// longestFaults returns the scenario with a short outage, or else with the longest ordinary faults.
func longestFaults(s *scenario.Scenario, p *wire.Played) *scenario.Scenario {
	length := min(cmp.Or(p.LongestOutage, toleratedOutage), toleratedOutage)
	switch i := edit.OutageStep(s); {
	case isHarsh(s, p):
		return s
	case i >= 0 && length > max(s.Steps[i].For, edit.OrdinaryFault):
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
	isAllowed := p.LongestOutage > 0
	mayDoubt := s.Ready > 0 // a scenario from before the line "ready" must not become inconclusive
	if i < 0 || isHarsh(s, p) || !isAllowed && !mayDoubt {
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
func (j Judge) tryOutage(ctx context.Context, s *scenario.Scenario, outage *longOutage, v *Verdict) error {
	variant := withSeeds(variantsOf(withLongerFaults, outage.Scenario), v, 1)[0]
	o, err := j.Run(ctx, variant.Format(), false)
	if err != nil {
		return err
	}
	v.count(o)
	fails := repro.FailsCheck(s, o) && !v.isTooHarsh(o) && o.Fault != wire.Hang // the timeout is meant for shorter runs
	switch {
	case fails && outage.isAllowed:
		v.failIn(variant, o)
	case v.Result != Fixed:
	case fails:
		v.Result = Inapplicable
		v.Remark = ""
		v.Pos = outage.Steps[outage.step].Pos
		v.Why = fmt.Sprintf("it now fails only with a longer fault, such as one of %v, which a correct system may or may not have to survive "+
			"(set Cluster.LongestOutage to the longest that it must, or to -1 for none)", outage.Steps[outage.step].For)
	case tookAllSteps(s, o):
		v.Effective++
	}
	return nil
}
