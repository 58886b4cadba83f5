//go:build go1.27

package network

import (
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

const a, b, c = 0, 1, 2

var all = course.AllOf(3)

func newNetwork() *Network {
	n := new(Network)
	n.Reset(3)
	return n
}

func TestLinksKeepTheirOrder(t *testing.T) {
	n := newNetwork()
	var got []any
	for i := range 100 { // pushes and pops alternate, so that the queue has to move its messages
		n.Links.Push(a, b, 2*i)
		n.Links.Push(a, b, 2*i+1)
		got = append(got, n.Links.Pop(a, b))
	}
	if n.InFlight() != 100 || n.Links.Longest() != 100 || n.Links.First(a, b) != 100 || n.Links.Pop(b, a) != nil {
		t.Errorf("%d messages are in flight, and the first is %v", n.InFlight(), n.Links.First(a, b))
	}
	for i, message := range got {
		if message != i {
			t.Fatalf("message %d is %v", i, message)
		}
	}
}

func TestOnlyOpenLinksAreDue(t *testing.T) {
	n := newNetwork()
	for _, link := range [][2]int{{a, a}, {a, b}, {a, c}, {a, c}, {b, a}} {
		n.Links.Push(link[0], link[1], "m")
	}
	n.Cut(course.Only(a), course.Only(a)|course.Only(b), false, 0)
	n.Links.Pop(b, a)
	for isAll, want := range map[bool][]Batch{true: {{a, a, 1}, {a, c, 2}}, false: {{a, a, 1}, {a, c, 1}}} {
		if n.CollectDue(all, all, isAll); !slices.Equal(n.Due, want) {
			t.Errorf("with all = %v, %v is due, want %v", isAll, n.Due, want)
		}
	}
}

func TestCutAndMend(t *testing.T) {
	n := newNetwork()
	if !n.Cut(course.Only(a), all, false, time.Second) || n.IsBlocked(a, b) || n.Stalled(b) != 0 || !n.HasFault() {
		t.Error("a cut without losses does not just stall one direction")
	}
	if !n.Cut(course.Only(a), all, true, 2*time.Second) || !n.IsBlocked(a, b) || n.IsBlocked(a, a) {
		t.Error("a stalled link cannot be blocked")
	}
	if n.Cut(course.Only(a), all, true, 3*time.Second) {
		t.Error("the same cut has changed something again")
	}
	if longest, changed := n.Reconnect(all, all, 5*time.Second); longest != 4*time.Second || !changed || n.HasFault() || n.IsBlocked(a, b) {
		t.Errorf("Reconnect returns %v, %v", longest, changed)
	}
}

func TestAFilterEndsWithItsLastLink(t *testing.T) {
	n := newNetwork()
	n.Filters = append(n.Filters, FilterOf(&course.Step{Verb: nemesis.Lose, Nodes: course.Only(a), To: all, Kind: "Vote"}, 7))
	if n.RemoveFilters(all, all, "Append") || !n.RemoveFilters(all, course.Only(b), "Vote") || !n.HasFilterOf(7) {
		t.Errorf("the filters are %v, want one from a to c", n.Filters)
	}
	if !n.RemoveFilters(all, course.Only(c), AnyKind) || n.HasFault() {
		t.Errorf("the filters are %v, want none", n.Filters)
	}
}
