//go:build go1.26

package harness

import (
	"testing"
	"time"
)

// TestCarry: a fault touches the messages on its link, one way and while it lasts.
func TestCarry(t *testing.T) {
	c := three()
	cut, slow := steps("at 0s: block a to c for 1ms"), steps("at 0s: slow b to a b c by 28ms for 1ms")
	for _, test := range []struct {
		input    []byte
		from, to string
		at       time.Duration
		slower   bool
		lost     bool
	}{
		{input: cut, from: "a", to: "c", lost: true},
		{input: cut, from: "c", to: "a"},
		{input: cut, from: "a", to: "b"},
		{input: cut, from: "a", to: "c", at: 2 * time.Millisecond},
		{input: slow, from: "b", to: "a", slower: true},
		{input: slow, from: "a", to: "b"},
	} {
		p := planOf(c, test.input)
		takes, arrives := p.carry(p.bit(test.from), p.bit(test.to), test.at)
		if arrives == test.lost || takes < latency || takes >= 2*latency != test.slower {
			t.Errorf("%+v: takes %v, arrives: %t", test, takes, arrives)
		}
	}
}
