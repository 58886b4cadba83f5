package operation

import (
	"fmt"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

var tableNames = []string{"t0", "t1", "t2", "t3", "t4", "t5", "t6", "t7"}

const options = 20 // of create, which do no harm

// api has tables, rows in them, and many operations that have nothing to do with either.
func api() []*Operation {
	table := Arg{Name: "table", Values: tableNames}
	create := &Operation{Name: "create", Makes: []string{"table"}, Args: []Arg{table, {Name: "poison", Values: []string{"1"}, Optional: true}}}
	for i := 0; i < options; i++ {
		create.Args = append(create.Args, Arg{Name: fmt.Sprint("option", i), Values: []string{"1", "2"}, Optional: true})
	}
	all := []*Operation{
		create,
		{Name: "insert", Needs: "table", Makes: []string{"row"}, Args: []Arg{{Name: "into", Values: tableNames}}},
		{Name: "delete", Needs: "row", Args: []Arg{table}},
		{Name: "transfer", Args: []Arg{{Name: "to", Values: []string{"a", "b", "c"}}}},
	}
	for i := 0; i < 30; i++ {
		all = append(all, &Operation{Name: fmt.Sprint("other", i)})
	}
	for _, o := range all {
		o.Weight = 1
	}
	return all
}

// play makes a run of some calls against a model of the API.
func play(w *Swarm, t *Tally, n int) (calls []Call) {
	tables := map[string]bool{}
	for len(calls) < n {
		c := w.Next(calls, "a", "b")
		_, poisoned := c.Args.Lookup("poison")
		switch {
		case poisoned:
			c.Error = "invalid option"
		case c.Name == "create":
			tables[c.Args[0].Value] = true
		case (c.Name == "insert" || c.Name == "delete") && !tables[c.Args[0].Value]:
			c.Error = "no table " + c.Args[0].Value
		}
		if c.Status = Succeeded; c.Error != "" {
			c.Status = Failed
		}
		calls = append(calls, c)
		t.Add(calls, w.all, false)
	}
	return calls
}

// campaign calls a function with each of many runs that share a tally.
func campaign(each func(calls []Call)) *Tally {
	all, rng, t := api(), mutate.NewRNG(testseed.Of(1), 0, 0), new(Tally)
	for run := 0; run < 400; run++ {
		each(play(NewSwarm(all, rng, t), t, 30))
	}
	return t
}

func TestCallsMeet(t *testing.T) {
	tally := campaign(func([]Call) {})
	// Uniform names would find one of a run's few tables with about one call in four.
	for _, name := range []string{"insert", "delete"} {
		if r := tally.of(name); r.calls < 100 || r.chance() < 0.45 {
			t.Errorf("%s succeeds in %d of %d calls", name, r.succeeded, r.calls)
		}
	}
}

func TestResourcesComeFirst(t *testing.T) {
	campaign(func(calls []Call) {
		made := map[string]bool{}
		for _, c := range calls {
			if c.Name == "insert" && !made["create"] || c.Name == "delete" && !made["insert"] {
				t.Fatalf("%s comes too soon in %v", c.Name, calls)
			}
			made[c.Name] = made[c.Name] || c.Status == Succeeded
		}
	})
}

func TestRunsDifferAndRepeat(t *testing.T) {
	fewest, most, repeats, total, aimed, transfers := 100, 0, 0, 0, 0, 0
	tally := campaign(func(calls []Call) {
		names := map[string]bool{}
		for i, c := range calls {
			if names[c.Name], total = true, total+1; i > 0 && c.Name == calls[i-1].Name {
				repeats++
			}
			if to, ok := c.Args.Lookup("to"); ok {
				if transfers++; to == "b" {
					aimed++
				}
			}
		}
		if len(names) < fewest {
			fewest = len(names)
		} else if len(names) > most {
			most = len(names)
		}
	})
	if fewest > 3 || most < 15 {
		t.Errorf("a run has %d to %d operations", fewest, most)
	}
	if 5*repeats < total {
		t.Errorf("%d of %d calls repeat the one before", repeats, total)
	}
	if 5*aimed < 2*transfers {
		t.Errorf("%d of %d transfers are to the machine of the last move", aimed, transfers)
	}
	if got := len(tally.Describe()); got != len(api()) {
		t.Errorf("%d of %d operations were called", got, len(api()))
	}
}

// The calls with one harmless argument vary too much with the seed, so their mean is compared. Over 60
// seeds the harmful one had 0.12 to 0.31 of that.
func TestAHarmfulArgumentBecomesRare(t *testing.T) {
	args, good := campaign(func([]Call) {}).of("create").args, uint64(0)
	for i := 0; i < options; i++ {
		good += args[fmt.Sprint("option", i)].calls
	}
	if bad := args["poison"].calls; bad == 0 || 2*bad*options > good {
		t.Errorf("%d calls with an argument that always fails, and %d with another on average", bad, good/options)
	}
}

// Of 34 operations, one with four times the weight has about three times the calls.
func TestAFavoredOperationHasMoreCalls(t *testing.T) {
	const draws = 4000
	all, rng, favored := api(), mutate.NewRNG(testseed.Of(1), 0, 0), 0
	tally := &Tally{Favor: func(name string) float64 { return map[bool]float64{false: 1, true: 4}[name == "other7"] }}
	for i := 0; i < draws; i++ {
		if NewSwarm(all, rng, tally).Next(nil, "a", "b").Name == "other7" {
			favored++
		}
	}
	if 2*favored*len(all) < 3*draws {
		t.Errorf("%d of %d calls are of the favored operation", favored, draws)
	}
}

func TestNews(t *testing.T) {
	var tally Tally
	for i, test := range []struct {
		args, message string
		news          bool
	}{
		{"t0", "no table t0", true},
		{"t1", "no table t1", false},
		{"t1", "timeout", true},
		{"t1", "", true},
		{"t1", "", false},
		{"t2", "", true},
	} {
		c := Call{Name: "drop", Args: scenario.Choices{{Name: "table", Value: test.args}}, Status: Succeeded, Error: test.message}
		if test.message != "" {
			c.Status = Failed
		}
		if got := tally.Add([]Call{c}, nil, false); got != test.news {
			t.Errorf("call %d is new: %v", i, got)
		}
	}
}

func TestArgumentsFitAStep(t *testing.T) {
	o := &Operation{Name: "put", Weight: 1}
	for i := 0; i < 8; i++ {
		o.Args = append(o.Args, Arg{Name: fmt.Sprint("field", i), Values: []string{strings.Repeat("x", 100), "y"}})
	}
	w := NewSwarm([]*Operation{o}, mutate.NewRNG(testseed.Of(1), 0, 0), new(Tally))
	for _, c := range play(w, new(Tally), 200) {
		if Size(c.Args) > MaxArgs || !o.accepts(c.Args) {
			t.Fatalf("%d bytes: %v", Size(c.Args), c.Args)
		}
	}
}

func BenchmarkNext(b *testing.B) {
	tally := new(Tally)
	w := NewSwarm(api(), mutate.NewRNG(1, 0, 0), tally)
	before := play(w, tally, 30)
	b.ReportAllocs()
	b.ResetTimer()
	for i := 0; i < b.N; i++ {
		w.Next(before, "a", "b")
	}
}

// Of the 34 operations two make or need a table.
func TestARivalMeetsTheDelayedCall(t *testing.T) {
	const draws = 1000
	before := []Call{
		{Name: "create", Args: scenario.Choices{{Name: "table", Value: "t5"}}, Status: Succeeded},
		{Name: "insert", Args: scenario.Choices{{Name: "into", Value: "t5"}}},
	}
	meets := 0
	for seed := uint64(0); seed < draws; seed++ {
		c := NewSwarm(api(), mutate.NewRNG(testseed.Of(seed), 0, 0), new(Tally)).Rival(before, "a")
		if len(c.Args) > 0 && c.Args[0].Value == "t5" {
			meets++
		}
	}
	if meets < draws/2 {
		t.Errorf("%d of %d rivals have the table of the delayed call", meets, draws)
	}
}
