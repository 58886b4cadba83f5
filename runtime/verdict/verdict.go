package verdict

// A Verdict says what some runs have shown. Its values are stored, and printed as JSON.
type Verdict string

const (
	Passed       Verdict = "passed"
	Inconclusive Verdict = "inconclusive" // there is no failure to report, and yet it is no pass
	Failed       Verdict = "failed"
)

// An Account counts what decides a verdict.
type Account struct {
	Runs   uint64
	Silent uint64 // runs that have told nothing: skipped, not decided, or ended by a failure that is set aside

	Failures    int    // that are reported, and that no person has accepted
	Unaccounted uint64 // failing runs that are neither reported nor accepted
	Untested    int    // things that were to be tested and were not: a step, an operation, a shard
}

// Verdict applies the rule. A failure counts even if the rest is in doubt.
func (a Account) Verdict() Verdict {
	switch {
	case a.Failures > 0:
		return Failed
	case a.Unaccounted > 0, a.Untested > 0, a.ToldNothing():
		return Inconclusive
	}
	return Passed
}

// ToldNothing reports whether no run has got through its checks, as when there was none.
func (a Account) ToldNothing() bool { return a.Silent >= a.Runs }

// And returns the verdict on two things together, such as two fuzz functions. The empty verdict
// is that on nothing.
func (v Verdict) And(other Verdict) Verdict {
	if v == "" || v == Passed && other != "" || other == Failed {
		return other
	}
	return v
}

// ExitCode returns 1 for Failed, 2 for Inconclusive, and otherwise 0.
func (v Verdict) ExitCode() int {
	switch v {
	case Failed:
		return 1
	case Inconclusive:
		return 2
	}
	return 0
}

// OfExitCode returns the verdict of a command that has ended. One that could not do its work is inconclusive.
func OfExitCode(code int) Verdict {
	switch code {
	case 0:
		return Passed
	case 1:
		return Failed
	}
	return Inconclusive
}
