//go:build go1.27

package probe

import "sync"

// A Violation is the value with which a failed [Always] panics.
type Violation struct {
	Oracle string // what was violated, such as "always r.Term >= 0"
	Pos    string // file:line:col of the annotation, if it has one
	Detail string // further information, or ""
}

func (v *Violation) Error() string {
	text := "ijon: violated: " + v.Oracle
	if v.Pos != "" {
		text += " (" + v.Pos + ")"
	}
	if v.Detail != "" {
		if v.Detail[0] != '\n' { // the first line is the key of the failure
			text += ": "
		}
		text += v.Detail
	}
	return text
}

// failure keeps the first oracle that the run violated, in case the program
// recovers from the panic.
var failure violated

type violated struct {
	sync.Mutex
	oracle, state string
	annotation    *Violation // nil if the oracle is the harness's
}

func (f *violated) clear() {
	f.Lock()
	f.oracle, f.state = "", ""
	f.annotation = nil
	f.Unlock()
}

// Violated names the oracle that the harness is about to fail, so that failures are
// grouped by what went wrong rather than where it was noticed. Call it before
// t.Fatalf. Only the first call in a run counts.
func Violated(oracle string) { ViolatedIn(oracle, "") }

// ViolatedIn is like [Violated], but also names the state of the system, which tells failures of one oracle apart.
func ViolatedIn(oracle, state string) { failure.note(oracle, state, nil) }

func (f *violated) note(oracle, state string, annotation *Violation) {
	f.Lock()
	defer f.Unlock()
	if f.oracle == "" && !unjudged {
		f.oracle = oracle
		f.state = state
		f.annotation = annotation
	}
}

// ViolationKey returns the key by which violations are grouped.
func ViolationKey(oracle, state string) string {
	if state == "" {
		return oracle
	}
	return oracle + ", " + state
}

// Oracle returns the oracle that the run violated, or "".
func (Run) Oracle() string {
	failure.Lock()
	defer failure.Unlock()
	return failure.oracle
}

// State returns the state in which the run violated its oracle, or "".
func (Run) State() string {
	failure.Lock()
	defer failure.Unlock()
	return failure.state
}

// Violation returns the violation of the run's oracle if that is an annotation, or nil.
func (Run) Violation() *Violation {
	failure.Lock()
	defer failure.Unlock()
	return failure.annotation
}

// fail panics, unless the worker knows of the violation.
func fail(v *Violation) {
	if suspension.active || unjudged {
		return
	}
	if isAccepted(v) {
		return
	}
	if f := wanted.fail; f != nil {
		f(v)
	}
	failure.note(v.Oracle, "", v)
	panic(v)
}

func isAccepted(v *Violation) bool { return wanted.isKnown != nil && wanted.isKnown(v) }
