//go:build go1.27

package player

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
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
		takes, arrives := p.carry(&message{from: p.number(test.from), to: p.number(test.to), at: test.at}, new(abi.Credit))
		if arrives == test.lost || takes < latency || takes >= 2*latency != test.slower {
			t.Errorf("%+v: takes %v, arrives: %t", test, takes, arrives)
		}
	}
}

// lateMessages returns the delays of the late messages among the first hundred from a to b, by their numbers.
func lateMessages(t *testing.T, step string) map[int]time.Duration {
	p := planOf(three(), steps(step))
	credit := new(abi.Credit)
	late := map[int]time.Duration{}
	for n := 1; n <= 100; n++ {
		p.carry(&message{from: p.number("a"), to: p.number("c")}, credit)
		takes, arrives := p.carry(&message{from: p.number("a"), to: p.number("b")}, credit)
		if !arrives || takes > time.Second+2*latency {
			t.Errorf("%s: message %d takes %v, arrives: %t", step, n, takes, arrives)
		}
		if takes >= 2*latency {
			late[n] = takes.Truncate(time.Millisecond)
		}
	}
	if !credit.Felt[len(p.faults)-1] {
		t.Errorf("%s was not felt", step)
	}
	return late
}

func TestCarryWithJitter(t *testing.T) {
	all := lateMessages(t, "at 0s: jitter a b c to a b c by 1s for 1s")
	if delays := slices.Compact(slices.Sorted(maps.Values(all))); len(delays) < 30 || len(all) > 70 {
		t.Errorf("want about 50 different delays, got %v", all)
	}
	if narrow := lateMessages(t, "at 0s: jitter a to b by 1s for 1s"); !maps.Equal(narrow, all) {
		t.Errorf("jitter on one link gives the delays %v, and on all links %v", narrow, all)
	}
	if one := lateMessages(t, "at 0s: slow a to b c by 1s for 1s, only 3rd packet"); len(one) != 1 || one[3] != time.Second {
		t.Errorf("want only the third message to be a second late, got %v", one)
	}
}
