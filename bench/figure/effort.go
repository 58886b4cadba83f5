package figure

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/internal/base/counts"
)

// effort has a server whose bugs need calls, and one whose bugs need faults. Its figure counts what does not
// depend on the luck of a find:
//
//   - the distinct changes of the sweep that were checked across a restart;
//   - the live faults in a CPU second;
//   - for each known bug, the runs that drew a change which it needs, kept it to the end, passed a check of it, and
//     had its failure. The last count goes by the message alone, so it includes other bugs with that message.
var effort = []runner.Subject{
	{Name: "nats-same", Set: Effort, Effort: true, Build: example("nats"), Test: "FuzzSame", Known: "last msgid mismatch", Bugs: []runner.Bug{
		{
			Name: "nats-refused-update", Change: `Update(Stream|KeyValue) cfg\.RePublish\.Source=\S+$`,
			Failure: "has no answer", Evidence: `Update\w+ on \w returns: .*republish from .* to '>'`,
		},
		{
			Name: "nats-scaled-up", Change: `^Update(Stream|KeyValue|ObjectStore) cfg\.Replicas=3`,
			Failure: `a restart changes .*has no answer`, Evidence: `stream remapping for '[^']*' from "S-R1[^"]*" to "S-R3(?s:.*)catchup aborted, no leader`,
		},
		{
			Name: "nats-replayed-max-age", Change: `UpdateStream without cfg\.MaxAge`,
			Failure: `a new leader changes .*Msgs`, Evidence: `do \w*UpdateStream .*MaxAge=`,
		},
	}},
	{Name: "raft-all", Set: Effort, Effort: true, Build: hashicorp, Test: "FuzzServers", Env: []string{"KV=wal,nosnapshots,operator"}, Bugs: append(operatorBugs, fullFile)},
}

func (r *report) effort() []*table {
	rates := r.byArm("What each campaign has tested.", "subject", "measure")
	attempts := r.byArm("The runs of all campaigns that drew a change which a bug needs, kept it, passed a check of it\n"+
		"across a restart, and had the bug's failure. A bug that needs no change has only the last count.", "bug")
	for _, s := range r.subjects {
		rates.row(r.cells(&s, eachEffort(func(r *runner.Record) float64 { return float64(r.Effort.Changes) }), s.Name, "distinct checked changes")...)
		rates.row(r.cells(&s, eachEffort(func(r *runner.Record) float64 { return float64(r.Effort.Live) / r.Charged }), "", "live faults per CPU s")...)
		for _, b := range s.Bugs {
			attempts.row(r.cells(&s, func(list runner.Records) string { return attemptsCell(list, &b) }, b.Name)...)
		}
	}
	return []*table{rates, attempts, r.firstFinds()}
}

// eachEffort returns a cell that has one figure of each campaign.
func eachEffort(figure func(*runner.Record) float64) func(runner.Records) string {
	return eachSeed(func(r *runner.Record) string { return strings.TrimSuffix(fmt.Sprintf("%.1f", figure(r)), ".0") })
}

func attemptsCell(list runner.Records, b *runner.Bug) string {
	var sum runner.Attempts
	for _, r := range list {
		counts.Add(&sum, new(r.Effort.Bugs[b.Name]))
	}
	if b.Change == "" {
		return fmt.Sprint(sum.Failed)
	}
	return fmt.Sprintf("%d, %d, %d, %d", sum.Drawn, sum.Kept, sum.Checked, sum.Failed)
}
