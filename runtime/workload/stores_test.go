//go:build go1.27

package workload

import (
	"fmt"
	"strings"
	"time"
)

// The stores below are correct unless their fake names a bug.

type attacher interface{ Attach(Cluster) }

// A logStore serves as a set, a list and a counter.
type logStore struct {
	*fake
	values []string
}

func (s *logStore) add(_, value string) error {
	return s.request(func() {
		switch n := len(s.values); {
		case s.has("loses"):
		case s.has("applies twice"):
			s.values = append(s.values, value, value)
		case s.has("garbles"):
			s.values = append(s.values, strings.ToUpper(value))
		case s.has("inserts") && n > 0:
			s.values = append(s.values[:n-1], value, s.values[n-1])
		default:
			s.values = append(s.values, value)
		}
	})
}

func (s *logStore) read(machine string) ([]string, error) {
	var values []string
	err := s.request(func() {
		values = append(values, s.values...)
		switch {
		case s.has("stale"), s.bug == "c stays behind" && machine == "c":
			values = values[:len(values)/2]
		case s.bug == "backwards":
			for i, v := range s.values {
				values[len(values)-1-i] = v
			}
		}
	})
	return values, err
}

func sets(f *fake, o Options, eventual bool) attacher {
	s := &logStore{fake: f}
	return Set{Add: s.add, Read: s.read, Eventual: eventual, Options: o}
}

// shrinkingSets are sets with removals.
func shrinkingSets(f *fake, o Options, eventual bool) attacher {
	s := &logStore{fake: f}
	remove := func(_, value string) error {
		return f.request(func() {
			var rest []string
			for _, v := range s.values {
				if v != value || f.has("keeps") {
					rest = append(rest, v)
				}
			}
			s.values = rest
		})
	}
	return Set{Add: s.add, Remove: remove, Read: s.read, Eventual: eventual, Options: o}
}

func lists(f *fake, o Options, eventual bool) attacher {
	s := &logStore{fake: f}
	return List{Append: s.add, Read: s.read, Eventual: eventual, Options: o}
}

func counters(f *fake, o Options, eventual bool) attacher {
	s := &logStore{fake: f}
	return Counter{
		Increment: func(machine string) error { return s.add(machine, "") },
		Read: func(machine string) (int, error) {
			values, err := s.read(machine)
			return len(values), err
		},
		Eventual: eventual, Options: o,
	}
}

func replicas(f *fake, o Options, _ bool) attacher {
	s := &logStore{fake: f}
	return Convergence{Write: s.add, Options: o, Read: func(machine string) (string, error) {
		values, err := s.read(machine)
		return strings.Join(values, "\n"), err
	}}
}

func registers(f *fake, o Options, _ bool) attacher {
	now, before := map[string]string{}, map[string]string{}
	return Register{
		Read: func(_, key string) (value string, err error) {
			err = f.request(func() {
				if value = now[key]; f.has("stale") {
					value = before[key]
				}
			})
			return value, err
		},
		Write: func(_, key, value string) error {
			return f.request(func() {
				if !f.has("loses") {
					before[key], now[key] = now[key], value
				}
			})
		},
		CompareAndSwap: func(_, key, old, value string) (swapped bool, err error) {
			err = f.request(func() {
				if swapped = now[key] == old || f.bug == "always swaps"; swapped {
					before[key], now[key] = now[key], value
				}
			})
			return swapped, err
		},
		Keys: 2, Options: o,
	}
}

func accounts(f *fake, o Options, eventual bool) attacher {
	var balances, first []int
	return Bank{
		Open: func(_ string, accounts, balance int) error {
			return f.request(func() {
				for len(balances) < accounts {
					balances, first = append(balances, balance), append(first, balance)
				}
			})
		},
		Transfer: func(_ string, from, to, amount int) error {
			enough := true
			err := f.request(func() {
				if enough = balances[from] >= amount || f.bug == "overdraws"; !enough || f.has("loses") {
					return
				}
				if balances[from] -= amount; !f.has("torn") {
					balances[to] += amount
				}
			})
			if err == nil && !enough {
				return ErrRejected
			}
			return err
		},
		Read: func(string) (seen []int, err error) {
			err = f.request(func() {
				if seen = append(seen, balances...); f.has("stale") {
					seen = first
				}
			})
			return seen, err
		},
		Balance: 6, Eventual: eventual, Options: o,
	}
}

