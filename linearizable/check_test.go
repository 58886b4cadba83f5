package linearizable_test

import (
	"fmt"
	"math"
	"testing"

	"github.com/ijongo/ijongo/linearizable"
)

type history = []linearizable.Operation

func write(call, ret int64, value int) linearizable.Operation {
	return linearizable.Operation{Call: call, Return: ret, Apply: func(interface{}) (interface{}, bool) { return value, true }}
}

func read(call, ret int64, value int) linearizable.Operation {
	return linearizable.Operation{Call: call, Return: ret, Apply: func(state interface{}) (interface{}, bool) { return state, state == value }}
}

func TestCheck(t *testing.T) {
	for _, c := range []struct {
		name    string
		history history
		want    bool
	}{
		{"empty", nil, true},
		{"concurrent", history{write(1, 6, 1), read(2, 3, 0), read(4, 5, 1)}, true},
		{"stale", history{write(1, 2, 1), read(3, 4, 0)}, false},
		{"goes back", history{write(1, 6, 1), read(2, 3, 1), read(4, 5, 0)}, false},
		{"late write", history{write(1, math.MaxInt64, 1), write(2, 3, 2), read(4, 5, 2), read(6, 7, 1)}, true},
		{"never written", history{read(1, 2, 1)}, false},
	} {
		if ok, decided := linearizable.Check(0, c.history, 100); ok != c.want || !decided {
			t.Errorf("%s: got %v, %v, want %v, true", c.name, ok, decided, c.want)
		}
	}
}

// TestLimit has a history whose search would take 2^60 steps.
func TestLimit(t *testing.T) {
	calls := 0
	h := history{read(2, 3, -1)}
	for i := 0; i < 60; i++ {
		h = append(h, linearizable.Operation{Call: 1, Return: math.MaxInt64, Apply: func(state interface{}) (interface{}, bool) {
			calls++
			return state, true
		}})
	}
	if ok, decided := linearizable.Check(0, h, 5000); ok || decided || calls > 5000 {
		t.Errorf("got %v, %v after %d calls, want false, false after at most 5000", ok, decided, calls)
	}
}

// Two concurrent calls of fetch-and-add have both returned 0.
func ExampleCheck() {
	fetched := func(n int) func(interface{}) (interface{}, bool) {
		return func(state interface{}) (interface{}, bool) { return n + 1, state == n }
	}
	fmt.Println(linearizable.Check(0, []linearizable.Operation{
		{Call: 1, Return: 4, Apply: fetched(0)},
		{Call: 2, Return: 3, Apply: fetched(0)},
	}, 1000))
	// Output: false true
}
