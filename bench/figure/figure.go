package figure

import (
	"slices"

	"github.com/ijongo/ijongo/bench/runner"
)

// A Figure is one measurement, with its defaults.
type Figure struct {
	Name     string
	About    string
	Sets     []string // of its subjects
	Optional []string // further sets
	Arms     []string // the first is the base
	CPU      float64  // seconds of a campaign

	small  bool // its subjects are the small servers
	tables func(*report) []*table
}

var againstRandom = []string{runner.Random, runner.Default}

// Figures are the measurements.
var Figures = []Figure{
	{
		Name: "small", About: "the bugs of the small servers, and their stages",
		Sets: []string{Tuning, Apart}, Optional: []string{Fixed}, Arms: []string{runner.Default}, CPU: 20, small: true, tables: (*report).bugs,
	},
	{
		Name: "bugs", About: "eight hard and four shallow bugs of real servers",
		Sets: []string{Tuning, HeldOut, Shallow}, Optional: []string{Further, Fixed}, Arms: againstRandom, CPU: 300, tables: (*report).bugs,
	},
	{
		Name: "recent", About: "11 recent bugs of nats-server and etcd, and their stages",
		Sets: []string{Recent}, Arms: []string{runner.Default}, CPU: 900, tables: (*report).bugs,
	},
	{Name: "field", About: "the bugs of the field trial", Sets: []string{Field}, Arms: againstRandom, CPU: 120, tables: (*report).bugs},
	{Name: "api", About: "two failures of nats-server, by calls of its whole client API", Sets: []string{API}, Arms: againstRandom, CPU: 300, tables: (*report).bugs},
	{Name: "toy", About: "the 12 steps of a combination lock", Sets: []string{Toy}, Arms: againstRandom, CPU: 180, tables: (*report).toy},
	{Name: "bins", About: "rare bins of etcd", Sets: []string{Goals}, Arms: againstRandom, CPU: 300, tables: (*report).bins},
	{
		Name: "goals", About: "the rare bins of three goals on etcd",
		Sets: []string{Goals}, Arms: []string{runner.Default, "goal-election", "goal-recovery", "goal-membership"}, CPU: 300, tables: (*report).bins,
	},
	{Name: "depth", About: "the highest term on etcd", Sets: []string{Depth}, Arms: againstRandom, CPU: 300, tables: (*report).depth},
	{Name: "edges", About: "the edges of etcd over time", Sets: []string{Edges}, Arms: againstRandom, CPU: 100, tables: (*report).edges},
	{
		Name: "unknown", About: "further failures of the systems of the field trial",
		Sets: []string{Unknown}, Arms: []string{runner.Default}, CPU: 900, tables: (*report).bugs,
	},
}

// Subjects returns those of some sets.
func (f *Figure) Subjects(sets []string) (list []runner.Subject, err error) {
	list = slices.Clone(Subjects)
	if f.small {
		list, err = Small(SmallDir)
	}
	return slices.DeleteFunc(list, func(s runner.Subject) bool { return !slices.Contains(sets, s.Set) }), err
}
