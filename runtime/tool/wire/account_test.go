//go:build go1.27

package wire

import (
	"fmt"
	"reflect"
	"testing"
	"time"
)

func TestAccountsAddUp(t *testing.T) {
	one := &Account{
		Kinds:  []Part{{Name: "random", CPU: 2, Runs: 1}},
		Calls:  []Operation{{Name: "put", Calls: 3, Succeeded: 1}},
		Faults: []FaultCount{{Name: "kill", Count: 2, Quiet: 1}},
	}
	var sum Account
	sum.Add(one)
	sum.Add(one)
	want := Account{
		Kinds:  []Part{{Name: "random", CPU: 4, Runs: 2}},
		Calls:  []Operation{{Name: "put", Calls: 6, Succeeded: 2}},
		Faults: []FaultCount{{Name: "kill", Count: 4, Quiet: 2}},
	}
	if !reflect.DeepEqual(sum, want) || one.Kinds[0].CPU != 2 {
		t.Errorf("%+v twice is %+v", one, sum)
	}
}

func TestAConfirmationMakesARunDearer(t *testing.T) {
	run := func(cpu time.Duration) DearRun { return DearRun{CPU: cpu, Name: fmt.Sprint(int(cpu))} }
	var a Account
	for cpu := time.Duration(1); cpu <= 8; cpu++ {
		a.AddRun(run(cpu))
	}
	for _, cpu := range []time.Duration{2, 7} { // the first has left the list
		confirmed := run(cpu)
		confirmed.Confirming = 10
		a.AddRun(confirmed)
	}
	a.AddRun(run(7)) // the statement of its worker may come late
	var totals []time.Duration
	for i := range a.Dearest {
		totals = append(totals, a.Dearest[i].Total())
	}
	if want := []time.Duration{17, 12, 8, 6, 5}; !reflect.DeepEqual(totals, want) {
		t.Errorf("got %d, want %d", totals, want)
	}
}
