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
	otherFuzzers  = []string{"edges", "simulator", "gofuzz", "afl"}
)

func seconds(n float64) runner.Cost { return runner.Cost{CPU: n} }

// Figures are the measurements.
var Figures = []Figure{
	{
		Name: "recent", About: "11 recent bugs of nats-server and etcd, and their stages",
		Sets: []string{Recent}, Arms: []string{runner.Default, "suspicion"}, Limit: seconds(300), Seeds: 3,
		list: recentSubjects, tables: (*report).bugs,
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
		Name: "closure", About: "the bins of two goals on hashicorp/raft",
		Sets: []string{Closure}, Optional: []string{Untuned}, Arms: []string{runner.Random, runner.Default, "goal-election", "goal-recovery"},
		Limit: seconds(600), tables: (*report).goals,
	},
	{
		Name: "real", About: "real bugs of libraries, with annotations and with both random searches",
		Sets: []string{Reported}, Optional: []string{Tuning, Spare}, Limit: seconds(5), Seeds: 10,
		Arms: []string{runner.Random, runner.Swarm, runner.Default}, list: deepSubjects("real"), tables: (*report).deep,
	},
	{
		Name: "deep", About: "deep bugs of three libraries, with annotations and in five other ways",
		Sets: []string{Figure8, Reported}, Optional: []string{Tuning, Shallow, Spare}, Limit: seconds(3), Seeds: 10,
		Arms: append([]string{runner.Random, runner.Default}, otherFuzzers...), Brief: otherFuzzers,
		list: deepSubjects("deep"), tables: (*report).deep,
	},
	{
		Name: "suspicions", About: "deep, real bugs of libraries, with general annotations and with a suspicion as the goal",
		Sets: []string{Reported}, Optional: []string{Tuning, Spare}, Limit: seconds(30), Seeds: 10,
		Arms: []string{runner.Random, runner.Default, "suspicion"}, list: suspectedSubjects, tables: (*report).deep,
	},
	{
		Name: "liars", About: "bugs of HotStuff and dBFT that need a faulty node",
		Sets: []string{Released, Injected}, Optional: []string{Twins}, Arms: defaultAlone, Limit: seconds(60), Seeds: 10,
		list: liarSubjects, tables: (*report).bugs,
	},
	{
		Name: "liars-cost", About: "the cost of a run of HotStuff and dBFT, with and without a faulty node",
		Sets: []string{Fixed}, Arms: defaultAlone, Limit: seconds(5), Seeds: 3, list: deepSubjects("liars-cost"), tables: (*report).costOfRuns,
	},
	{
		Name: "sessions", About: "bugs of smux and yamux that show during a fault, or after a close",
		Sets: []string{Injected}, Arms: defaultAlone, Limit: seconds(60), list: deepSubjects("sessions"), tables: (*report).bugs,
	},
	{
		Name: "raft-crosses", About: "the rare bins of the five goals of the example of etcd/raft, beside the specialized simulator",
		Sets: []string{Unmodified}, Limit: seconds(3), Seeds: 10, list: crossSubjects, tables: (*report).crosses,
		Arms: []string{runner.Random, runner.Swarm, "simulator-swarm", "goal-election", "goal-membership", "goal-replication", "goal-reads", "goal-recovery"},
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
