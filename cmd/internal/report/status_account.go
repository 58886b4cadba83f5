package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/cmd/internal/report/summary"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Without -account, status shows so many entries of each list.
const (
	shownRuns    = 2
	shownMethods = 3
	shownFaults  = 4
)

// accountRows adds the short form of an account to a status. a is nil if the search has kept none, as afl-fuzz does.
func accountRows(d *doc.Document, a *wire.Account) {
	if a == nil {
		return
	}
	d.Row("  cpu\t%v: %s", roughly(a.CPU), partShares(a.Tasks))
	if len(a.Phases) > 0 {
		d.Row("  by phase\t%s", partShares(a.Phases))
	}
	if len(a.Kinds) > 0 {
		d.WrappedRow("by kind", partShares(a.Kinds))
	}
	label := "dearest runs"
	for _, run := range ordered.Head(a.Dearest, shownRuns) {
		d.Row("  %s\t%s of all, %v (%s): %s", label, percentOf(run.Total(), a.CPU), roughly(run.Total()), kindOf(run), run.Ended)
		label = ""
	}
	if calls, succeeded := wire.CountCalls(a.Calls); calls > 0 {
		d.Row("  calls\t%d, of which %s succeeded; %s", calls, percentOf(succeeded, calls), methodShares(a.Calls, calls))
	}
	if faults := lasting(a.Faults); len(faults) > 0 {
		d.WrappedRow("quiet faults", quietFaults(faults))
		d.WrappedRow("live faults", liveFaults(a))
	}
}

// roughly rounds a time to about three digits.
func roughly(d time.Duration) time.Duration {
	switch {
	case d >= 100*time.Second:
		return d.Round(time.Second)
	case d >= time.Second:
		return d.Round(100 * time.Millisecond)
	}
	return d.Round(time.Millisecond)
}

// percentOf returns a share in percent, with one decimal if it is below ten.
func percentOf[T time.Duration | uint64](part, whole T) string {
	share := 100 * float64(part) / float64(max(whole, 1))
	if 0 < share && share < 9.95 {
		return fmt.Sprintf("%.1f %%", share)
	}
	return fmt.Sprintf("%.0f %%", share)
}

func totalOf(parts []wire.Part) (sum time.Duration) {
	for _, p := range parts {
		sum += p.CPU
	}
	return sum
}

// partShares lists the parts that have had any time.
func partShares(parts []wire.Part) string {
	var list []string
	for _, p := range parts {
		if p.CPU > 0 {
			list = append(list, p.Name+" "+percentOf(p.CPU, totalOf(parts)))
		}
	}
	return strings.Join(list, ", ")
}

// kindOf returns the kind of a run, and what its confirmation has cost.
func kindOf(run wire.DearRun) doc.Phrase {
	return doc.F("%s", cmp.Or(run.Kind, "kind unknown")).If(run.Confirming > 0, ", %v of it confirming", roughly(run.Confirming))
}

// methodShares names the methods with most of all calls, and counts those without a success.
func methodShares(methods []wire.Operation, calls uint64) string {
	var most []string
	vain := 0
	for i, o := range methods {
		if i < shownMethods && o.Calls > 0 {
			most = append(most, o.Name+" "+percentOf(o.Calls, calls))
		}
		if o.Succeeded == 0 {
			vain++
		}
	}
	return fmt.Sprintf("most are %s; no success in %d of %s", strings.Join(most, ", "), vain, plural.Of(len(methods), "method"))
}

// lasting returns the kinds of fault of which some have lasted while operations could succeed.
func lasting(faults []wire.FaultCount) []wire.FaultCount {
	return ordered.Filter(faults, func(f wire.FaultCount) bool { return f.Count != 0 })
}

// quietFaults says during how many faults nothing has succeeded, in all and for the most frequent kinds.
func quietFaults(faults []wire.FaultCount) string {
	var count, quiet uint64
	var kinds []string
	for i, f := range faults {
		count, quiet = count+f.Count, quiet+f.Quiet
		if i < shownFaults {
			kinds = append(kinds, f.Name+" "+percentOf(f.Quiet, f.Count))
		}
	}
	return fmt.Sprintf("nothing succeeded during %s of %d: %s", percentOf(quiet, count), count, strings.Join(kinds, ", "))
}

// liveFaults says how many faults have met a cluster that had served a request since the previous fault.
func liveFaults(a *wire.Account) string {
	var live, all uint64
	for _, f := range a.Faults {
		live, all = live+f.Live, all+f.Injected
	}
	return fmt.Sprintf("%d of %d came after a successful request, %.1f in a CPU second", live, all, float64(live)/max(a.CPU, time.Millisecond).Seconds())
}

// Account returns the whole account of a campaign that has one: what it has tested, and tables of its cost.
func Account(s *folder.Status) string {
	a := s.Progress.Account
	return doc.Text(func(d *doc.Document) {
		d.Line("%s: %v of CPU time", campaignName(s), roughly(a.CPU))
		d.Draw("%s", doc.Verbatim(summary.Of(s.Progress).Long()))
		partTable(d, "TASK\tCPU\tSHARE", a.Tasks, nil)
		partTable(d, "PHASE\tCPU\tSHARE", a.Phases, nil)
		partTable(d, "KIND OF RUN\tCPU\tSHARE\tRUNS\tEACH\tFINDS", a.Kinds, s.Progress.Arms)
		d.Table("CPU OF RUN\tSHARE\tKIND\tEND\tSCENARIO")
		for _, run := range a.Dearest {
			d.Row("%v\t%s\t%s\t%s%s", roughly(run.Total()), percentOf(run.Total(), a.CPU), kindOf(run), run.Ended,
				doc.If(run.File != "", "\t%s", near(s.Dir, run.File)))
		}
		d.Table("FAULT\tCOUNT\tNOTHING SUCCEEDED\tSHARE")
		for _, f := range lasting(a.Faults) {
			d.Row("%s\t%d\t%d\t%s", f.Name, f.Count, f.Quiet, percentOf(f.Quiet, f.Count))
		}
		d.Table("METHOD\tCALLS BY STEPS\tSHARE\tSUCCEEDED")
		calls, _ := wire.CountCalls(a.Calls)
		for _, o := range a.Calls {
			d.Row("%s\t%d\t%s\t%d", o.Name, o.Calls, percentOf(o.Calls, calls), o.Succeeded)
		}
	})
}

// partTable has a row for each part of some time. A part that is an arm or a mutator also has its finds.
func partTable(d *doc.Document, head string, parts []wire.Part, arms []wire.Arm) {
	d.Table(head)
	for _, p := range parts {
		var runs doc.Phrase
		if p.Runs > 0 {
			each := p.CPU / time.Duration(p.Runs)
			runs = doc.F("\t%d\t%v", p.Runs, cmp.Or(roughly(each), each.Round(100*time.Nanosecond)))
			if i := slices.IndexFunc(arms, func(a wire.Arm) bool { return a.Name == p.Name }); i >= 0 {
				runs = runs.Plus("\t%d", arms[i].Finds)
			}
		}
		d.Row("%s\t%v\t%s%s", p.Name, roughly(p.CPU), percentOf(p.CPU, totalOf(parts)), runs)
	}
}
