package folder

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestNameOfFailure(t *testing.T) {
	for key, want := range map[string]string{
		"stale read by a removed leader": "stale-read-by-a-removed-leader-",
		"Ψ":                              "failure-",
		"panic: x/y.(*Z).f (a.go:1)":     "panic-x-y-z-f-a-go-1-",
	} {
		if got := NameOf(key, key); !strings.HasPrefix(got, want) || len(got) != len(want)+8 {
			t.Errorf("name of %q is %s, want %s and a hash", key, got, want)
		}
	}
}

func TestSize(t *testing.T) {
	d := &wire.Description{Header: 2, Record: 3}
	for input, want := range map[string]int{"\x01": 0, "\x01\x02": 0, "\x01\x02\x03\x00\x00\x04\x09\x09\x07": 2} {
		if n, _ := Size(repro.Input{Data: []byte(input)}, d); n != want {
			t.Errorf("%q has %d events, want %d", input, n, want)
		}
	}
}
