package figure

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/mutant"
	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/bench/stat"
)

// crossesFile gives the specialized simulator the covergroup of the example.
const crossesFile = "bench/figure/testdata/crosses.ijon"

// isRare reports whether a bin takes more than a CPU second in the median, or most campaigns miss it.
func isRare(costs []runner.Until) bool {
	median := stat.Median(inCPU.of(costs))
	return median.Censored || median.Value > 1
}

// crossSubjects returns one subject, the example of etcd/raft. Its Specialized field has the simulator that was
// written for Raft alone, with the same covergroup.
func crossSubjects() ([]runner.Subject, error) {
	example := runner.Subject{Name: "etcd/raft, crosses", Set: Unmodified, Test: "FuzzRaft", Others: true, Bins: true}

	simulator := example
	sidecars := []string{filepath.Join(mutant.Simulator, "raft.ijon"), crossesFile}
	simulator.Build = runner.Build{Name: "crosses-simulator", Dir: mutant.Simulator, Sidecars: sidecars}
	simulator.Env = []string{quiet, "RAFT_STEPDOWN=always", "RAFT_FEEDBACK=off"}

	example.Build = runner.Build{Name: "crosses-example", Dir: mutant.Example}
	example.Settings = []string{"stepdown=on"}
	example.Specialized = &simulator
	return []runner.Subject{example}, nil
}

// crosses compares the arms, which are the configurations of the search. Each row shows how much sooner an arm with
// a goal hits the rare bins of that goal than an arm without a goal. The first arm, the base, decides which bins
// are rare.
func (r *report) crosses() []*table {
	base := r.columns[0]
	title := fmt.Sprintf("Speedups of -goal in CPU time with 95%% intervals, on the rare bins that either arm hit. The restricted one counts\n"+
		"the limit as a hit. A bin is rare if the other half of the seeds of %s needs over a CPU second in the median.", base.Name)
	t := newTable(title, "goal", "over", "rare bins", "speedup", "restricted", "bins of -goal alone", "of the other alone")
	for _, aimed := range r.columns {
		for _, rival := range r.columns {
			if aimed.Goal != "" && rival.Goal == "" {
				t.row(goalRow(base, aimed, rival)...)
			}
		}
	}
	return []*table{t}
}

// goalRow returns the cells that compare an arm with a goal and a rival without a goal.
func goalRow(base, aimed, rival Column) []any {
	binsHit := func(records runner.Records) []string { return binsOf(records, aimed.Goal) }
	hitByEither := binsHit(slices.Concat(aimed.Records, rival.Records))
	onlyAimed := len(hitByEither) - len(binsHit(rival.Records))
	onlyRival := len(hitByEither) - len(binsHit(aimed.Records))

	// The contests hold what each rare bin has cost the two arms.
	contests := judgedContests(base.Records, rival.Records, aimed.Records, (*runner.Record).UntilBin, hitByEither, isRare)
	cpu := inUnit(contests, inCPU) // without any, a speedup is printed as a dash
	speedup := stat.SpeedupOf(cpu, stat.PerFind)
	restrictedSpeedup := stat.SpeedupOf(cpu, restricted) // counts a search that misses a bin as if it had hit it at the limit
	return []any{aimed.Goal, rival.Name, compared(contests), speedup, restrictedSpeedup, onlyAimed, onlyRival}
}

// binsOf returns the bins of a goal that some campaigns have hit, in the crosses of the example.
func binsOf(list runner.Records, goal string) []string {
	hit := map[string]runner.Cost{}
	for _, r := range list {
		maps.Copy(hit, r.Bins)
	}
	isOther := func(bin string) bool { return !strings.HasPrefix(bin, goal+": cross node.") }
	return slices.DeleteFunc(slices.Sorted(maps.Keys(hit)), isOther)
}
