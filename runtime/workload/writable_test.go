//go:build go1.27

package workload

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
)

// A gate returns the error of a write of something through a machine, or nil if the store is to apply it.
type gate func(machine, what string) error

// gated returns workloads on correct stores whose writes pass a gate.
func gated(admit gate) map[string]attacher {
	apply := func(machine, what string, effect func()) error {
		err := admit(machine, what)
		if err == nil {
			effect()
		}
		return err
	}
	values := map[string]string{}
	read := func(_, key string) (string, error) { return values[key], nil }
	write := func(machine, key, value string) error { return apply(machine, key, func() { values[key] = value }) }
	var members []string
	balances := []int{3, 3, 3, 3, 3}
	count := 0
	increment := func(machine string) error { return apply(machine, "", func() { count++ }) }
	return map[string]attacher{
		"register": Register{Read: read, Write: write, Options: patient},
		"sessions": Sessions{Read: read, Write: write, ReadYourWrites: true, Options: patient},
		"counter":  Counter{Increment: increment, Read: func(string) (int, error) { return count, nil }, Options: patient},
		"ids": UniqueIDs{Options: patient, Next: func(machine string) (string, error) {
			err := increment(machine)
			return fmt.Sprint(count), err
		}},
		"set": Set{
			Add: func(machine, value string) error {
				return apply(machine, "add", func() { members = append(members, value) })
			},
			Remove: func(machine, value string) error {
				return apply(machine, "remove", func() { members = slices.DeleteFunc(members, func(m string) bool { return m == value }) })
			},
			Read:    func(string) ([]string, error) { return members, nil },
			Options: patient,
		},
		"bank": Bank{
			Transfer: func(machine string, from, to, amount int) error {
				if balances[from] < amount {
					return ErrRejected
				}
				return apply(machine, fmt.Sprint("account", from, " account", to), func() {
					balances[from] -= amount
					balances[to] += amount
				})
			},
			Read:    func(string) ([]int, error) { return slices.Clone(balances), nil },
			Balance: 3, Options: patient,
		},
		"transactions": Transactions{Level: Serializable, Keys: 30, Options: patient, Transact: func(machine string, ops []*MicroOp) error {
			for _, o := range ops {
				if o.Kind == OpAppend && admit(machine, o.Key) != nil {
					return admit(machine, o.Key)
				}
			}
			for _, o := range ops {
				if o.Kind == OpAppend {
					values[o.Key] += " " + o.Value
				} else {
					o.Value = values[o.Key]
				}
			}
			return nil
		}},
	}
}

var errReadOnly = errors.New("read-only")

// playGated returns the failure of a workload whose store refuses some writes during the faults, and some afterwards.
func playGated(t *testing.T, workload string, during, after gate) string {
	f := newFake(t, 1, "")
	gated(func(machine, what string) error {
		if f.faulty {
			return during(machine, what)
		}
		return after(machine, what)
	})[workload].Attach(f)
	return f.run(40)
}

// refusing returns a gate that fails the writes to some machines or keys.
func refusing(err error, names ...string) gate {
	return func(machine, what string) error {
		for word := range strings.FieldsSeq(machine + " " + what) {
			if slices.Contains(names, word) {
				return err
			}
		}
		return nil
	}
}

func TestWhatStaysReadOnlyFails(t *testing.T) {
	for workload, parts := range map[string]string{
		"register": "key0 key2 c", "sessions": "key1 b", "counter": "a c", "ids": "b", "set": "c", "bank": "account3", "transactions": "list2 c",
	} {
		for part := range strings.FieldsSeq(parts) {
			failure := playGated(t, workload, refusing(nil), refusing(errReadOnly, part))
			if !strings.HasPrefix(failure, checkWrites) || !strings.Contains(failure, "a write that has succeeded before") {
				t.Errorf("%s with a read-only %s: the failure is %q", workload, part, failure)
			}
		}
	}
}

func TestWhatNeedNotBeWritablePasses(t *testing.T) {
	for workload := range gated(nil) {
		for name, c := range map[string]struct{ during, after gate }{
			"a new leader":           {refusing(errReadOnly, "b", "c"), refusing(errReadOnly, "a", "b")},
			"a machine that rejects": {refusing(nil), refusing(ErrRejected, "b")},
			"never writable":         {refusing(errReadOnly, "key1"), refusing(errReadOnly, "key1")},
			"a removal":              {refusing(nil), refusing(errReadOnly, "remove")},
		} {
			if failure := playGated(t, workload, c.during, c.after); failure != "" {
				t.Errorf("%s, %s: %s", workload, name, failure)
			}
		}
	}
}
