//go:build go1.27

package executor

import (
	"errors"
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/fork"
	"github.com/ijongo/ijongo/runtime/tool/limits"
)

// A fakeSnapshot notes its name when it is closed.
type fakeSnapshot struct {
	name       string
	own, share fork.Size
	closed     *[]string
	err        error
}

func (f *fakeSnapshot) Memory() (own, proportional fork.Size) { return f.own, f.share }
func (f *fakeSnapshot) Processes() int                        { return 4 }

func (f *fakeSnapshot) close() error {
	*f.closed = append(*f.closed, f.name)
	return f.err
}

func TestShelfEvictsTheLeastRecentlyUsed(t *testing.T) {
	for name, test := range map[string]struct {
		size fork.Size
		want string
	}{
		"all fit":               {fork.Size{Processes: 25}, "[]"},
		"memory":                {fork.Size{Processes: 30}, "[b]"},
		"files count as memory": {fork.Size{Processes: 24, Files: 6}, "[b]"},
		"room for files":        {fork.Size{Files: 10}, "[b]"},
		"the newest stays":      {fork.Size{Processes: 200}, "[a b c]"},
	} {
		var closed []string
		s := emptyCache(fork.Size{Processes: 100, Files: 35})
		for _, key := range []string{"a", "b", "c", "d"} {
			s.use("a")
			s.put(key, &fakeSnapshot{name: key, own: test.size, closed: &closed})
		}
		if fmt.Sprint(closed) != test.want || s.use("d") == nil {
			t.Errorf("%s: closed %v, want %s", name, closed, test.want)
		}
	}
}

func TestShelfCountsSharedPages(t *testing.T) {
	var closed []string
	s := emptyCache(fork.Size{Processes: 100})
	for i := range 3 * remeasure { // no page is only one's own
		s.put(fmt.Sprint(i), &fakeSnapshot{share: fork.Size{Processes: 20}, closed: &closed})
	}
	if len(closed) == 0 {
		t.Errorf("it keeps %d", s.order.Len())
	}
}

func TestShelfBoundsProcesses(t *testing.T) {
	var closed []string
	s := emptyCache(fork.Size{Processes: 100})
	for i := range maxFrozen {
		s.put(fmt.Sprint(i), &fakeSnapshot{closed: &closed})
	}
	if s.order.Len() != maxFrozen/4 {
		t.Errorf("it keeps %d", s.order.Len())
	}
}

func TestShelfReportsAFailedClose(t *testing.T) {
	var closed []string
	s, want := emptyCache(fork.Size{Processes: 100}), errors.New("busy")
	s.put("a", &fakeSnapshot{name: "old", closed: &closed, err: want})
	s.put("a", &fakeSnapshot{name: "new", closed: &closed})
	if err := s.close(); fmt.Sprint(closed) != "[old]" || err != want {
		t.Errorf("closed %v, with %v", closed, err)
	}
}

func TestShelfLeavesTheHostItsReserve(t *testing.T) {
	var closed []string
	s, others := emptyCache(fork.Size{Processes: 100}), int64(0)
	s.free = func() limits.Amount {
		return limits.Amount{Memory: limits.None, Tasks: 120 - others - int64(s.processes)}
	}
	s.reserve = reserveOf(s.free())
	for _, key := range []string{"a", "b", "c"} {
		s.put(key, &fakeSnapshot{name: key, closed: &closed})
	}
	others = 74
	if err := s.makeRoom(new(fakeSnapshot)); err != nil || fmt.Sprint(closed) != "[a b]" {
		t.Errorf("closed %v, with %v", closed, err)
	}
	others = 81
	if err := s.makeRoom(new(fakeSnapshot)); !errors.Is(err, fork.ErrRefused) || len(closed) != 3 {
		t.Errorf("closed %v, with %v", closed, err)
	}
}
