package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func TestJitterAndLatePacketsAreOneCause(t *testing.T) {
	const packet = "after 10ms: slow a to b by 50ms for 1s, only 1st packet\n"
	for steps, needed := range map[string]int{
		"at 1s: jitter a to b by 50ms for 1s": 1,
		strings.Repeat(packet, 2):             2,
		strings.Repeat(packet, 3):             3,
	} {
		h, _ := harness(func(_ *scenario.Scenario, deeds []deed) (key, log string) {
			if ordered.Count(deeds, func(d deed) bool { return d.is(scenario.Slow, scenario.Jitter) }) < needed {
				return "", ""
			}
			return "reordered", ""
		})
		s, key := failing(t, h, steps)
		c, err := (Finder{}).Of(lab.New(t.Context(), h, withKey(key)), s, key, cause.Thoroughly)
		if err != nil || c.String() != "slow" {
			t.Errorf("%s: got the cause %q and the error %v, want slow", steps, c, err)
		}
	}
}
