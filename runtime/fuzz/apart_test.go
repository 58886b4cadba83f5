package fuzz

import (
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func TestApartReportsEveryFailure(t *testing.T) {
	for apart, want := range map[string]int{"": 1, "another text": 1, "this text": 100} {
		config := wire.Config{Seed: 1, Execs: 100, MaxLen: 32, KeepOn: true, Which: wire.Which{Apart: apart}}
		c := conduct(t, t, config, ijon.Layout{}, func(*testing.T, []byte) {
			ijon.Violated("one key")
			panic("this text")
		})
		if len(c.failures) != want {
			t.Errorf("Apart %q: %d failures, want %d", apart, len(c.failures), want)
		}
	}
}
