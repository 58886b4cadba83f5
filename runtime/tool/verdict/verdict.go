//go:build go1.27

package verdict

// A Verdict says what some runs have shown. Its values are stored, and printed as JSON.
type Verdict string

const (
	Passed       Verdict = "passed"
	Inconclusive Verdict = "inconclusive" // there is no failure to report, and yet it is no pass
	Failed       Verdict = "failed"
)

// A Class says how a run has ended. Each run has exactly one.
type Class uint8

const (
	Pass   Class = iota // it has got through its checks, perhaps past a known failure
	Fail                // it has a failure that no person has accepted
	Known               // it has ended at an accepted failure, so its remaining checks were not made
	Untold              // it was skipped, excused, explained by an outage or cut off, or its checks had nothing to judge
)

// Gaps counts the runs that have neither failed nor shown that the checks hold.
type Gaps struct {
	Silent     uint64 `json:",omitempty"` // runs that have not got through their checks
	Unfinished uint64 `json:",omitempty"` // those among them that had done some work
	Idle       uint64 `json:",omitempty"` // runs that have passed without any work, such as an operation
}

// Count adds a run. A failing run is left to [Account].Failures, because many runs may have one failure.
func (g *Gaps) Count(class Class, worked bool) {
	switch {
	case class == Known || class == Untold:
		g.Silent++
		if worked {
			g.Unfinished++
		}
	case class == Pass && !worked:
		g.Idle++
	}
}

// Plus returns the sum of two counts.
func (g Gaps) Plus(h Gaps) Gaps {
	return Gaps{g.Silent + h.Silent, g.Unfinished + h.Unfinished, g.Idle + h.Idle}
}

// An Account counts what decides a verdict.
type Account struct {
	Runs uint64
	Gaps

	Failures    int    // that are reported, and that no person has accepted
	Unaccounted uint64 // failing runs that are neither reported nor accepted
	Untested    int    // things that were to be tested and were not: a step, an operation, a shard

	Goals Goals // that were asked for
}

// Verdict applies the rule. A failure counts even if the rest is in doubt.
func (a Account) Verdict() Verdict {
	switch {
	case a.Failures > 0:
		return Failed
	case a.Unaccounted > 0, a.Untested > 0, a.ToldNothing(), a.MostlyUnfinished(), len(a.Goals.Open()) > 0:
		return Inconclusive
	}
	return Passed
}

// ToldNothing reports whether no run has got through its checks, as when there was none.
func (a Account) ToldNothing() bool { return a.Silent >= a.Runs }

// Worked returns the number of runs that have done some work.
func (a Account) Worked() uint64 { return a.Runs - (a.Silent - a.Unfinished) - a.Idle }

// MostlyUnfinished reports whether most of the runs that have done some work have not got through their checks. The
// runs that pass are then the short and easy ones, in which few bugs show.
func (a Account) MostlyUnfinished() bool { return 2*a.Unfinished > a.Worked() }

// And returns the verdict on two things together, such as two fuzz functions. The empty verdict
// is that on nothing. Any other text, such as that of a search which has not ended, hides no doubt.
func (v Verdict) And(other Verdict) Verdict {
	if v == "" || v == Passed && other != "" || v != Failed && other == Inconclusive || other == Failed {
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
