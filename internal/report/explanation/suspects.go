package explanation

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/failure/experiment"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/internal/report/doc"
)

// suspects lists a few things that only failing runs do.
func (r sections) suspects(d *doc.Document) {
	most := 1 + d.Detail
	if len(r.Diagnosis.Confirmed()) > 0 {
		most = min(most, 3)
	}
	for i, s := range mainSuspects(slices.DeleteFunc(slices.Clone(r.Suspects()), r.isInCause), most) {
		if i == 0 {
			d.Line("Suspects, which the failing runs have and the nearest passing ones lack:")
		}
		if s.Text == trait.Entered { // the function is on the next line
			s.Text = "enters the function"
		}
		d.Code(doc.F("%.6f %s| %s", s.At.Seconds(), s.Machine, sighted(s.Sighting, s.Phase == trait.AfterRestart)))
		if s.Func != "" {
			d.Code(doc.F("  in %s  %s%s", s.Func, s.Pos, callerNames(s.Callers, 3)))
		}
	}
}

// sighted says what has happened.
func sighted(s trait.Sighting, withPhase bool) doc.Phrase {
	return doc.If(withPhase, "%s, ", s.Phase).Plus("%.160s", s.Text)
}

// isInCause reports whether a suspect only repeats a confirmed cause, or a machine's last words.
func (r sections) isInCause(s trait.Shared) bool {
	isAt := func(p experiment.Place) bool { return len(p.Stack) > 0 && p.Stack[0].Pos == s.Pos }
	if d := r.Diagnosis; d != nil && d.LastWords != nil && isAt(*d.LastWords) {
		return true
	}
	return slices.ContainsFunc(r.Diagnosis.Confirmed(), func(c experiment.Cause) bool {
		return c.Kind == experiment.Crash && s.Kind == trait.Stack || slices.ContainsFunc(c.Places, isAt)
	})
}

// mainSuspects returns the likeliest suspect, and then those that are places in the code, in order of time.
// It overwrites all.
func mainSuspects(all []trait.Shared, most int) []trait.Shared {
	chosen := map[trait.Trait]bool{}
	for _, fits := range []func(trait.Shared) bool{
		func(s trait.Shared) bool { return s.Likeliest },
		func(s trait.Shared) bool { return s.Kind == trait.Error && !s.Observed() },
		func(s trait.Shared) bool { return s.Func != "" && !s.Observed() },
	} {
		for _, s := range all {
			if len(chosen) < most && fits(s) {
				chosen[s.Trait] = true
			}
		}
	}
	return slices.DeleteFunc(all, func(s trait.Shared) bool { return !chosen[s.Trait] })
}

// shared lists the traits that failing runs share. If the main suspect is not a place in the code, it
// adds what the machines were doing when the needed faults came.
func (r sections) shared(d *doc.Document) {
	if len(r.Shared) > 0 {
		d.Section("Suspects: what %s of it share, and the nearest passing ones lack (> is the main one)", plural.Of(r.Failing, "failing run"))
		d.Draw("  failing passing")
	}
	for _, s := range r.Shared {
		mark, callers := " ", 0
		if s.Likeliest {
			mark = ">"
		}
		if s.Likeliest || s.Kind == trait.Stack {
			callers = max(mostCallers, s.Within+1)
		}
		sighting(d, fmt.Sprintf("%s %7s %7s", mark, fmt.Sprint(s.Failing, "/", s.OfFailing), fmt.Sprint(s.Passing, "/", s.OfPassing)), s.Sighting, callers)
	}
	if !slices.ContainsFunc(r.Shared, func(s trait.Shared) bool { return s.Likeliest && s.Func != "" }) {
		r.moments(d)
	}
	if r.OtherRun && len(r.Shared)+len(r.Moments) > 0 {
		d.Gap()
		d.Line("These times are of another failing run: recording its visits changes the one below.")
	}
}

func (r sections) moments(d *doc.Document) {
	for _, m := range r.Moments {
		when := "it ended"
		if m.Step >= 0 {
			when = r.Step(m.Step)
		}
		d.Section("The last that %s did before %s, at %.6f", m.Machine, when, m.At.Seconds())
		for _, s := range m.Last {
			sighting(d, " ", s, mostCallers)
		}
	}
}

// sighting adds a line with the margin and what has happened. Below it come the place in the code and
// at most the given number of callers.
func sighting(d *doc.Document, margin string, s trait.Sighting, callers int) {
	margin += fmt.Sprintf(" %10.6f %s| ", s.At.Seconds(), s.Machine)
	d.Draw("%s%s", margin, sighted(s, s.Phase != trait.Always))
	margin = strings.Repeat(" ", len(margin)+2)
	if s.Func != "" {
		d.Draw("%sin %s  %s", margin, s.Func, s.Pos)
	}
	for _, f := range s.Callers[:min(len(s.Callers), callers)] {
		d.Draw("%sfrom %s  %s", margin, f.Func, f.Pos)
	}
}
