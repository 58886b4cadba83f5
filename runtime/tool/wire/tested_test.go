//go:build go1.27

package wire

import (
	"fmt"
	"reflect"
	"testing"
	"time"
)

func TestCauseOf(t *testing.T) {
	for message, want := range map[string]string{
		"": "",
		`Put "http://a:7000/kv/v12": dial tcp 10.0.0.1:7000: connect: connection refused`: "connection refused",
		`Get "http://b:7000/kv": EOF`:       "EOF",
		"reading: key not found: k12":       "key not found: k12",
		"502 Bad Gateway: ":                 "502 Bad Gateway",
		"nats: timeout":                     "nats: timeout",
		"got the answer to another request": "got the answer to another request",
		"2 errors: the first\n\tand: more":  "the first",
	} {
		if got := CauseOf(message); got != want {
			t.Errorf("CauseOf(%q) = %q, want %q", message, got, want)
		}
	}
}

func TestErrorsAreCountedWithoutTheirNumbers(t *testing.T) {
	var a Account
	for _, cause := range []string{"entry 7 is missing", "entry 1234 is missing", "entry 7 is missing twice"} {
		a.AddError(ErrorCount{cause, 2})
	}
	if want := []ErrorCount{{"entry 7 is missing", 4}, {"entry 7 is missing twice", 2}}; !reflect.DeepEqual(a.Errors, want) {
		t.Errorf("got %v, want %v", a.Errors, want)
	}
	for i := range MaxErrors {
		a.AddError(ErrorCount{fmt.Sprintf("%c failed", 'ä'+i), 1})
	}
	if last := a.Errors[len(a.Errors)-1]; len(a.Errors) != MaxErrors+1 || last != (ErrorCount{OtherErrors, 2}) {
		t.Errorf("%d causes, the last is %v", len(a.Errors), last)
	}
}

func TestAccountsAddUpWhatWasTested(t *testing.T) {
	var sum Account
	for run := range 100 {
		one := &Account{Machines: []string{"b", "a"}, Simulated: time.Second, LongestOutage: time.Duration(run%50) * time.Second}
		check := one.Check("it is there")
		if check.Runs, check.Answered["a"] = 1, 1; run == 7 { // a late answer to a client
			check.Answered["b"] = 1
		}
		one.AddTimer(Timer{time.Minute + time.Duration(run%3)*time.Second, "lease"})
		sum.Add(one)
	}
	if c := sum.Check("it is there"); !c.Reads("a") || c.Reads("b") || c.Runs != 100 {
		t.Errorf("the check is %+v", c)
	}
	got := fmt.Sprint(sum.Machines, sum.Simulated, sum.LongestOutage, sum.Timers)
	if want := "[a b] 1m40s 49s [{1m0s lease}]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
