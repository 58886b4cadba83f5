//go:build go1.27

package verdict

import "testing"

func TestVerdict(t *testing.T) {
	for account, code := range map[*Account]int{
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

func TestClasses(t *testing.T) {
	type runs struct {
		n      int
		class  Class
		worked bool
	}
	for name, test := range map[string]struct {
		runs []runs
		want Verdict
	}{
		"most inputs are skipped":       {[]runs{{99, Untold, false}, {1, Pass, true}}, Passed},
		"half end at a known failure":   {[]runs{{5, Known, true}, {5, Pass, true}}, Passed},
		"most end at a known failure":   {[]runs{{6, Known, true}, {5, Pass, true}}, Inconclusive},
		"only runs without work pass":   {[]runs{{1, Untold, true}, {99, Pass, false}}, Inconclusive},
		"excused and known runs add up": {[]runs{{3, Untold, true}, {3, Known, true}, {5, Pass, true}}, Inconclusive},
	} {
		var a Account
		for _, r := range test.runs {
			for range r.n {
				a.Runs++
				a.Count(r.class, r.worked)
			}
		}
		if got := a.Verdict(); got != test.want {
			t.Errorf("%s: %+v is %s, want %s", name, a, got, test.want)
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

func TestAndKeepsADoubt(t *testing.T) {
	for v, want := range map[Verdict]Verdict{"": Inconclusive, "pending": Inconclusive, Passed: Inconclusive, Failed: Failed} {
		if got, swapped := v.And(Inconclusive), Inconclusive.And(v); got != want || swapped != want {
			t.Errorf("%q and %q give %q and %q, want %q", v, Inconclusive, got, swapped, want)
		}
	}
}
