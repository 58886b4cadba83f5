package explanation

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// suspects lists a few things that only failing runs do.
func (r sections) suspects(d *doc.Document) {
	all, most := r.MainSuspects(), min(2+d.Detail, 6)
	if c := r.Diagnosis.Confirmed(); len(c) > 0 && c[0].Kind != experiment.Argument { // whose code the suspects are
		most = min(most, 3)
	}
	for i, s := range ordered.Head(all, most) {
		if i == 0 {
			d.Line("Suspects, which the failing runs have and the nearest passing ones lack:")
		}
		deed := doc.If(s.Phase == trait.AfterRestart, "%s, ", s.Phase).Plus("%.90s", s.Deed())
		hasExceptions := s.Failing < s.OfFailing || s.Passing > 0
		counts := doc.If(hasExceptions, " (in %d of %d failing and %d of %d passing runs)", s.Failing, s.OfFailing, s.Passing, s.OfPassing)
		d.Code(doc.F("%.6f %s| %s%s", s.At.Seconds(), s.Machine, deed, counts))
		switch {
		case len(s.Onward) > 0:
			d.Code(doc.F("  in %s  %s", s.Func, s.Pos), doc.F("  %s", onward(s)))
		case s.Func != "":
			d.Code(doc.F("  in %s", withCallers(s.Frames())))
		}
	}
	if len(all) > 0 && r.OtherRun && !r.NearRun {
		d.Code(doc.F("(these times and machines are of another failing run)"))
	}
}

// onward names the functions that handle an error after the first, with the position of the last one.
func onward(s trait.Shared) string {
	var names []string
	for _, o := range s.Onward {
		names = append(names, o.Func)
	}
	if len(names) > 6 {
		names = slices.Replace(names, 4, len(names)-2, "…")
	}
	return "then the error path of " + strings.Join(names, ", ") + "  " + s.Onward[len(s.Onward)-1].Pos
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
		if s.Likeliest || s.Kind == trait.Stack || s.Kind == trait.Error {
			callers = max(mostCallers, s.Within+1)
		}
		sighting(d, fmt.Sprintf("%s %7s %7s", mark, fmt.Sprint(s.Failing, "/", s.OfFailing), fmt.Sprint(s.Passing, "/", s.OfPassing)), s.Sighting, callers)
	}
	if !slices.ContainsFunc(r.Shared, func(s trait.Shared) bool { return s.Likeliest && s.Func != "" }) {
		r.moments(d)
	}
	if r.OtherRun && len(r.Shared)+len(r.Moments) > 0 {
		d.Gap()
		d.Line("These times are of another failing run: an experiment changes the one below.")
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
	d.Draw("%s%s", margin, doc.If(s.Phase != trait.Always, "%s, ", s.Phase).Plus("%.160s", s.Text))
	margin = strings.Repeat(" ", len(margin)+2)
	if s.Func != "" {
		d.Draw("%sin %s  %s", margin, s.Func, s.Pos)
	}
	for _, f := range ordered.Head(s.Callers, callers) {
		d.Draw("%sfrom %s  %s", margin, f.Func, f.Pos)
	}
}
