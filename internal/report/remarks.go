package report

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// remark qualifies the report of a failure.
func remark(d *doc.Document, label, text string) { d.Field(label, "%s", doc.Name(text)) }

func flakiness(d *doc.Document, f *campaign.Failure) {
	if f.Flaky() {
		d.Field("flaky", "fails in %s runs", f.Rate())
	}
}

func remarks(d *doc.Document, f *campaign.Failure) {
	if f.Edit != "" {
		remark(d, "edit", f.Edit)
	}
	if f.Unconfirmed {
		remark(d, "note", "not confirmed: it failed once, and the search ended (the next search confirms it)")
	}
	if f.Unfinished {
		remark(d, "note", "shrinking has not finished; to go on: "+Command("minimize", PathArg(fileOf(f))))
	}
	if f.FirstMessage != "" {
		remark(d, "changed", "before shrinking, the message was: "+f.FirstMessage)
	}
	if i := slices.IndexFunc(f.Records, isKnown); i >= 0 {
		known, _, _ := strings.Cut(strings.TrimPrefix(f.Records[i].Text, "known: "), "\n")
		remark(d, "note", "it may follow from a known failure earlier in its run: "+known)
	}
	if kinds := optionalFaults(f); len(kinds) > 0 {
		remark(d, "note", fmt.Sprintf("the default faults include %s (if the system need not survive that, write c.Faults = cluster.DefaultFaults &^ cluster.%s)",
			strings.Join(kinds, " and "), strings.Join(kinds, " &^ cluster.")))
	}
}

// causeRemarks says what a failure needs, and names other failures that need the same.
func causeRemarks(d *doc.Document, f *campaign.Failure) {
	if f.Cause != nil {
		remark(d, "needs", f.Cause.Text)
	}
	for _, s := range f.Symptoms {
		remark(d, "also", fmt.Sprintf("%s (%s)", s.Key, near(filepath.Dir(f.Dir), s.Name)))
	}
	if f.LikeKnown != "" {
		remark(d, "note", fmt.Sprintf("it has the cause of the known %s, which violates another check (to ignore both, add %s)",
			f.LikeKnown, quote.Shell("-known", PathArg(f.ScenarioPath()))))
	}
	if f.Foreign != "" {
		remark(d, "note", fmt.Sprintf("it needs the faults of a known scenario, but the known scenario never does this: %s (if it is the same bug, add %s)",
			f.Foreign, quote.Shell("-known", PathArg(f.ScenarioPath()))))
	}
}

func (o *Search) scenarioRemarks(d *doc.Document, f *campaign.Failure, s *scenario.Scenario) {
	if o.Unpublished {
		remark(d, "note", "it is not written to testdata/scenarios, where -known would take it for a known bug; to accept it, copy it there")
	}
	if !f.Unfinished && f.Diagnosis != nil && len(f.Diagnosis.Needless) > 0 {
		remark(d, "note", "this run does not need every step; they make the failure likelier with other seeds")
	}
	if s.Seeds > 0 && s.Fails == 0 && f.Found > f.Size {
		remark(d, "note", "it rests on one seed; the input before shrinking may fail more reliably: "+near(f.Dir, "original"))
	}
}

// isKnown reports whether a record is a failure that its run has gone past.
func isKnown(r wire.Record) bool { return r.Kind == wire.Said && r.Name == "" }

// optionalFaults returns the kinds of fault in a failure's scenario that its harness has not
// named, and that a correct system may not be built for. One that is not shrunk has many that it does not need.
func optionalFaults(f *campaign.Failure) (kinds []string) {
	s := scenarioOf(f)
	if !f.DefaultFaults || f.Unfinished || s == nil {
		return nil
	}
	for _, k := range []struct {
		verb scenario.Verb
		name string
	}{{scenario.Stop, "Stop"}, {scenario.Join, "Join"}} {
		if slices.ContainsFunc(s.Steps, func(step scenario.Step) bool { return step.Verb == k.verb }) {
			kinds = append(kinds, k.name)
		}
	}
	return kinds
}
