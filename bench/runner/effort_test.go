package runner

import (
	"reflect"
	"testing"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestEffort(t *testing.T) {
	row := func(name string, drawn, kept, checked uint64) wire.CrossRow {
		return wire.CrossRow{Name: name, Bins: []wire.CrossBin{{Column: "no restart", Tries: drawn}, {Column: "a restart", Tries: kept, Hits: checked}}}
	}
	crosses := []cover.Cross{{Name: "changes", Rows: []wire.CrossRow{row("Update n=1", 5, 3, 2), row("Update n=3", 4, 1, 0), row("Put", 9, 9, 9)}}}
	for _, name := range []string{"places", "timers"} {
		crosses = append(crosses, cover.Cross{Name: name, Rows: []wire.CrossRow{row("here", 1, 2, 2)}})
	}
	account := &wire.Account{Faults: []wire.FaultCount{{Live: 3}, {Live: 4}}}
	got := effortOf([]Bug{{Name: "call", Change: "^Update"}, {Name: "fault"}}, crosses, account, map[string]uint64{"fault": 1})
	want := &Effort{Changes: 2, Live: 7, Bugs: map[string]Attempts{"call": {Drawn: 9, Kept: 4, Checked: 2}, "fault": {Failed: 1}}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
