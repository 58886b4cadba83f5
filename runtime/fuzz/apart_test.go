package fuzz

import (
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func TestApartReportsAKeyTwice(t *testing.T) {
	for apart, want := range map[string]int{"": 1, "remainder 1": 2, "remainder": 1} {
		config := wire.Config{Seed: 1, Execs: 100, MaxLen: 32, KeepOn: true, Which: wire.Which{Apart: apart}}
		c := conduct(t, t, config, ijon.Layout{}, func(_ *testing.T, in []byte) {
			ijon.Violated("one key")
			panic("remainder " + string('0'+byte(len(in)%3)))
		})
		if len(c.failures) != want {
			t.Errorf("Apart %q: %d failures, want %d", apart, len(c.failures), want)
		}
	}
}
