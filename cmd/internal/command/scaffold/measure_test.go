package scaffold

import (
	"fmt"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestMeasureReportsEachFailureOnce(t *testing.T) {
	run := func(input []byte) (o wire.Outcome, _ error) {
		if key, fails := strings.CutPrefix(string(input), "fails "); fails {
			o.Ending, o.Key = wire.Hang, key
		}
		return o, nil
	}
	schedules := [][]byte{[]byte("passes"), []byte("fails a"), []byte("fails a"), []byte("fails b"), []byte("passes")}
	var reported []string
	random, err := new(Times).Measure(run, []string{"m"}, schedules, func(t Trial) { reported = append(reported, fmt.Sprint(t.Number, t.Action, t.Key)) })
	if got, want := strings.Join(reported, ", "), "0kill all for 1s, 2a, 4b"; err != nil || got != want || len(random) != 2 {
		t.Errorf("reported %s, want %s; %d passed; %v", got, want, len(random), err)
	}
}

// The harness allows only kills, and none of the coordinator.
func TestMeasureKeepsToTheFaultsOfTheHarness(t *testing.T) {
	run := func(input []byte) (wire.Outcome, error) {
		return wire.Outcome{Played: &wire.Played{BeyondLimits: !strings.Contains(string(input), "kill node")}}, nil
	}
	var reported []string
	_, err := new(Times).Measure(run, []string{"coord", "node1", "node2"}, nil, func(t Trial) { reported = append(reported, t.Action) })
	if got, want := strings.Join(reported, ", "), "kill node1 for 30s"; err != nil || got != want {
		t.Errorf("reported %s, want %s; %v", got, want, err)
	}
}