// queues returns a queue that removes a value on delivery, or else on its acknowledgment.
func queues(atMostOnce, fifo bool) func(*fake, Options, bool) attacher {
	return func(f *fake, o Options, _ bool) attacher {
		s := &logStore{fake: f}
		request := f.request
		if f.bug != "" && f.bug != "unreachable" { // indeterminate dequeues would explain the bug
			request = f.reliable
		}
		dequeue := func(string) (string, error) {
			var value string
			if err := request(func() {
				if len(s.values) > 0 {
					if value = s.values[0]; atMostOnce && !f.has("redelivers") {
						s.values = s.values[1:]
					}
				}
			}); err != nil {
				return "", err
			}
			if atMostOnce || value == "" {
				return value, nil
			}
			return value, request(func() {
				if len(s.values) > 0 && s.values[0] == value {
					s.values = s.values[1:]
				}
			})
		}
		return Queue{Enqueue: s.add, Dequeue: dequeue, AtMostOnce: atMostOnce, FIFO: fifo, Options: o}
	}
}

func locks(l Lock, renews bool) func(*fake, Options, bool) attacher {
	return func(f *fake, o Options, _ bool) attacher {
		var (
			holder string
			since  time.Duration
			last   int64
		)
		acquire := func(_, owner string) (int64, error) {
			var token int64
			err := f.request(func() {
				if holder != "" && (l.Lease == 0 || f.now < since+l.Lease) && !f.has("forgets the holder") {
					return
				}
				if last += 10; (l.NoTokens || f.has("repeats a token")) && last > 10 {
					last -= 10
				} else if f.has("lowers the token") && last > 30 {
					last -= 13
				}
				holder, since, token = owner, f.now, last
			})
			if err == nil && token == 0 {
				return 0, Rejected(fmt.Errorf("%s has it", holder))
			}
			return token, err
		}
		release := func(_, owner string) error {
			if holder == owner && f.has("denies a release") {
				holder = ""
				for range 5 {
					f.yield()
				}
				return ErrRejected
			}
			return f.request(func() {
				if holder == owner && f.bug != "never releases" {
					holder = ""
				}
			})
		}
		renew := func(_, owner string) error {
			lost := false
			err := f.request(func() {
				if lost = holder != owner; !lost && f.bug != "does not renew" {
					since = f.now
				}
			})
			if err == nil && lost {
				return ErrRejected
			}
			return err
		}
		if l.Acquire, l.Release, l.Options = acquire, release, o; renews {
			l.Renew = renew
		}
		return l
	}
}

// sessions has replicas that lag, and a token for each session.
func sessions(f *fake, o Options, _ bool) attacher {
	var writes [][2]string
	tokens := map[int]int{}
	return Sessions{
		Write: func(_, key, value string) error {
			session := Session()
			return f.request(func() {
				if writes = append(writes, [2]string{key, value}); f.bug != "ignores writes" {
					tokens[session] = len(writes)
				}
			})
		},
		Read: func(_, key string) (value string, err error) {
			session := Session()
			err = f.request(func() {
				applied := tokens[session] + f.Intn(1+len(writes)-tokens[session])
				if f.bug != "ignores reads" {
					tokens[session] = applied
				}
				for _, w := range writes[:applied] {
					if w[0] == key || f.bug == "ignores keys" {
						value = w[1]
					}
				}
			})
			return value, err
		},
		ReadYourWrites: true, MonotonicReads: true, Options: o,
	}
}

func sequences(f *fake, o Options, _ bool) attacher {
	last := 1000
	return UniqueIDs{Options: o, Less: func(a, b string) bool { return a < b }, Next: func(string) (id string, err error) {
		err = f.request(func() {
			if !f.has("repeats") {
				last += 2
			}
			if id = fmt.Sprint(last); f.has("goes back") {
				id = fmt.Sprint(last - 9)
			}
		})
		return id, err
	}}
}

// elections has a new leader every 20 ms. Unless it is exclusive, the old one learns that late.
func elections(e Election) func(*fake, Options, bool) attacher {
	return func(f *fake, o Options, _ bool) attacher {
		e.Options, e.Leads = o, func(machine string) (term int64, err error) {
			err = f.request(func() {
				now := int64(f.now/(20*time.Millisecond)) + 1
				switch leads := func(term int64) bool { return f.Machines()[term%3] == machine }; {
				case f.bug == "never elects":
				case leads(now), f.has("splits"):
					term = now
				case leads(now-1) && (f.bug == "lingers" || !e.Exclusive && !e.NoTokens):
					term = now - 1
				}
			})
			return term, err
		}
		return e
	}
}
