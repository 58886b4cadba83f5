package visit

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestLiteralGivesWayToItsFunction(t *testing.T) {
	const callers = "m.save.Truncate.func1 from m.save call 2 from m.run.func3 from m.main"
	l := &Log{Visits: []wire.Record{{Kind: wire.Called, Name: "truncate", Text: callers}}}
	if got := l.FewerCallers("truncate", callers); got != "m.save" {
		t.Errorf("got %q, want m.save", got)
	}
}
