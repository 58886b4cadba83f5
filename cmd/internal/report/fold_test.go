package report

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestFoldRepetitions(t *testing.T) {
	var timeline []string
	beats := func(n int) {
		for range n {
			timeline = append(timeline, fmt.Sprintf("%d.000000 a->b| heartbeat %[1]d", len(timeline)))
		}
	}
	beats(150)
	if got := FoldRepetitions(timeline, nil); !slices.Equal(got, timeline) {
		t.Errorf("a short timeline has %d lines left", len(got))
	}
	kill := wire.Record{At: 150 * time.Second, Kind: wire.Injected, Machine: "harness", Text: "kill c"}
	timeline = append(timeline, kill.String())
	beats(100)
	timeline = append(timeline, "251.000000 b| elected")
	beats(100)
	got := strings.Join(FoldRepetitions(timeline, []wire.Record{kill}), "\n")
	for _, want := range []string{
		"heartbeat 1\n(145 lines like those above; -all prints them)\n147.000000 a->b",
		"kill c\n151.000000 a->b| heartbeat 151\n152.000000 a->b| heartbeat 152\n(95 lines",
		"heartbeat 250\n251.000000 b| elected\n(77 lines",
	} {
		if !strings.Contains(got, want) || !strings.HasSuffix(got, "heartbeat 351") {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}
