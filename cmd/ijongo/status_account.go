package main

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/command/account"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Without -account, status shows so many entries of each list.
const (
	shownRuns    = 2
	shownMethods = 3
	shownFaults  = 4
)

// accountRows adds the short form of an account to a status. a is nil for afl-fuzz and for earlier releases.
func accountRows(row func(name, format string, args ...any), a *wire.Account) {
	if a == nil {
		return
	}
	row("cpu", "%v: %s", roughly(a.CPU), partShares(a.Tasks))
	if len(a.Phases) > 0 {
		row("by phase", "%s", partShares(a.Phases))
	}
	if len(a.Kinds) > 0 {
		row("by kind", "%s", partShares(a.Kinds))
	}
	label := "dearest runs"
	for _, run := range a.Dearest[:min(shownRuns, len(a.Dearest))] {
		row(label, "%s of all, %v (%s): %s", percentOf(run.Total(), a.CPU), roughly(run.Total()), kindOf(run), quote.Line(run.Ended))
		label = ""
	}
	if calls, succeeded := wire.CountCalls(a.Calls); calls > 0 {
		row("calls", "%d, of which %s succeeded; %s", calls, percentOf(succeeded, calls), methodShares(a.Calls, calls))
	}
	if faults := lasting(a.Faults); len(faults) > 0 {
		row("quiet faults", "%s", quietFaults(faults))
		row("live faults", "%s", liveFaults(a))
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
			list = append(list, quote.Line(p.Name)+" "+percentOf(p.CPU, totalOf(parts)))
		}
	}
	return strings.Join(list, ", ")
}

// kindOf returns the kind of a run, and what its confirmation has cost.
func kindOf(run wire.DearRun) string {
	kind := quote.Line(cmp.Or(run.Kind, "kind unknown"))
	if run.Confirming > 0 {
		return fmt.Sprintf("%s, %v of it confirming", kind, roughly(run.Confirming))
	}
	return kind
}

// methodShares names the methods with most of all calls, and counts those without a success.
func methodShares(methods []wire.Operation, calls uint64) string {
	var most []string
	vain := 0
	for i, o := range methods {
		if i < shownMethods && o.Calls > 0 {
			most = append(most, quote.Line(o.Name)+" "+percentOf(o.Calls, calls))
		}
		if o.Succeeded == 0 {
			vain++
		}
	}
	return fmt.Sprintf("most are %s; no success in %d of %s", strings.Join(most, ", "), vain, plural.Of(len(methods), "method"))
}

// lasting returns the kinds of fault of which some have lasted while operations could succeed.
func lasting(faults []wire.FaultCount) []wire.FaultCount {
	return slices.DeleteFunc(slices.Clone(faults), func(f wire.FaultCount) bool { return f.Count == 0 })
}

// quietFaults says during how many faults nothing has succeeded, in all and for the most frequent kinds.
func quietFaults(faults []wire.FaultCount) string {
	var count, quiet uint64
	var kinds []string
	for i, f := range faults {
		if count, quiet = count+f.Count, quiet+f.Quiet; i < shownFaults {
			kinds = append(kinds, quote.Line(f.Name)+" "+percentOf(f.Quiet, f.Count))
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

// printAccount prints the whole account of a campaign: what it has tested, and tables of its cost.
func printAccount(w io.Writer, s *campaign.Status) error {
	if s.Progress == nil || s.Progress.Account == nil {
		return fmt.Errorf("ijongo status: %s has no account: its search has not reported yet, or was made by afl-fuzz or an earlier ijongo", filepath.Join(s.Dir, s.Name))
	}
	a := s.Progress.Account
	var b strings.Builder
	fmt.Fprintf(&b, "%s of %s in %s: %v of CPU time\n", s.Target, s.Package, filepath.Join(s.Dir, s.Name), roughly(a.CPU))
	b.WriteString(account.Of(s.Progress).Long())
	for _, table := range []struct {
		head []string
		rows [][]string
	}{
		{[]string{"TASK", "CPU", "SHARE"}, partRows(a.Tasks)},
		{[]string{"PHASE", "CPU", "SHARE"}, partRows(a.Phases)},
		{[]string{"KIND OF RUN", "CPU", "SHARE", "RUNS", "EACH", "FINDS"}, kindRows(a.Kinds, s.Progress.Arms)},
		{[]string{"CPU OF RUN", "SHARE", "KIND", "END", "SCENARIO"}, dearRows(a, s.Dir)},
		{[]string{"FAULT", "COUNT", "NOTHING SUCCEEDED", "SHARE"}, faultRows(lasting(a.Faults))},
		{[]string{"METHOD", "CALLS BY STEPS", "SHARE", "SUCCEEDED"}, methodRows(a.Calls)},
	} {
		columns(&b, table.head, table.rows)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func partRows(parts []wire.Part) (rows [][]string) {
	for _, p := range parts {
		row := []string{quote.Line(p.Name), roughly(p.CPU).String(), percentOf(p.CPU, totalOf(parts))}
		if p.Runs > 0 {
			each := p.CPU / time.Duration(p.Runs)
			row = append(row, fmt.Sprint(p.Runs), cmp.Or(roughly(each), each.Round(100*time.Nanosecond)).String())
		}
		rows = append(rows, row)
	}
	return rows
}

// kindRows returns the rows of the kinds of runs. A kind that is an arm or a mutator also has its finds.
func kindRows(kinds []wire.Part, arms []wire.Arm) [][]string {
	rows := partRows(kinds)
	for i, kind := range kinds {
		k := slices.IndexFunc(arms, func(a wire.Arm) bool { return a.Name == kind.Name })
		if k >= 0 && kind.Runs > 0 {
			rows[i] = append(rows[i], fmt.Sprint(arms[k].Finds))
		}
	}
	return rows
}

func dearRows(a *wire.Account, dir string) (rows [][]string) {
	for _, run := range a.Dearest {
		row := []string{roughly(run.Total()).String(), percentOf(run.Total(), a.CPU), kindOf(run), quote.Line(run.Ended)}
		if run.File != "" {
			row = append(row, quote.Line(near(filepath.Join(dir, filepath.FromSlash(run.File)))))
		}
		rows = append(rows, row)
	}
	return rows
}

func faultRows(faults []wire.FaultCount) (rows [][]string) {
	for _, f := range faults {
		rows = append(rows, []string{quote.Line(f.Name), fmt.Sprint(f.Count), fmt.Sprint(f.Quiet), percentOf(f.Quiet, f.Count)})
	}
	return rows
}

func methodRows(methods []wire.Operation) (rows [][]string) {
	calls, _ := wire.CountCalls(methods)
	for _, o := range methods {
		rows = append(rows, []string{quote.Line(o.Name), fmt.Sprint(o.Calls), percentOf(o.Calls, calls), fmt.Sprint(o.Succeeded)})
	}
	return rows
}
