package figure

import (
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/bench/stat"
)

// firsts are CPU seconds, by name.
type firsts map[string]float64

func (f firsts) costs() map[string]runner.Cost {
	all := map[string]runner.Cost{}
	for name, cpu := range f {
		all[name] = runner.Cost{CPU: cpu}
	}
	return all
}

// campaigns are two seeds with the same finds, as bugs and as bins, and a limit of 100 s.
func campaigns(subject string, first firsts) runner.Records {
	r := runner.Record{Subject: subject, Spent: runner.Cost{CPU: 100, Runs: 1000}, Charged: 100, Bugs: first.costs(), Bins: first.costs()}
	other := r
	other.Seed++
	return runner.Records{r, other}
}

func TestSpeedup(t *testing.T) {
	base := campaigns("", firsts{"both": 40})
	arm := campaigns("", firsts{"both": 10, "mine": 25})
	c := []contest{newContest(base, arm, ofBugs.until, []string{"both", "mine", "neither"})}
	// Half a find in 200 s is one in 400 s; the restricted mean is the limit.
	if got := stat.SpeedupOf(inUnit(c, inCPU), stat.PerFind).Value; math.Abs(got-8) > 1e-9 {
		t.Errorf("speedup %v, want the geometric mean of 4 and 16", got)
	}
	if got := stat.SpeedupOf(inUnit(c, inCPU), restricted).Value; math.Abs(got-4) > 1e-9 {
		t.Errorf("restricted speedup %v, want 4", got)
	}
	if mine, theirs := only(c); mine != 1 || theirs != 0 || compared(c) != 2 {
		t.Errorf("%d and %d found by one arm, %d compared", mine, theirs, compared(c))
	}
}

func TestRareBinsAreChosenByOtherSeeds(t *testing.T) {
	base := campaigns("", firsts{"x: cross node.unlucky": 1, "x: cross node.rare": 80, "x: point node.rare": 80, "y: cross node.rare": 80})
	base[1].Bins = firsts{"x: cross node.unlucky": 90, "x: cross node.rare": 80}.costs()
	names := binsOf(base, "x")
	c := judgedContests(base, base, campaigns("", firsts{"x: cross node.unlucky": 1}), (*runner.Record).UntilBin, names, isRare)
	if !slices.Equal(c[0].names, []string{"x: cross node.rare", "x: cross node.unlucky"}) || !slices.Equal(c[1].names, []string{"x: cross node.rare"}) {
		t.Errorf("even seeds are compared by %q, odd ones by %q", c[0].names, c[1].names)
	}
}

// drawn returns ten campaigns of two CPU seconds that hit 300 bins at random, after 0.3 to 10
// seconds on average, divided by a speed.
func drawn(rng *rand.Rand, speed float64) (list runner.Records, names []string) {
	const limit = 2
	for i := range 300 {
		names = append(names, fmt.Sprint(i))
	}
	for seed := range uint64(10) {
		r := runner.Record{Seed: seed, Spent: runner.Cost{CPU: limit}, Bins: map[string]runner.Cost{}}
		for i, name := range names {
			if cpu := rng.ExpFloat64() * 0.3 * math.Pow(33, float64(i)/300) / speed; cpu < limit {
				r.Bins[name] = runner.Cost{CPU: cpu}
			}
		}
		list = append(list, r)
	}
	return list, names
}

// A bin may seem rare because one side had bad luck. The other side gets the credit for that if the
// same campaigns decide what is rare and are compared. A true lead has to show all the same.
func TestLuckIsNoLead(t *testing.T) {
	rng, until := rand.New(rand.NewPCG(7, 0)), (*runner.Record).UntilBin
	speedup := func(contests ...contest) float64 {
		return stat.Speedup(inUnit(contests, inCPU), stat.PerFind)(stat.All)
	}
	var apart, same, faster []float64
	for range 20 {
		base, names := drawn(rng, 1)
		twin, _ := drawn(rng, 1)
		better, _ := drawn(rng, 4)
		apart = append(apart, speedup(judgedContests(base, base, twin, until, names, isRare)...))
		faster = append(faster, speedup(judgedContests(base, base, better, until, names, isRare)...))
		rare := slices.DeleteFunc(names, func(name string) bool { return !isRare(costs(base, until, name)) })
		same = append(same, speedup(newContest(base, twin, until, rare)))
	}
	a, b, lead := stat.GeoMean(apart), stat.GeoMean(same), stat.GeoMean(faster)
	t.Logf("an arm against itself: %.2f, and with the same seeds for both steps %.2f; one that is 4 times as fast: %.2f", a, b, lead)
	if math.Abs(a-1) > 0.03 || b < 1.05 || lead < 2.5 || lead > 4.5 {
		t.Error("want 1, more than 1, and a little less than 4")
	}
}

