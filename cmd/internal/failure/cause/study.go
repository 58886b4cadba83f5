package cause

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// MostSteps is how many steps of a scenario are worth removing in turn. Waits do not count.
const MostSteps = 12

// A Study is what variations of a failing scenario have shown.
type Study struct {
	Rate      lab.Rate // how often the scenario fails with other seeds
	Faultless lab.Rate // how often it fails with the same seeds and no faults
	Needs     []Need   // the steps that act, in order, and then the settings
	Skipped   int      // steps that act and are not among Needs; see [MostSteps]

	// Others counts the runs of the whole scenario that have failed in another way, by their keys.
	Others map[string]int

	// The scenarios of the runs made. The first failing one is the scenario, if it fails. The passing
	// ones begin with the nearest: other seeds, then steps at other times, then without a step.
	Failing, Passing []*scenario.Scenario

	Timeout time.Duration `json:"-"` // how long a variation waits for a trigger; 0 is the scenario's timeout
}

// A Need compares runs with and without a step or a setting.
type Need struct {
	Step    int             // an index into the scenario's steps, or -1
	Setting scenario.Choice // if Step is -1

	// Repeats are the later steps that make the same move at the same state, if each is another chance
	// of the failure: it needs none of them in particular. They are varied together with Step.
	Repeats []int

	// With is the rate to which Without and Elsewhere are compared. It is the rate of the study, unless that
	// is too low for a comparison. In that case Near is set, and all three rates come from runs that keep the
	// scenario's own seed up to this step and have other seeds from there on.
	With lab.Rate
	Near bool

	Without lab.Rate // it has no runs if the scenario does not apply without the step or setting
	Needed  bool     // Without is clearly below With

	// Elsewhere is the rate when the step acts 0.1 to 2 seconds after its state. It is measured only for a
	// needed step that waits for a state, and not for a delay, which exists only at its state.
	Elsewhere lab.Rate
	AtState   bool // the step is needed, and Elsewhere is clearly below With or it is a delay

	// With and Without again, beside the runs that fail in any way.
	PooledWith, PooledWithout Rates `json:"-"`
}

// Steps returns the step of a need and its repeats.
func (n Need) Steps() []int {
	if n.Step < 0 {
		return nil
	}
	return append([]int{n.Step}, n.Repeats...)
}

// NeedsStep reports whether the failure needs step i, or one of those that it repeats.
func (st *Study) NeedsStep(i int) bool {
	return slices.ContainsFunc(st.Needs, func(n Need) bool { return n.Needed && slices.Contains(n.Steps(), i) })
}

// NeedsFaults reports whether the failure is clearly less frequent without faults, or needs a certain fault.
// A false result does not show that the failure needs no fault; only Faultless.Hits does.
func (st *Study) NeedsFaults(s *scenario.Scenario) bool {
	return lab.ClearlyBelow(st.Faultless, st.Rate) || slices.ContainsFunc(st.Needs, func(n Need) bool {
		return n.Needed && n.Step >= 0 && edit.IsFault(s.Steps[n.Step])
	})
}

// Rates counts the runs of a series that have the studied failure (own), and those that fail in any way
// (any).
type Rates struct{ Own, Any lab.Rate }

// Below reports whether the failure is clearly less frequent in t than in high. If pooled is set, other
// failures count towards the significance: one bug often fails several checks, and some of them seldom.
func (t Rates) Below(high Rates, pooled bool) bool {
	return lab.ClearlyBelow(t.Own, high.Own) ||
		pooled && lab.ClearlyBelow(t.Any, high.Any) && t.Own.AtMost(3, high.Own)
}
