//go:build go1.27

package executor

import (
	"bytes"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func TestTheTextGrowsWithTheRun(t *testing.T) {
	whole, err := scenario.Parse([]byte(`ijongo scenario 3 for a cluster
set engine = e1
at 1s: kill a for 1s, seed 257
when elected: wait
after 1ms: do put key=k0 on it, seed 256
after 2ms: partition it from peers for 1s, seed 0
`))
	if err != nil {
		t.Fatal(err)
	}
	for first := range whole.Steps { // at which a branch begins
		var w growingText
		for n := first; n < len(whole.Steps); n++ {
			open := whole.Clone()
			open.Steps = append(open.Steps[:n+1], scenario.Step{At: 1000, Relative: true})
			replayed, err := scenario.Parse(w.update(open, n))
			if want := open.Format(); err != nil || !bytes.Equal(replayed.Format(), want) {
				t.Errorf("from step %d: got\n%s\n(error: %v), want\n%s", n, w.text, err, want)
			}
		}
	}
}
