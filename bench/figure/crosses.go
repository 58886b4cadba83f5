package figure

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/ijongo/ijongo/bench/mutant"
	"github.com/ijongo/ijongo/bench/runner"
	"github.com/ijongo/ijongo/bench/stat"
)

// crossesFile gives the specialized simulator the covergroup of the example.
const crossesFile = "bench/figure/testdata/crosses.ijon"

var (
	crossOfExample = regexp.MustCompile(`: cross node\.`)
	rareInExample  = threshold{1, inCPU}
)

// crossSubjects returns the example of etcd/raft, with the simulator as its specialized subject.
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

// crosses compares each arm that has a goal with each arm that has none, by the rare bins of that goal.
// The base decides for all rows which bins are rare.
func (r *report) crosses() []*table {
	base := r.columns[0]
	title := fmt.Sprintf("Speedups of -goal in CPU time with 95%% intervals, on the rare bins that either arm hit. The restricted one counts\n"+
		"the limit as a hit. A bin is rare if the other half of the seeds of %s needs %v.", base.Name, rareInExample)
	t := newTable(title, "goal", "over", "rare bins", "speedup", "restricted", "bins of -goal alone", "of the other alone")
	for _, c := range r.columns {
		for _, rival := range r.columns {
			if c.Goal == "" || rival.Goal != "" {
				continue
			}
			either := binsOf(slices.Concat(c.Records, rival.Records), crossOfExample, c.Goal)
			missedBy := func(arm Column) int { return len(either) - len(binsOf(arm.Records, crossOfExample, c.Goal)) }
			contests := judgedContests(base.Records, rival.Records, c.Records, (*runner.Record).UntilBin, either, rareInExample.exceeded)
			speedups := [2]any{"-", "-"}
			if cpu := inUnit(contests, inCPU); len(cpu) > 0 {
				speedups = [2]any{stat.SpeedupOf(cpu, stat.PerFind), stat.SpeedupOf(cpu, restricted)}
			}
			t.row(c.Goal, rival.Name, compared(contests), speedups[0], speedups[1], missedBy(rival), missedBy(c))
		}
	}
	return []*table{t}
}
