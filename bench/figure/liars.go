package figure

import (
	"fmt"

	"github.com/ijongo/ijongo/cmd/bench/runner"
)

// Twins is the set of the figure "liars" whose bug needs no other lie.
const Twins = "twins"

func (r *report) costOfRuns() []*table {
	t := r.byArm("CPU milliseconds for a run, with each seed.", "subject")
	cost := eachSeed(func(r *runner.Record) string { return fmt.Sprintf("%.2f", 1000*r.Spent.CPU/float64(r.Spent.Runs)) })
	for _, s := range r.subjects {
		t.row(r.cells(&s, cost, s.Name)...)
	}
	return []*table{t}
}

// liarSubjects returns the release of relab/hotstuff, and a subject for each planted bug.
func liarSubjects() ([]runner.Subject, error) {
	build := runner.Build{Name: "hotstuff", Dir: "examples/hotstuff"}
	list := []runner.Subject{
		{
			Name: "hotstuff", Set: Released, Build: build, Test: "FuzzHotStuff", Others: true,
			Bugs: []runner.Bug{
				{Name: "relabelled-certificate", Failure: "every member makes progress", Evidence: `(?m)node \w: view 0$`},
				{Name: "endless-prune", Failure: `does not leave a loop in .*PruneToHeight`},
				{Name: "vote-without-signature", Failure: `hotstuff\.NewPartialCert`},
				{Name: "new-view-without-certificate", Failure: `(?s)VerifyQuorumCert.*consensusBase\)\.Propose\(`},
			},
		},
		{
			Name: "hotstuff with twins", Set: Twins, Build: build, Test: "FuzzHotStuff", Settings: []string{"rules=chained", "lies=twins", "leader=a"},
			Bugs: []runner.Bug{{Name: "views-not-consecutive", Failure: "all nodes decide the same|committed blocks form a chain"}},
		},
	}
	planted, err := deepSubjects("liars")()
	return append(list, planted...), err
}
