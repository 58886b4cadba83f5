//go:build go1.27

package probe

import (
	"strings"
	"testing"
)

// violates reports whether f violates a check.
func violates(f func()) (isViolated bool) {
	defer func() { _, isViolated = recover().(*Violation) }()
	f()
	return false
}

func TestCheckRemembersItsInstancesOrIsNotDecided(t *testing.T) {
	const follower, leader = 0, 2
	s := nodeSpec("remembered")
	s.Trans = []TransSpec{{ItemSpec: named("role"), Paths: []PathSpec{{Kind: Never, Steps: []StepSpec{{Bin: follower}, {Bin: leader}}}}}}
	g := DeclareGroup(s)
	firstIsChecked := func(instances uint64) bool {
		for by := range instances {
			g.Sample(by, 0, follower, 0)
		}
		return violates(func() { g.Sample(0, 0, leader, 0) })
	}
	for _, instances := range []uint64{maxChecked + 1, maxLive + 1, maxChecked} {
		var isChecked bool
		why := observed(t, func() { isChecked = firstIsChecked(instances) }).Unchecked()
		if fits := instances <= maxChecked; isChecked != fits || strings.HasPrefix(why, "group remembered: ") == fits {
			t.Errorf("with %d instances, the violation is found: %v, and the run is not decided because of %q", instances, isChecked, why)
		}
	}
	observed(t, func() {
		on = false
		if !firstIsChecked(2 * maxChecked) {
			t.Error("a check has forgotten an instance in an ordinary test")
		}
	})
}
