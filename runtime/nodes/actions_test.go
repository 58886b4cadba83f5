//go:build go1.27

package nodes

import (
	"fmt"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// struckOps returns the first operation that each strike of a course calls.
func struckOps(steps []course.Step) (ops []int) {
	isAfterStrike := false
	for _, s := range steps {
		switch {
		case s.IsCue():
			isAfterStrike = s.Verb == nemesis.When
		case s.Verb == nemesis.Do && isAfterStrike:
			ops = append(ops, s.Op)
			isAfterStrike = false
		}
	}
	return ops
}

func TestStrikesRepeatAnOperation(t *testing.T) {
	probe.Enable()
	h, err := environment.NewHarness(describerOf(func(c *Cluster[*climber, int]) {
		c.Start = startClimber
		for i := range 12 {
			c.Op(fmt.Sprint("op", i), func(*climber, Request) {})
		}
	}), nil)
	if err != nil {
		t.Fatal(err)
	}
	shareRepeated := func(without string) float64 {
		x := &climb{t: t, Search: strike.New(environment.New(h), wire.Config{Steer: wire.SteerOn, Without: without, Length: 100})}
		var calls, repeated int
		for range 400 {
			ops := struckOps(x.run(1).Course.Steps)
			calls += len(ops)
			repeated += len(ops) - len(slices.Compact(ops))
		}
		return float64(repeated) / float64(calls)
	}
	if with, without := shareRepeated("chains"), shareRepeated("chains,favorites"); !(with > 1.25*without) {
		t.Errorf("%.2f of the strikes call what the previous one has, and %.2f without favorites", with, without)
	}
}
