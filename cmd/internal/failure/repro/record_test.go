package repro

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestRecordEffects(t *testing.T) {
	const steps = "at 1s: do x on a\nat 2s: do x on a\nat 3s: block a to b\nat 4s: kill a, was ready\n"
	for name, test := range map[string]struct{ settings, moved, want string }{
		"shrunk": {want: "succeeded;;was felt;"},
		"drawn":  {settings: "machines a b\nwatch all\n", want: ";;;"},
		"moved":  {moved: "ijongo scenario 3 for a cluster", want: ";;;was ready"},
	} {
		s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\n" + test.settings + steps))
		if err != nil {
			t.Fatal(err)
		}
		Record(s, &wire.Played{Moved: test.moved, Failed: []int{1}, Achieved: []uint{uint(scenario.Succeeded), 0, uint(scenario.WasFelt)}})
		var effects []string
		for _, step := range s.Steps {
			effects = append(effects, step.Achieved.String())
		}
		if got := strings.Join(effects, ";"); got != test.want {
			t.Errorf("%s: recorded %q, want %q", name, got, test.want)
		}
	}
}
