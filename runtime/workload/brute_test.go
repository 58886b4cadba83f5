//go:build go1.27

package workload

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testslow"
)

// A model is a sequential specification.
type model func(state, kind, arg string) (next, result string)

// An event is an operation that was not rejected, as the store's caller sees it.
type event struct {
	session                    int
	machine, kind, arg, result string
	call, ack                  int64
}

func (e *event) ok() bool               { return e.ack != never }
func (e *event) precedes(f *event) bool { return e.ack < f.call }

// A forgetful store follows a model, but now and then returns to an earlier state.
type forgetful struct {
	*fake
	model
	states  []string
	history []*event
	clock   int64
}

func (s *forgetful) do(machine, kind, arg string) (string, error) {
	s.clock++
	e := &event{session: Session(), machine: machine, kind: kind, arg: arg, call: s.clock, ack: never}
	var result string
	err := s.request(func() {
		from := len(s.states) - 1
		if s.Intn(5) == 0 {
			from = s.Intn(len(s.states))
		}
		var next string
		next, result = s.model(s.states[from], kind, arg)
		s.states = append(s.states, next)
	})
	if s.clock++; err == nil {
		e.result, e.ack = result, s.clock
	}
	if err == nil || err == errTimeout {
		s.history = append(s.history, e)
	}
	return e.result, err
}

func (s *forgetful) writer(kind string) func(machine, value string) error {
	return func(machine, value string) error {
		_, err := s.do(machine, kind, value)
		return err
	}
}

func (s *forgetful) values(machine string) ([]string, error) {
	state, err := s.do(machine, "read", "")
	return strings.Fields(state), err
}

func number(text string) int64 {
	n, _ := strconv.ParseInt(text, 10, 64) // "" is 0
	return n
}

// logModel is a list that is also a queue, a counter, and a store of keys.
func logModel(state, kind, arg string) (string, string) {
	values := strings.Fields(state)
	switch {
	case kind == "append":
		return state + " " + arg, ""
	case kind == "next":
		return state + " +", fmt.Sprint(len(values) + 1)
	case kind == "pop" && len(values) > 0:
		return strings.Join(values[1:], " "), values[0]
	case kind == "get":
		last := ""
		for _, v := range values {
			if strings.HasPrefix(v, arg+"=") {
				last = v
			}
		}
		return state, last
	}
	return state, strings.TrimSpace(state)
}

// lockModel has the holder as its state.
func lockModel(holder, kind, owner string) (string, string) {
	switch {
	case kind == "acquire" && holder == "":
		return owner, "granted"
	case kind == "release" && holder == owner:
		return "", ""
	}
	return holder, ""
}

// termModel has the term as its state. Every third question begins a new one.
func termModel(state, _, machine string) (string, string) {
	term := int64(len(state)+1) / 3
	if machine != string(rune('a'+term%3)) {
		return state + "+", ""
	}
	return state + "+", fmt.Sprint(term + 1)
}

// orders reports whether some order of the events that keeps real time, with or without each
// indeterminate one, is accepted.
func orders(done, rest []*event, accepts func([]*event) bool) bool {
	if !accepts(done) {
		return false
	}
	complete := true
	for i, e := range rest {
		complete = complete && !e.ok()
		others := append(rest[:i:i], rest[i+1:]...)
		if !some(others, func(o *event) bool { return o.precedes(e) }) && orders(append(done, e), others, accepts) {
			return true
		}
	}
	return complete
}

func some(events []*event, holds func(*event) bool) bool {
	return slices.ContainsFunc(events, holds)
}

func only(events []*event, holds func(*event) bool) (kept []*event) {
	for _, e := range events {
		if holds(e) {
			kept = append(kept, e)
		}
	}
	return kept
}

func (s *forgetful) linearizable() bool {
	return orders(nil, s.history, func(order []*event) bool {
		var state, result string
		return !some(order, func(e *event) bool {
			state, result = s.model(state, e.kind, e.arg)
			return e.ok() && result != e.result
		})
	})
}

// pairwise returns the definition that no two answers conflict.
func pairwise(conflict func(s *forgetful, a, b *event) bool) func(*forgetful) bool {
	return func(s *forgetful) bool {
		answers := only(s.history, func(e *event) bool { return e.result != "" })
		return !some(answers, func(a *event) bool {
			return some(answers, func(b *event) bool { return a != b && conflict(s, a, b) })
		})
	}
}

// keepsSessions reports whether the writes have an order in which no session goes back.
func (s *forgetful) keepsSessions() bool {
	writes := only(s.history, func(e *event) bool { return e.kind == "append" })
	return orders(nil, writes, func(order []*event) bool {
		if len(order) < len(writes) && some(writes, func(w *event) bool { return w.ok() && !some(order, func(o *event) bool { return o == w }) }) {
			return true
		}
		place := map[string]int{}
		for i, w := range order {
			place[w.arg] = i + 1
		}
		for _, w := range writes {
			if place[w.arg] == 0 {
				place[w.arg] = len(writes) + 1 // it may follow
			}
		}
		return !some(s.history, func(read *event) bool {
			return read.kind == "get" && read.ok() && some(s.history, func(before *event) bool {
				known := before.result
				if before.kind == "append" {
					known = before.arg
				}
				return before.session == read.session && before.precedes(read) &&
					strings.HasPrefix(known, read.arg+"=") && place[read.result] < place[known]
			})
		})
	})
}

