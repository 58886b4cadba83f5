//go:build go1.26

package workload

import "testing"

// A Checker of the harness's own has the last word.
func TestOwnChecker(t *testing.T) {
	for want, check := range map[bool]Checker{
		true:  exhaustive,
		false: func(any, []Operation, int) (ok, decided bool) { return true, true },
	} {
		f := newFake(t, 1, "stale")
		r := registers(f, patient, false).(Register)
		r.Check = check
		if r.Attach(f); (f.run(40) != "") != want {
			t.Errorf("failure %q, want one: %v", f.failure, want)
		}
	}
}

// exhaustive is a Checker after Wing and Gong.
func exhaustive(initial any, history []Operation, steps int) (ok, decided bool) {
	done, tried := make([]byte, len(history)), map[[2]any]bool{}
	var search func(state any, left int) bool
	search = func(state any, left int) bool {
		key, deadline := [2]any{string(done), state}, int64(never)
		if left == 0 || tried[key] {
			return left == 0
		}
		tried[key] = true
		for i, o := range history {
			if done[i] == 0 && o.Return < deadline {
				deadline = o.Return
			}
		}
		for i, o := range history {
			if done[i] != 0 || o.Call > deadline {
				continue
			}
			if steps--; steps < 0 {
				return false
			}
			if next, ok := o.Apply(state); ok {
				if done[i] = 1; search(next, left-1) {
					return true
				}
				done[i] = 0
			}
		}
		return false
	}
	ok = search(initial, len(history))
	return ok, steps >= 0
}
