package narrow

import (
	"context"
	"iter"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const messages = 200

// A sender stands for a system that sends numbered messages over a slow link. The function reports whether a run fails
// if some messages are late. Each late message moves all later calls, as it does in a real run.
type sender func(late []int) bool

func (s sender) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		for r := range requests {
			if !yield(s.run(r.Experiment), ctx.Err()) {
				return
			}
		}
	}
}

func (s sender) run(x *wire.Experiment) wire.Outcome {
	trail := []wire.Point{{Kind: wire.PointActed, Machine: "a"}}
	var late []int
	var now time.Duration
	for n := 1; n <= messages; n++ {
		now += 10 * time.Millisecond
		call := wire.Point{Kind: wire.PointSend, Machine: "a", Name: "b", At: now, Began: now, Packet: n}
		isInWindow := x.From <= now && now < x.Until
		if isInWindow || slices.Contains(x.Chosen, now) {
			call.Late = 50 * time.Millisecond
			late = append(late, n)
			now += time.Microsecond
		}
		trail = append(trail, call)
	}
	o := wire.Outcome{Played: &wire.Played{Trail: trail}}
	if s(late) {
		o.Key = "too late"
	}
	return o
}

func needing(numbers ...int) sender {
	return func(late []int) bool {
		return !slices.ContainsFunc(numbers, func(n int) bool { return !slices.Contains(late, n) })
	}
}

func searchOf(t *testing.T, system sender) *Search {
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\nat 0s: slow a to b by 50ms for 4s\n"))
	if err != nil {
		t.Fatal(err)
	}
	l := lab.New(t.Context(), system, func(o wire.Outcome) bool { return o.Key != "" })
	return &Search{Lab: l, Run: lab.Variant{Scenario: s}, Steps: []int{0}, Most: 3}
}

func numbersOf(r Result) (numbers []int) {
	for _, call := range r.Calls {
		numbers = append(numbers, call.Packet)
	}
	return numbers
}

func TestFind(t *testing.T) {
	anyTwo := func(late []int) bool { return len(late) >= 2 }
	for _, c := range []struct {
		name     string
		system   sender
		earliest bool
		want     []int
		fails    bool
	}{
		{"no call", needing(), true, nil, true},
		{"one call", needing(77), true, []int{77}, true},
		{"both ends", needing(1, 90, messages), true, []int{1, 90, messages}, true},
		{"the first calls that are enough", anyTwo, true, []int{1, 2}, true},
		{"the last calls that are enough", anyTwo, false, []int{messages - 1, messages}, true},
		{"too many calls", needing(5, 6, 7, 8), true, []int{5, 6, 7}, false},
		{"no failure", needing(messages + 1), true, nil, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := searchOf(t, c.system)
			s.Earliest = c.earliest
			r := s.Find()
			if got := numbersOf(r); !slices.Equal(got, c.want) || r.Fails != c.fails {
				t.Errorf("got the calls %v and Fails = %v, want %v and %v", got, r.Fails, c.want, c.fails)
			}
			if most := 15 * (len(c.want) + 1); s.Lab.Runs > most {
				t.Errorf("got %d runs, want at most %d", s.Lab.Runs, most)
			}
		})
	}
}

func TestFindWithoutBudget(t *testing.T) {
	s := searchOf(t, needing(10, 20))
	budget, stop := context.WithCancel(t.Context())
	defer stop()
	s.Lab.SetBudget(budget)
	s.Lab.Progress = func(_ string, runs int) {
		if runs == 5 {
			stop()
		}
	}
	if r := s.Find(); r.Fails || !s.Lab.Spent() {
		t.Errorf("got Fails = %v and the error %v, want a search that has given up", r.Fails, s.Lab.Err())
	}
}

func TestUntilHarm(t *testing.T) {
	got := numbersOf(searchOf(t, needing(2, 4)).UntilHarm())
	if want := []int{1, 2, 3, 4}; !slices.Equal(got, want) {
		t.Errorf("got the calls %v, want %v", got, want)
	}
}
