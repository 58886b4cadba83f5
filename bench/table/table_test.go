package table

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/bench/stat"
	"github.com/ijongo/ijongo/bench/trial"
)

// bug is a campaign; a negative cost is that of one that found nothing. CPU-seconds
// are events / 20000.
func bug(subject, arm string, seed uint64, events float64) trial.Campaign {
	c := trial.Campaign{Measure: trial.Bugs, Subject: subject, Arm: arm, Seed: seed, Found: events > 0}
	if events < 0 {
		events = -events
	}
	c.Cost = trial.Cost{Events: events, CPU: events / 20_000}
	return c
}

// campaigns of two arms on three faults: the first is easy and both find it
// alike, the second is deep and ours is twice as fast, the third nobody finds.
func campaigns() *Report {
	r := &Report{Base: "swarm", Arms: []string{"swarm", "ours"}, Budget: 800_000}
	for seed := uint64(1); seed <= 4; seed++ {
		for arm, costs := range map[string][]float64{"swarm": {20_000, 400_000, -800_000}, "ours": {20_000, 200_000, -800_000}} {
			for i, name := range []string{"shallow", "low", "hidden"} {
				r.Campaigns = append(r.Campaigns, bug(name, arm, seed, costs[i]))
			}
		}
	}
	return r
}

func TestBugs(t *testing.T) {
	r := campaigns()
	var got []string
	for _, s := range r.Bugs().Summaries {
		got = append(got, fmt.Sprintf("%s %s: %d/%d of %d, %s", s.Arm, s.Of, s.Found, s.Campaigns, s.Items, ratio(s.Events)))
	}
	want := []string{
		"swarm all: 8/12 of 0, -",
		"swarm easy: 4/4 of 0, -",
		"swarm deep: 4/8 of 0, -",
		"ours all: 8/12 of 2, 1.41 without interval", // the root of 1 and 2
		"ours easy: 4/4 of 1, 1.00 without interval",
		"ours deep: 4/8 of 1, 2.00 without interval",
	}
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	line := r.Bugs().Lines[1]
	if line != "ours: found 8 of 12, 1.41 without interval of swarm in events, 1.41 without interval in CPU" {
		t.Error(line)
	}
	text := r.Bugs().Text
	for _, want := range []string{
		"| shallow | easy | 4/4, 20000 events, 1.00 s | 4/4, ",
		"| low | deep | 4/4, 400000 events, 20.0 s | 4/4, 200000 events, ",
		"| hidden | deep | 0/4, over 800000 events, over 40.0 s |",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("no row %q in\n%s", want, text)
		}
	}
}

func TestLine(t *testing.T) {
	s := Summary{Arm: "ours", Events: &stat.Interval{Value: 1.32, Low: 1.05, High: 1.66}, CPU: &stat.Interval{Value: 1.2, Low: 0.97, High: 1.5}}
	r := &Report{Base: "swarm"}
	if got := r.line(s, "found 181 of 200"); got != "ours: found 181 of 200, 1.32 [1.05, 1.66] of swarm in events, 1.20 [0.97, 1.50] in CPU (may be 1)" {
		t.Error(got)
	}
	s.Events = nil
	if got := r.line(s, "found 1 of 2"); got != "ours: found 1 of 2, 1.20 [0.97, 1.50] of swarm in CPU (may be 1)" {
		t.Error(got)
	}
}

