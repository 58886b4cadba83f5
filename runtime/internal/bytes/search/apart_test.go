//go:build go1.27

package search

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestApartReportsEveryFailure(t *testing.T) {
	for which, want := range map[wire.Which]int{{}: 1, {Apart: "another text"}: 1, {Apart: "this text"}: 100, {AllApart: true}: 100} {
		config := wire.Config{Seed: 1, Execs: 100, MaxLen: 32, KeepOn: true, Which: which}
		c := conduct(t, t, config, probe.Layout{}, func(*testing.T, []byte) {
			probe.Violated("one key")
			panic("this text")
		})
		if len(c.Failures) != want {
			t.Errorf("%+v: %d failures, want %d", which, len(c.Failures), want)
		}
	}
}