// reportOf returns the tables of a figure, without the blanks that align them.
func reportOf(t *testing.T, name string, subjects []runner.Subject, columns ...Column) string {
	t.Helper()
	f := Figures[slices.IndexFunc(Figures, func(f Figure) bool { return f.Name == name })]
	text, err := f.Report(subjects, columns)
	if err != nil {
		t.Fatal(err)
	}
	return regexp.MustCompile(`  +`).ReplaceAllString(text, " ")
}

func TestReports(t *testing.T) {
	for _, c := range []struct {
		figure, subject string
		base, arm       runner.Records
		want            string
	}{
		{
			"field", "paho", campaigns("paho", firsts{"paho-queued-twice": 60}), campaigns("paho", firsts{"paho-queued-twice": 20}),
			`(?s)field \| bugs \| arm \| 1 of 2 \| 1 of 2 \| 2 of 4 .*field \| bugs \| arm \| 1 \| 3.00`,
		},
		{
			"closure", "hashicorp-goals", campaigns("hashicorp-goals", firsts{"election: cross a": 60}), campaigns("hashicorp-goals", firsts{"election: cross a": 12}),
			`election \| 1 \| 60, 60 \| 12, 12`,
		},
	} {
		got := reportOf(t, c.figure, []runner.Subject{subject(c.subject)}, Column{Name: "base", Records: c.base}, Column{Name: "arm", Goal: "election", Records: c.arm})
		if !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s lacks %s:\n%s", c.figure, c.want, got)
		}
	}
}

// ledger returns the server of the runner's tests with and without its bug, and two campaigns that have found the bug.
func ledger() ([]runner.Subject, runner.Records) {
	bugs := []runner.Bug{{Name: "ledger", Stages: "../runner/testdata/ledger/testdata/stages.ijon"}}
	subjects := []runner.Subject{{Name: "ledger", Set: Recent, Bugs: bugs}, {Name: "ledger, fixed", Set: Fixed, Bugs: bugs}}
	list := campaigns("ledger", firsts{"ledger": 8})
	list[0].Stages = map[string]runner.Visits{"fourthDeposit": {First: runner.Cost{CPU: 2, Runs: 30}, Runs: 50}}
	list[1].Others = []runner.Other{{Key: "a second | bug", First: runner.Cost{CPU: 3}, Runs: 2}}
	return subjects, list
}

func TestStagesAndOtherFailuresAreShown(t *testing.T) {
	subjects, list := ledger()
	stored := slices.Clone(list)
	stored[0].Commit = "earlier"
	got := reportOf(t, "recent", subjects[:1], Column{Name: "base", Records: stored}, Column{Name: "arm", Records: list})
	for _, want := range []string{
		"| ledger | starts | 0/2; none of 2000 runs |", "| | fourthDeposit | 1/2, 2.0 s, run 30; 50 (2.5%) |",
		"| recent | stages | arm | 1 of 3 | 0 of 3 | 1 of 6 |", `| ledger | a second \| bug | 2 | base, seed 1 |`,
		"not measured side by side",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

func TestAnyFailureOfAFixedVariantIsAnError(t *testing.T) {
	subjects, list := ledger()
	list = append(list, campaigns("ledger, fixed", nil)...)
	if err := CheckControls(subjects, []Column{{Records: list}}); err != nil {
		t.Errorf("without a failure: %v", err)
	}
	list[2].Bugs, list[3].Others = list[0].Bugs, list[1].Others
	if err := CheckControls(subjects, []Column{{Records: list}}); err == nil || !strings.Contains(err.Error(), "in 2 campaigns") {
		t.Errorf("with the bug and another failure: %v", err)
	}
}

func TestTable(t *testing.T) {
	table := newTable("Title.", "a", "long")
	table.row("µs\n", 1)
	if got, want := table.String(), "Title.\n\n| a    | long |\n|------|------|\n| µs\\n | 1    |\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
