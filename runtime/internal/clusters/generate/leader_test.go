//go:build go1.27

package generate

import (
	"testing"
	"time"
)

func TestLeader(t *testing.T) {
	l, stop := leader{machine: -1}, Stop{Sent: make([]uint64, 3)}
	send := func(rounds int, packets ...uint64) {
		for ; rounds > 0; rounds-- {
			for m, n := range packets {
				stop.Sent[m] += n
			}
			stop.Now += time.Second
			l.note(&stop)
		}
	}
	if send(20, 2, 2, 2); l.machine != -1 {
		t.Errorf("of equal servers %d leads", l.machine)
	}
	if send(20, 1, 2, 1); l.machine != 1 || len(l.changes) != 0 {
		t.Errorf("%d is the first leader, after the changes %v", l.machine, l.changes)
	}
	if send(20, 0, 0, 0); l.machine != 1 {
		t.Errorf("%d leads an idle cluster", l.machine)
	}
	if send(20, 1, 0, 2); l.machine != 2 || len(l.changes) != 1 || l.changes[0] <= time.Minute {
		t.Errorf("%d is the second leader, after the changes %v", l.machine, l.changes)
	}
}

func TestOfTwoServersNoneLeads(t *testing.T) {
	l := leader{machine: -1}
	if l.note(&Stop{Sent: []uint64{100, 1}}); l.machine != -1 {
		t.Errorf("%d leads", l.machine)
	}
}
