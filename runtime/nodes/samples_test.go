//go:build go1.27

package nodes

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

var steady = probe.DeclareGroup(probe.GroupSpec{
	Name:   "steady",
	Points: []probe.PointSpec{{Name: "level", Bins: []probe.Bin{{Name: "low"}}}},
})

// The world skips a sample that repeats the one before, which no trigger may notice.
func TestTriggersOnRepeatedSamples(t *testing.T) {
	const period = 10 * time.Millisecond
	probe.Enable()
	h, err := environment.NewHarness(describerOf(func(c *Cluster[*climber, int]) {
		c.Nodes = 2
		c.Start = func(env *Env[int]) *climber {
			env.Every(period, func() { steady.Sample(0, 0, 0) })
			return new(climber)
		}
	}), nil)
	if err != nil {
		t.Fatal(err)
	}
	w := environment.New(h)
	second := course.Only(1)
	when := func(nth int, becomes bool) course.Step {
		trigger := course.Trigger{Name: "steady.level", Value: "low", Nth: nth, Becomes: becomes}
		return course.Step{Verb: nemesis.When, Nodes: second, Trigger: trigger}
	}
	wait := course.Step{Verb: nemesis.Wait, Time: 2 * period}
	restart := course.Step{Verb: nemesis.Kill, Nodes: second, Crash: course.Crash{Restart: true}}
	for _, tt := range []struct {
		name  string
		steps []course.Step
		want  time.Duration // 0 if the trigger does not come
	}{
		{"every visit counts", []course.Step{when(3, false)}, 3 * period},
		{"each node has its own samples", []course.Step{when(1, true)}, period},
		{"a repetition is no change", []course.Step{wait, when(1, true)}, 0},
		{"a new process has no samples", []course.Step{wait, restart, when(1, true)}, 3 * period},
	} {
		probe.Begin(0)
		if v, err := w.Follow(&course.Course{Steps: tt.steps}); v != nil || err != nil {
			t.Fatal(v, err)
		}
		var got time.Duration
		if len(w.Tally.Came) > 0 {
			got = w.Tally.Came[0].At
		}
		if got != tt.want {
			t.Errorf("%s: the trigger has come at %v, want %v", tt.name, got, tt.want)
		}
	}
}
