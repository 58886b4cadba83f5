package shrinker

import (
	"fmt"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/engine/cluster/narrow"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestBriefJitterIsThePartBeforeTheHarm(t *testing.T) {
	const jitter = "ijongo scenario 3 for a cluster\nat 1s: jitter a to b by 50ms for 4s\n"
	run := narrow.Result{Played: &wire.Played{Acted: []time.Duration{time.Second, 4 * time.Second}}}
	for at := time.Second; at <= 3*time.Second; at += 100 * time.Millisecond {
		run.Calls = append(run.Calls, narrow.Call{Began: at})
	}
	for next, want := range map[string]string{
		"after 3s: jitter b to a by 50ms for 1s": "[at 1s: jitter a to b by 50ms for 501ms]",
		"after 3s: kill b for 1s":                "[at 2.5s: jitter a to b by 50ms for 501ms after 1.5s: kill b for 1s]",
	} {
		brief := tidy(lateRun{parse(jitter + next), run}.withBriefJitter(6))
		if got := fmt.Sprint(brief.Steps); got != want {
			t.Errorf("before %q: got %s, want %s", next, got, want)
		}
	}
}
