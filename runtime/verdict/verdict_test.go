//go:build go1.26

package verdict

import "testing"

func TestVerdict(t *testing.T) {
	for account, code := range map[Account]int{
		{Runs: 10}:                               0,
		{Runs: 10, Silent: 9}:                    0,
		{Runs: 10, Silent: 10}:                   2,
		{}:                                       2,
		{Runs: 10, Unaccounted: 1}:               2,
		{Runs: 10, Untested: 1}:                  2,
		{Runs: 10, Failures: 1}:                  1,
		{Failures: 1, Unaccounted: 1, Silent: 1}: 1,
	} {
		if got := account.Verdict().ExitCode(); got != code {
			t.Errorf("%+v: exit code %d, want %d", account, got, code)
		}
	}
}

func TestAnd(t *testing.T) {
	rising := []Verdict{"", Passed, Inconclusive, Failed}
	for i, a := range rising {
		if a != "" && OfExitCode(a.ExitCode()) != a {
			t.Errorf("the exit code of %q is that of %q", a, OfExitCode(a.ExitCode()))
		}
		for j, b := range rising {
			if got, want := a.And(b), rising[max(i, j)]; got != want {
				t.Errorf("%q and %q is %q, want %q", a, b, got, want)
			}
		}
	}
}
