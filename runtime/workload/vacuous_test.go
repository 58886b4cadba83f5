//go:build go1.27

package workload

import (
	"strings"
	"testing"
	"time"
)

// A cluster goes on past a known failure of the final read. Its history then has no read.
func TestHistoryWithoutARead(t *testing.T) {
	f := newFake(t, 1, "")
	Register{
		Read:    func(_, _ string) (string, error) { return "", errTimeout },
		Write:   func(_, _, _ string) error { return nil },
		Options: patient,
	}.Attach(f)
	f.run(20)
	if want := "Register: not decided: no read has succeeded"; !strings.Contains(f.log.String(), want) {
		t.Errorf("the log lacks %q:\n%s", want, &f.log)
	}
}

// TestVacuousChecks has harnesses whose checks could miss any fault. None may pass as decided.
func TestVacuousChecks(t *testing.T) {
	strict := Options{Timeout: time.Hour, MustDecide: true}
	oneName, noReaders := strict, strict
	oneName.Machines, noReaders.NoReaders = []string{"db"}, true
	leads := func(string) (int64, error) { return 1, nil }
	write := func(_, _ string) error { return nil }
	var f *fake
	for _, c := range []struct {
		workload interface{ Attach(Cluster) }
		want     string
	}{
		{Lock{
			Acquire: func(_, _ string) (int64, error) { f.now += time.Millisecond; return 0, nil },
			Release: write, Lease: 30, NoTokens: true, Options: strict,
		}, checkDecided + ": nobody was sure to hold the lock: no Acquire has succeeded within the Lease of 30ns"},
		{Election{Leads: leads, Options: oneName}, checkDecided + ": fewer than two machines have answered"},
		{Election{Leads: leads, Options: noReaders}, checkTerm + ": a and b lead in term 1"},
		{Convergence{Read: func(m string) (string, error) { return m, nil }, Options: oneName}, checkDecided + ": fewer than two machines have answered"},
		{Convergence{Write: write, Read: func(string) (string, error) { return "", nil }, Options: strict}, checkDecided + ": every machine has an empty state"},
	} {
		f = newFake(t, 1, "")
		c.workload.Attach(f)
		if failure := f.run(20); !strings.HasPrefix(failure, c.want) {
			t.Errorf("%T: the failure is %q, want %q", c.workload, failure, c.want)
		}
	}
}
