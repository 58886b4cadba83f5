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
	base := campaigns("", firsts{"x: cross unlucky": 1, "x: cross rare": 80, "x: point rare": 80, "y: cross rare": 80})
	base[1].Bins = firsts{"x: cross unlucky": 90, "x: cross rare": 80}.costs()
	names := binsOf(base, regexp.MustCompile(": cross "), "x")
	c := splitContests(base, campaigns("", firsts{"x: cross unlucky": 1}), (*runner.Record).UntilBin, names, threshold{15, inCPU}.exceeded)
	if !slices.Equal(c[0].names, []string{"x: cross rare", "x: cross unlucky"}) || !slices.Equal(c[1].names, []string{"x: cross rare"}) {
		t.Errorf("even seeds are compared by %q, odd ones by %q", c[0].names, c[1].names)
	}
}

// drawn returns ten campaigns of four million events that hit 300 bins at random, after 0.6 to 20 million
// events on average, divided by a speed.
func drawn(rng *rand.Rand, speed float64) (list runner.Records, names []string) {
	const limit = 4_000_000
	for i := range 300 {
		names = append(names, fmt.Sprint(i))
	}
	for seed := range uint64(10) {
		r := runner.Record{Seed: seed, Spent: runner.Cost{Events: limit}, Bins: map[string]runner.Cost{}}
		for i, name := range names {
			if events := rng.ExpFloat64() * 600_000 * math.Pow(33, float64(i)/300) / speed; events < limit {
				r.Bins[name] = runner.Cost{Events: uint64(events)}
			}
		}
		list = append(list, r)
	}
	return list, names
}

// A bin may seem rare because one side had bad luck. The other side gets the credit for that if the
// same campaigns decide what is rare and are compared. A true lead has to show all the same.
func TestLuckIsNoLead(t *testing.T) {
	rng, until, isRare := rand.New(rand.NewPCG(7, 0)), (*runner.Record).UntilBin, rareOnRaft.exceeded
	speedup := func(contests ...contest) float64 {
		return stat.Speedup(inUnit(contests, inEvents), stat.PerFind)(stat.All)
	}
	var apart, same, faster []float64
	for range 20 {
		base, names := drawn(rng, 1)
		twin, _ := drawn(rng, 1)
		better, _ := drawn(rng, 4)
		apart = append(apart, speedup(splitContests(base, twin, until, names, isRare)...))
		faster = append(faster, speedup(splitContests(base, better, until, names, isRare)...))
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
	climbed := func(subject, name string, valuesAndTimes ...float64) runner.Records {
		var levels []runner.Level
		for pair := range slices.Chunk(valuesAndTimes, 2) {
			levels = append(levels, runner.Level{Value: pair[0], Cost: runner.Cost{CPU: pair[1]}})
		}
		list := campaigns(subject, nil)
		list[0].Best, list[1].Best = map[string][]runner.Level{name: levels}, map[string][]runner.Level{name: levels}
		return list
	}
	for _, c := range []struct {
		figure, subject string
		base, arm       runner.Records
		want            string
	}{
		{"toy", "lock", nil, climbed("lock", "step", 1, 1, 4, 7), `\| 3 \| - \| 7.0 \(2/2\) \|\n\| 4 .* over 100.0 \(0/2\)`},
		{"depth", "etcd-term", climbed("etcd-term", "term", 5, 1), climbed("etcd-term", "term", 20, 9), `term \| arm \| 20 \| 20 \| 4.00`},
		{"depth", "etcd-term", climbed("etcd-term", "term", 5, 1), nil, `term \| base \| 5 \| 5 \| 1 \|\n\n`},
		{"known", "etcd-lease", nil, campaigns("etcd-lease", firsts{"etcd, renewed lease": 9}), `lease \| shallow \| - \| 2 of 2000, 100 s \|`},
		{
			"edges", "etcd-edges", climbed("etcd-edges", runner.Edges, 100, 1, 200, 40, 300, 90), climbed("etcd-edges", runner.Edges, 250, 20),
			`(?s)\| 25 \| 100 \| 250 \|.*200 edges \| arm \| 1 \| 2.00`,
		},
		{
			"bugs", "etcd-crowd", campaigns("etcd-crowd", firsts{"etcd 18055": 60}), campaigns("etcd-crowd", firsts{"etcd 18055": 20}),
			`(?s)held-out \| bugs \| arm \| 1 of 2 \| 1 of 2 \| 2 of 4 .*held-out \| bugs \| arm \| 1 \| 3.00`,
		},
		{
			"bugs", "etcd-v3.5.1", campaigns("etcd-v3.5.1", firsts{"etcd 13766": 60}), campaigns("etcd-v3.5.1", firsts{"etcd 13766": 20}),
			`(?s)13766, or another bug .* 20.0 .* arm \| 0 of 1 \| 0 of 1 \| 0 of 2 \|\n\nThe campaigns`,
		},
		{
			"goals", "etcd-members", campaigns("etcd-members", firsts{"election: cross a": 60}), campaigns("etcd-members", firsts{"election: cross a": 12}),
			`election \| 1 \| 60, 60 \| 12, 12`,
		},
	} {
		got := reportOf(t, c.figure, []runner.Subject{subject(c.subject)}, Column{Name: "base", Records: c.base}, Column{Name: "arm", Goal: "election", Records: c.arm})
		if !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s lacks %s:\n%s", c.figure, c.want, got)
		}
	}
}

// ledger returns the server of the runner's tests and its fixed variant, and two campaigns that have found its bug.
func ledger(t *testing.T) ([]runner.Subject, runner.Records) {
	subjects, err := Small("../runner/testdata")
	if err != nil {
		t.Fatal(err)
	}
	list := campaigns("ledger", firsts{"ledger": 8})
	list[0].Stages = map[string]runner.Visits{"fourthDeposit": {First: runner.Cost{CPU: 2, Runs: 30}, Runs: 50}}
	list[1].Others = []runner.Other{{Key: "a second | bug", Visits: runner.Visits{First: runner.Cost{CPU: 3}, Runs: 2}}}
	return subjects, list
}

func TestStagesAndOtherFailuresAreShown(t *testing.T) {
	subjects, list := ledger(t)
	stored := slices.Clone(list)
	stored[0].Commit = "earlier"
	got := reportOf(t, "small", subjects[:1], Column{Name: "base", Records: stored}, Column{Name: "arm", Records: list})
	for _, want := range []string{
		"| ledger | starts | 0/2; none of 2000 runs |", "| | fourthDeposit | 1/2, 2.0 s, run 30; 50 (2.5%) |",
		"| tuning | stages | arm | 1 of 3 | 0 of 3 | 1 of 6 |", `| ledger | a second \| bug | 2 | base, seed 1 |`,
		"not measured side by side",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

func TestHiddenSubjectsHaveOnlyTotals(t *testing.T) {
	subjects, list := ledger(t)
	subjects[0].Set, subjects[0].Hidden = Apart, true
	got := reportOf(t, "small", subjects[:1], Column{Name: "arm", Records: list})
	if secret := regexp.MustCompile(`ledger|fourthDeposit|a second`).FindString(got); secret != "" {
		t.Errorf("%q is in\n%s", secret, got)
	}
	if !strings.Contains(got, "| apart | bugs | arm | 1 of 1 | 1 of 1 | 2 of 2 |") || !strings.Contains(got, "| hidden | -reveal shows them | 1 |") {
		t.Errorf("the totals or the other failure are not in\n%s", got)
	}
}

func TestAnyFailureOfAFixedVariantIsAnError(t *testing.T) {
	subjects, list := ledger(t)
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
