//go:build go1.27

package wire

import (
	"bytes"
	"reflect"
	"testing"
)

func TestRepeatedRunsAreSentOnce(t *testing.T) {
	funnels := func() (f Funnels) {
		for _, text := range []string{"first", "", "first", "second", "second"} {
			var n Nearest
			if text != "" {
				n = Nearest{Rank: 1, Run: &Outcome{Input: []byte(text), Text: text}}
			}
			f.Each = append(f.Each, Funnel{Nearest: n})
		}
		return f
	}
	f := funnels()
	f.OmitRepeatedRuns()
	line, err := Encode(f)
	if err != nil || bytes.Count(line, []byte("first")) != 1 || bytes.Count(line, []byte("second")) != 1 {
		t.Errorf("got %s, %v; want each run once", line, err)
	}
	if f.RestoreRepeatedRuns(); !reflect.DeepEqual(f, funnels()) {
		t.Errorf("got %+v, want %+v", f, funnels())
	}
}
