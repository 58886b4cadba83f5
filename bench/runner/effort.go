package runner

import (
	"regexp"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Effort says what a campaign has tested. Its counts are in the tens or hundreds where a find is 0 or 1,
// so a few short campaigns tell two searches apart.
type Effort struct {
	Changes int    // distinct ones that were checked across a restart
	Live    uint64 // faults after a successful request
	Bugs    map[string]Attempts
}

// Attempts count the runs that have got some way towards a bug. A run that makes two of its changes counts twice.
type Attempts struct {
	Drawn   uint64 // it has made a change that the bug needs
	Kept    uint64 // no later call has erased that
	Checked uint64 // it has passed a check across a restart
	Failed  uint64 // it has had the bug's failure
}

// effortOf sums up a campaign, given its crosses, its account and the failing runs of each bug.
func effortOf(bugs []Bug, crosses []cover.Cross, account *wire.Account, failed map[string]uint64) *Effort {
	e := &Effort{Bugs: map[string]Attempts{}}
	for _, f := range account.Faults {
		e.Live += f.Live
	}
	var changes []wire.CrossRow
	for _, c := range crosses {
		if c.Name == "changes" {
			changes = c.Rows
		}
	}
	for _, row := range changes {
		e.Changes += int(min(binOf(row, "a restart").Hits, 1))
	}
	for _, b := range bugs {
		a, needs := Attempts{Failed: failed[b.Name]}, regexp.MustCompile(b.Change)
		for _, row := range changes {
			if b.Change != "" && needs.MatchString(row.Name) {
				a.Drawn += binOf(row, "no restart").Tries
				a.Kept += binOf(row, "a restart").Tries
				a.Checked += binOf(row, "a restart").Hits
			}
		}
		e.Bugs[b.Name] = a
	}
	return e
}

func binOf(row wire.CrossRow, column string) wire.CrossBin {
	return ordered.Find(row.Bins, func(b wire.CrossBin) bool { return b.Column == column })
}
