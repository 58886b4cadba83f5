package folder

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestStampNamesNoCommit(t *testing.T) {
	for _, test := range []struct {
		changed    string
		state      scenario.State
		line, aims string
	}{
		{"0123abc", scenario.State{Name: "m.F: n++"}, "", ""},
		{"/tmp/fix.diff", scenario.State{Kind: scenario.Syscall, Name: "fsync"}, "", ""},
		{"0123abc", scenario.State{Kind: scenario.Aimed}, "", "m.F"},
		{"example.com/kv@v1.0.0", scenario.State{Kind: scenario.Aimed}, "example.com/kv@v1.0.0", ""},
		{"/m/fix.diff", scenario.State{Name: "m.F#1"}, "fix.diff", ""},
	} {
		info := Info{Changed: test.changed, ChangedFuncs: []string{"m.F"}, Instrument: "/m/a/...,b"}
		s := &scenario.Scenario{Steps: []scenario.Step{{When: &scenario.Trigger{State: test.state}}}}
		info.Stamp(s, "/m", wire.Outcome{})
		if b := s.Build; b.Changed != test.line || strings.Join(b.Aims, " ") != test.aims || b.Instrument != "./a/...,b" {
			t.Errorf("-changed %s with %v gives %+v", test.changed, test.state, b)
		}
	}
}
