package figure

import (
	"context"
	"slices"

	"github.com/ijongo/ijongo/cmd/bench/runner"
)

// A Figure is one measurement, with its defaults.
type Figure struct {
	Name     string
	About    string
	Sets     []string    // of its subjects
	Optional []string    // further sets
	Arms     []string    // the first is the base
	Limit    runner.Cost // of a campaign
	Brief    []string    // arms that get a third of its CPU time
	Seeds    int         // 0 is five

	list   func() ([]runner.Subject, error) // nil is Subjects
	tables func(*report) []*table
}

var (
	defaultAlone  = []string{runner.Default}
	againstRandom = []string{runner.Random, runner.Default}
	againstSwarm  = []string{runner.Swarm, runner.Default}
	otherFuzzers  = []string{"edges", "simulator", "gofuzz", "afl"}
	withGoals     = []string{runner.Default, "goal-election", "goal-recovery", "goal-membership"}

	binsOfEtcd = bins(`: cross `, threshold{15, inCPU})

	// The groups cluster and member were declared before any campaign was measured, and have not changed.
	binsOfRaft = bins(`: \w+ (cluster|member)\.`, rareOnRaft)
	rareOnRaft = threshold{2_000_000, inEvents}
)

func seconds(n float64) runner.Cost { return runner.Cost{CPU: n} }