func electionOf(e Election) func(*forgetful) attacher {
	return func(s *forgetful) attacher {
		e.Options, e.Leads = patient, func(machine string) (int64, error) {
			term, err := s.do(machine, "ask", machine)
			return number(term), err
		}
		return e
	}
}

// TestChecksAgreeWithBruteForce_Slow wants no false alarm, and all violations found where a check is exact.
// The others check less than the definition, and have to find a share of its violations.
func TestChecksAgreeWithBruteForce_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for _, c := range []struct {
		name     string
		model    model
		workload func(*forgetful) attacher
		correct  func(*forgetful) bool
		turns    int
		percent  int
	}{
		{"set", logModel, func(s *forgetful) attacher {
			return Set{Add: s.writer("append"), Read: s.values, Options: patient}
		}, (*forgetful).linearizable, 2, 90},
		{"list", logModel, func(s *forgetful) attacher {
			return List{Append: s.writer("append"), Read: s.values, Options: patient}
		}, (*forgetful).linearizable, 2, 95},
		{"counter", logModel, func(s *forgetful) attacher {
			return Counter{
				Increment: func(machine string) error { return s.writer("append")(machine, "+") },
				Read: func(machine string) (int, error) {
					values, err := s.values(machine)
					return len(values), err
				}, Options: patient}
		}, (*forgetful).linearizable, 2, 95},
		{"queue", logModel, func(s *forgetful) attacher {
			dequeue := func(machine string) (string, error) { return s.do(machine, "pop", "") }
			return Queue{Enqueue: s.writer("append"), Dequeue: dequeue, AtMostOnce: true, FIFO: true, Options: patient}
		}, (*forgetful).linearizable, 3, 40},
		{"ids", logModel, func(s *forgetful) attacher {
			next := func(machine string) (string, error) { return s.do(machine, "next", "") }
			return UniqueIDs{Next: next, Less: func(a, b string) bool { return number(a) < number(b) }, Options: patient}
		}, pairwise(func(_ *forgetful, a, b *event) bool {
			return a.result == b.result || a.precedes(b) && number(a.result) > number(b.result)
		}), 3, 100},
		{"lock", lockModel, func(s *forgetful) attacher {
			return Lock{Release: s.writer("release"), NoTokens: true, Options: patient, Acquire: func(machine, owner string) (int64, error) {
				granted, err := s.do(machine, "acquire", owner)
				if err == nil && granted == "" {
					err = ErrRejected
				}
				return 0, err
			}}
		}, pairwise(func(s *forgetful, a, b *event) bool {
			return a.ack < b.ack && !some(s.history, func(r *event) bool { return r.kind == "release" && r.arg == a.arg && r.call < b.ack })
		}), 8, 100},
		{"election", termModel, electionOf(Election{}), pairwise(func(_ *forgetful, a, b *event) bool {
			return a.machine == b.machine && a.precedes(b) && number(a.result) > number(b.result)
		}), 30, 100},
		{"exclusive election", termModel, electionOf(Election{Exclusive: true}), pairwise(func(_ *forgetful, a, b *event) bool {
			return a.precedes(b) && number(a.result) > number(b.result)
		}), 10, 100},
		{"sessions", logModel, func(s *forgetful) attacher {
			return Sessions{
				Write: func(machine, key, value string) error { return s.writer("append")(machine, key+"="+value) },
				Read: func(machine, key string) (string, error) {
					value, err := s.do(machine, "get", key)
					return strings.TrimPrefix(value, key+"="), err
				}, ReadYourWrites: true, MonotonicReads: true, Options: patient}
		}, (*forgetful).keepsSessions, 4, 95},
	} {
		violations, found := 0, 0
		for seed := range int64(200) {
			s := &forgetful{fake: newFake(t, seed, ""), model: c.model, states: []string{""}}
			c.workload(s).Attach(s.fake)
			s.checks = nil
			failure := s.run(c.turns)
			if c.correct(s) {
				if failure != "" {
					t.Fatalf("%s, seed %d: a false alarm: %s\n%s", c.name, seed, failure, &s.log)
				}
			} else if violations++; failure != "" {
				found++
			} else if c.percent == 100 {
				t.Fatalf("%s, seed %d: a violation is missed:\n%s", c.name, seed, &s.log)
			}
		}
		t.Logf("%s: %d of %d violations", c.name, found, violations)
		if violations < 15 || 100*found < c.percent*violations {
			t.Errorf("%s: %d of %d violations are found, want %d%% of at least 15", c.name, found, violations, c.percent)
		}
	}
}
