package shrinker

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The callers of three calls. Only the site in vote tells the last two apart.
const (
	ofEntry = "m.sync from m.save from m.append line +3 from m.run from m.main"
	ofTerm  = "m.sync from m.save from m.Store line +2 from m.vote call 1 from m.main"
	ofVote  = "m.sync from m.save from m.Store line +2 from m.vote call 2 from m.main"
)

// saves records three writes and their fsyncs, and a step that acts after the write of the term.
func saves(*scenario.Scenario) (records []wire.Record) {
	for i, callers := range []string{ofEntry, ofTerm, ofVote} {
		at := time.Duration(i+1) * time.Second
		records = append(records,
			wire.Record{At: at, Kind: wire.Called, Machine: "a", Name: "write", Text: callers},
			wire.Record{At: at + time.Millisecond, Kind: wire.Called, Machine: "a", Name: "fsync", Text: callers})
	}
	return append(records, wire.Record{At: 2*time.Second + visit.Reaction, Kind: wire.Acted})
}

func TestShrinkCallers(t *testing.T) {
	const short = "m.sync from m.vote call 1"
	for _, c := range []struct {
		failsAt map[string]bool
		want    string
	}{
		{map[string]bool{"write": true, "fsync": true}, "when syscall fsync in " + short + ": powercut it"},
		{map[string]bool{"write": true}, "when syscall write in " + short + ": powercut it"},
	} {
		m := &model{visits: saves, run: func(s *scenario.Scenario) wire.Outcome {
			for _, step := range s.Steps {
				if step.Verb == scenario.PowerCut && visit.ByCallers(step) && c.failsAt[step.When.Name] && scenario.MatchCallers(step.When.Value, ofTerm) {
					return outcome("lost")
				}
			}
			return outcome("")
		}}
		got := m.shrink(t, parse("ijongo scenario 3 for a cluster\nwhen syscall write in "+ofTerm+": powercut it"))
		if len(got.Steps) != 1 || got.Steps[0].String() != c.want {
			t.Errorf("got\n%swant %s", got.Format(), c.want)
		}
	}
}