// Figures are the measurements.
var Figures = []Figure{
	{
		Name: "small", About: "the bugs of the small servers, and their stages",
		Sets: []string{Tuning, Apart}, Optional: []string{Fixed}, Arms: defaultAlone, Limit: seconds(20),
		list: func() ([]runner.Subject, error) { return Small(SmallDir) }, tables: (*report).bugs,
	},
	{
		Name: "bugs", About: "eight hard and four shallow bugs of real servers",
		Sets: []string{Tuning, HeldOut, Shallow}, Optional: []string{Further, Fixed}, Arms: againstRandom, Limit: seconds(300), tables: (*report).bugs,
	},
	{
		Name: "recent", About: "11 recent bugs of nats-server and etcd, and their stages",
		Sets: []string{Recent}, Arms: defaultAlone, Limit: seconds(900), tables: (*report).bugs,
	},
	{
		Name: "field", About: "the bugs of the field trial",
		Sets: []string{Field}, Arms: againstRandom, Limit: seconds(120), tables: (*report).bugs,
	},
	{
		Name: "effort", About: "the checked changes and live faults of short searches of real servers",
		Sets: []string{Effort}, Arms: againstRandom, Limit: seconds(90), tables: (*report).effort,
	},
	{
		Name: "cost", About: "the runs and the checked cases of etcd in a CPU second",
		Sets: []string{Costly}, Arms: []string{"without-short", "default"}, Seeds: 3, Limit: seconds(40), tables: (*report).throughput,
	},
	{
		Name: "api", About: "two failures of nats-server, by calls of its whole client API",
		Sets: []string{API}, Arms: againstRandom, Limit: seconds(300), tables: (*report).bugs,
	},
	{
		Name: "toy", About: "the 12 steps of a combination lock",
		Sets: []string{Toy}, Arms: againstRandom, Limit: seconds(180), tables: (*report).toy,
	},
	{
		Name: "bins", About: "rare bins of etcd",
		Sets: []string{Goals}, Arms: againstRandom, Limit: seconds(300), tables: binsOfEtcd,
	},
	{
		Name: "goals", About: "the bins of three goals on etcd",
		Sets: []string{Goals}, Arms: append([]string{runner.Random}, withGoals...), Limit: seconds(300), tables: (*report).goals,
	},
	{
		Name: "closure", About: "the bins of two goals on hashicorp/raft",
		Sets: []string{Closure}, Arms: []string{runner.Random, runner.Default, "goal-election", "goal-recovery"}, Limit: seconds(600), tables: (*report).goals,
	},
	{
		Name: "chains", About: "eight bugs of clusters, with goals that describe only their protocols",
		Sets: []string{Chains}, Arms: []string{runner.Random, "goal-protocol"}, Limit: seconds(900), list: chainSubjects, tables: (*report).bugs,
	},
	{
		Name: "depth", About: "the highest term on etcd",
		Sets: []string{Depth}, Arms: againstRandom, Limit: seconds(300), tables: (*report).depth,
	},
	{
		Name: "edges", About: "the edges of etcd over time",
		Sets: []string{Edges}, Arms: againstRandom, Limit: seconds(100), tables: (*report).edges,
	},
	{
		Name: "known", About: "the bugs of released versions in systems.csv",
		Sets: []string{Released}, Optional: []string{Fixed}, Arms: []string{runner.Random, "aimed"}, Limit: runner.Cost{Runs: 100},
		list: func() ([]runner.Subject, error) { return readKnown(knownFile) }, tables: (*report).rates,
	},
	{
		Name: "mutants", About: "the mutants of hashicorp/raft that only faults show",
		Sets: []string{Mutants}, Arms: againstRandom, Limit: seconds(20), list: caughtSubjects, tables: (*report).bugs,
	},
	{
		Name: "real", About: "real bugs of libraries, with annotations and with both random searches",
		Sets: []string{Reported}, Optional: []string{Tuning, Spare}, Limit: seconds(5), Seeds: 10,
		Arms: []string{runner.Random, runner.Swarm, runner.Default}, list: deepSubjects("real"), tables: (*report).deep,
	},
	{
		Name: "deep", About: "deep bugs of three libraries, with annotations and in six other ways",
		Sets: []string{Figure8, Reported}, Optional: []string{Tuning, Shallow, Spare}, Limit: seconds(3), Seeds: 10,
		Arms: append([]string{runner.Random, runner.Default, "moments"}, otherFuzzers...), Brief: otherFuzzers,
		list: deepSubjects("deep"), tables: (*report).deep,
	},
	{
		Name: "liars", About: "bugs of HotStuff and dBFT that need a faulty node, with and without feedback on lies",
		Sets: []string{Released, Injected}, Optional: []string{Twins}, Arms: []string{"without-lies", runner.Default}, Limit: seconds(60), Seeds: 10,
		list: liarSubjects, tables: (*report).bugs,
	},
	{
		Name: "liars-cost", About: "the cost of a run of HotStuff and dBFT, with and without a faulty node",
		Sets: []string{Fixed}, Arms: defaultAlone, Limit: seconds(5), Seeds: 3, list: deepSubjects("liars-cost"), tables: (*report).costOfRuns,
	},
	{
		Name: "raft-bins", About: "rare bins of the library etcd/raft",
		Sets: []string{Unmodified}, Arms: againstSwarm, Limit: runner.Cost{Events: 12_000_000}, list: raftSubjects, tables: binsOfRaft,
	},
	{
		Name: "raft-goals", About: "the rare bins of three goals on etcd/raft",
		Sets: []string{Unmodified}, Arms: withGoals, Limit: runner.Cost{Events: 4_000_000}, list: raftSubjects, tables: binsOfRaft,
	},
	{
		Name: "raft-crosses", About: "the rare bins of the five goals of the example of etcd/raft, beside the specialized simulator",
		Sets: []string{Unmodified}, Limit: seconds(3), Seeds: 10, list: crossSubjects, tables: (*report).crosses,
		Arms: []string{runner.Random, runner.Swarm, "simulator-swarm", "goal-election", "goal-membership", "goal-replication", "goal-reads", "goal-recovery"},
	},
	{
		Name: "raft-depth", About: "the maxima of etcd/raft",
		Sets: []string{Unmodified}, Arms: againstSwarm, Limit: runner.Cost{Events: 6_000_000}, list: raftSubjects, tables: (*report).depth,
	},
	{
		Name: "raft-bugs", About: "bugs that are injected into etcd/raft",
		Sets: []string{Injected}, Arms: againstSwarm, Limit: runner.Cost{Events: 3_000_000}, list: raftSubjects, tables: (*report).bugs,
	},
	{
		Name: "raft-harnesses", About: "injected bugs that the example of etcd/raft finds, beside the specialized simulator",
		Sets: []string{Example, Simulator}, Arms: defaultAlone, Limit: seconds(10), list: harnessSubjects, tables: (*report).bugs,
	},
}

// LimitOf returns the limit of an arm's campaigns.
func (f *Figure) LimitOf(arm string) runner.Cost {
	limit := f.Limit
	if slices.Contains(f.Brief, arm) {
		limit.CPU /= 3
	}
	return limit
}

// Subjects returns those that keep accepts, ready to be built. What needs a copy gets it below dir.
func (f *Figure) Subjects(ctx context.Context, dir string, keep func(*runner.Subject) bool) (list []runner.Subject, err error) {
	list = slices.Clone(Subjects)
	if f.list != nil {
		if list, err = f.list(); err != nil {
			return nil, err
		}
	}
	list = slices.DeleteFunc(list, func(s runner.Subject) bool { return !keep(&s) })
	if err := plantDeep(ctx, dir, list); err != nil {
		return nil, err
	}
	return list, copyRaft(ctx, dir, list)
}