func TestFields(t *testing.T) {
	var campaigns []*trial.Campaign
	for seed, events := range []float64{20_000, 60_000, 100_000, 140_000, -180_000} {
		c := bug("b", "ours", uint64(seed), events)
		campaigns = append(campaigns, &c)
	}
	if got := bugField(campaigns); got != "4/5, 100000 [20000, over 180000] events, 5.00 [1.00, over 9.00] s" {
		t.Error(got)
	}
	for want, i := range map[string]*stat.Interval{
		"-":                            nil,
		"1.10 [0.90, 1.30] (may be 1)": {Value: 1.1, Low: 0.9, High: 1.3},
		"0.70 [0.60, 0.90]":            {Value: 0.7, Low: 0.6, High: 0.9},
		"1.00 without interval":        {Value: 1, Low: 1, High: 1},
	} {
		if got := ratio(i); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

// TestClassOfWhatIsNotFound: the budget is the lower bound of the cost.
func TestClassOfWhatIsNotFound(t *testing.T) {
	for _, test := range []struct {
		events float64
		want   string
	}{{180_000, isEasy}, {220_000, isDeep}, {-100_000, isDeep}, {-4_000_000, isVeryDeep}, {4_200_000, isVeryDeep}} {
		r := &Report{Base: "swarm", Campaigns: []trial.Campaign{bug("b", "swarm", 1, test.events)}}
		if got := r.class("b"); got != test.want {
			t.Errorf("%v: %s, want %s", test.events, got, test.want)
		}
	}
}

func TestWorstFault(t *testing.T) {
	r := &Report{Base: "swarm", Arms: []string{"swarm", "ours"}}
	for fault, events := range map[string]float64{"sooner": 10_000, "later": 40_000, "alike": 20_000} {
		r.Campaigns = append(r.Campaigns, bug(fault, "swarm", 1, 20_000), bug(fault, "ours", 1, events))
	}
	if s := r.Bugs().Summaries[2]; s.Arm != "ours" || s.Worst != "later" || s.WorstCPU.Value != 0.5 {
		t.Errorf("%+v, %s", s, ratio(s.WorstCPU))
	}
}

// TestAnotherEngineHasNoEvents: go test -fuzz counts CPU time alone.
func TestAnotherEngineHasNoEvents(t *testing.T) {
	r := &Report{Base: "swarm", Arms: []string{"swarm", "go"}}
	for seed := uint64(1); seed <= 2; seed++ {
		g := bug("b", "go", seed, 80_000)
		g.Events = 0
		r.Campaigns = append(r.Campaigns, bug("b", "swarm", seed, 20_000), g)
	}
	s := r.Bugs().Summaries[2]
	if s.Arm != "go" || s.Events != nil || ratio(s.CPU) != "0.25 without interval" {
		t.Errorf("%+v, %s", s, ratio(s.CPU))
	}
	if got := bugField(r.of(trial.Bugs, "b", "go")); got != "2/2, 4.00 s" {
		t.Error(got)
	}
	for i := range r.Campaigns {
		r.Campaigns[i].Found = r.Campaigns[i].Arm == "swarm"
	}
	// 1 second a find, and two campaigns of 4 for half a find.
	if s := r.Bugs().Summaries[2]; s.Unfound != 1 || s.CPU.Value != 1.0/16 {
		t.Errorf("never found: %+v", s)
	}
}

func hit(bin string, events float64) trial.Hit {
	return trial.Hit{Bin: bin, Cost: trial.Cost{Events: events, CPU: events / 200_000}}
}

// explorers have hit bins. Both hit common at once. For seldom swarm needs 3
// million events and ours 600 thousand. Only swarm hits lost, and only ours gained.
func explorers() *Report {
	r := &Report{Base: "swarm", Arms: []string{"swarm", "ours"}, Budget: 4_000_000}
	end := trial.Cost{Events: 4_000_000, CPU: 20}
	for seed := uint64(1); seed <= 2; seed++ {
		r.Campaigns = append(r.Campaigns,
			trial.Campaign{Measure: trial.States, Subject: "unmodified", Arm: "swarm", Seed: seed, Cost: end,
				Hits:   []trial.Hit{hit("common", 2000), hit("lost", 800_000), hit("seldom", 3_000_000)},
				Values: int(100 + seed), Best: []trial.Best{{Name: "lag", Value: 3, Cost: trial.Cost{CPU: 1}}, {Name: "lag", Value: 9, Cost: trial.Cost{CPU: 11}}}},
			trial.Campaign{Measure: trial.States, Subject: "unmodified", Arm: "ours", Seed: seed, Cost: trial.Cost{Events: 4_000_000, CPU: 10},
				Hits: []trial.Hit{hit("common", 2000), hit("seldom", 600_000), hit("gained", 1_000_000)},
				Best: []trial.Best{{Name: "lag", Value: 5, Cost: trial.Cost{CPU: 2}}}})
	}
	return r
}

func TestRareBins(t *testing.T) {
	r := explorers()
	list := r.Bins().Summaries
	if len(list) != 2 || list[1].Items != 2 {
		t.Fatalf("%+v", list)
	}
	// In each half, of one seed: seldom 3/0.6 = 5; gained 4 million for half a
	// find, and 1 million for one: 8. The root of 40 is 6.32.
	if got := ratio(list[1].Events); got != "6.32 without interval" {
		t.Error(got)
	}
	text := r.Bins().Text
	want := "| ours | 2 | 6.32 without interval | 6.32 without interval | 3 | 5.00 | 3 | 1 | 1 |"
	if !strings.Contains(text, want) || !strings.Contains(text, "bins at 20.0 CPU-s | CPU-s to 3 bins") {
		t.Errorf("no row %q in\n%s", want, text)
	}
}

// drawn are campaigns of both arms that hit bins and find faults at random, after
// 0.6 to 20 million events on average. Ours is faster by a factor.
func drawn(faster float64, seed uint64) *Report {
	rng := rand.New(rand.NewPCG(7, seed))
	r := &Report{Base: "swarm", Arms: []string{"swarm", "ours"}, Budget: 4_000_000}
	for k := uint64(1); k <= 10; k++ {
		for arm, rate := range []float64{1, faster} {
			c := trial.Campaign{Measure: trial.States, Subject: "unmodified", Arm: r.Arms[arm], Seed: k, Cost: trial.Cost{Events: r.Budget, CPU: 20}}
			for i := range 300 {
				events := rng.ExpFloat64() * 600_000 * math.Pow(33, float64(i)/300) / rate
				if events < r.Budget {
					c.Hits = append(c.Hits, hit(fmt.Sprint(i), events))
				}
				if i%10 == 0 {
					if events > r.Budget {
						events = -r.Budget
					}
					r.Campaigns = append(r.Campaigns, bug(fmt.Sprint(i), c.Arm, k, events))
				}
			}
			r.Campaigns = append(r.Campaigns, c)
		}
	}
	return r
}

// TestLuckIsNoLead compares an arm with itself. A bin may seem rare, or a fault
// deep, because one side had bad luck. The other side must not get the credit. It
// does if the same campaigns decide what is rare and are compared.
func TestLuckIsNoLead(t *testing.T) {
	r := drawn(1, 0)
	for _, s := range append(r.Bugs().Summaries, r.Bins().Summaries...) {
		if s.Arm == "ours" && !s.Events.Includes(1) {
			t.Errorf("%s, %d: %v, want 1", s.Of, s.Items, s.Events)
		}
	}
	var apart, same []float64
	for n := uint64(0); n < 20; n++ {
		r := drawn(1, n)
		base, mine := r.bins("swarm"), r.bins("ours")
		apart = append(apart, compareBins(base, mine).estimate(inEvents)(stat.All))
		same = append(same, judgedByThemselves(base, mine).estimate(inEvents)(stat.All))
	}
	a, b := stat.GeoMean(apart), stat.GeoMean(same)
	t.Logf("rare bins of an arm against itself, mean of %d: %.2f; with the same seeds for both %.2f", len(same), a, b)
	if math.Abs(a-1) > 0.03 || b < 1.05 {
		t.Errorf("%.2f and %.2f, want 1 and more", a, b)
	}
}

// judgedByThemselves compares by bins that are rare in the same campaigns.
func judgedByThemselves(base, mine *bins) *comparison {
	c := &comparison{base: [2]*bins{base, base}, mine: [2]*bins{mine, mine}}
	for i := range 300 {
		name := fmt.Sprint(i)
		if m := stat.Median(base.costs(name, inEvents)); (m.Censored || m.Value > rare) && (base.any[name] || mine.any[name]) {
			c.rare[0] = append(c.rare[0], name)
		}
	}
	return c
}

// TestALeadIsSeen: the ratio is too low if the slower arm has not found everything.
func TestALeadIsSeen(t *testing.T) {
	r := drawn(4, 0)
	list := r.Bins().Summaries
	if got := list[1].Events; got.Low < 2 || got.Value < 2.5 || got.Value > 4.5 {
		t.Errorf("%v, want a little less than 4", got)
	}
}

// TestDepth: values at the end, and after the 10 CPU-seconds that both had.
func TestDepth(t *testing.T) {
	text := explorers().Depth().Text
	if !strings.Contains(text, "| values of set annotations | 102 | 0 |\n| lag | 9, 3 | 5, 5 |") || !strings.Contains(text, "at 10.0 CPU-seconds") {
		t.Error(text)
	}
}
