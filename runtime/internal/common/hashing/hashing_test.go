//go:build go1.27

package hashing

import (
	"math"
	"reflect"
	"testing"
)

func TestMixIsSplitMix64(t *testing.T) {
	if got := Mix(0x9E3779B97F4A7C15); got != 0xE220A8397B1DCDAF { // its first output for the seed 0
		t.Errorf("got %x", got)
	}
}

func TestValueIgnoresAddresses(t *testing.T) {
	type key struct {
		p *int
		f float64
	}
	hash := func(k key) uint64 { return Value(1, reflect.ValueOf(k), false) }
	if hash(key{new(int), 0}) != hash(key{new(int), math.Copysign(0, -1)}) {
		t.Error("the hash depends on an address, or on the sign of zero")
	}
	if hash(key{new(int), 0}) == hash(key{nil, 0}) || hash(key{nil, 1}) == hash(key{nil, 0}) {
		t.Error("different values have one hash")
	}
}
