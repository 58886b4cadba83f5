//go:build go1.27

package isolation

import (
	"flag"
	"fmt"
	"math/rand"
	"reflect"
	"strings"
	"testing"
)

var seeds = flag.Int("seeds", 500, "the number of random histories of each shape")

var allLevels = []Level{ReadCommitted, SnapshotIsolation, StrongSnapshotIsolation, Serializable, StrictSerializable}

// TestAgainstBruteForce compares Check with a search of all executions. With -v it logs how many
// violations each shape has, and how many of them Check misses.
func TestAgainstBruteForce(t *testing.T) {
	for _, test := range []struct {
		shape
		complete []Level
	}{
		{shape{name: "lists with a final read", lists: "xyz", finalRead: true}, allLevels},
		{shape{name: "lists", lists: "xyz"}, []Level{ReadCommitted, Serializable, StrictSerializable}},
		{shape{name: "registers without blind writes", registers: "xyz", noBlind: true}, allLevels},
		{shape{name: "one register", registers: "x"}, []Level{ReadCommitted, Serializable, StrictSerializable}},
		{shape{name: "registers", registers: "xyz"}, []Level{ReadCommitted}},
		{shape{name: "both", lists: "x", registers: "y"}, []Level{ReadCommitted}},
	} {
		var violations, missed [len(levels)]int
		r := rand.New(rand.NewSource(1))
		for seed := 0; seed < *seeds; seed++ {
			h := test.history(r)
			for _, level := range allLevels {
				a, valid := Check(h, level), executable(h, level)
				if a != nil && valid {
					t.Fatalf("%s, %v: a false alarm\n%s\n%s", test.name, level, format(h), text(a))
				}
				if err := verify(h, level, a); err != nil {
					t.Fatalf("%s, %v: %v\n%s\n%s", test.name, level, err, format(h), text(a))
				}
				if valid {
					continue
				}
				violations[level]++
				if a == nil {
					missed[level]++
					for _, complete := range test.complete {
						if level == complete {
							t.Fatalf("%s, %v: no anomaly, but no execution either\n%s", test.name, level, format(h))
						}
					}
				}
			}
		}
		for _, level := range allLevels {
			t.Logf("%s, %v: missed %d of %d violations in %d histories", test.name, level, missed[level], violations[level], *seeds)
			if violations[level] == 0 || violations[level] == *seeds || missed[level] > violations[level]/5 {
				t.Errorf("%s, %v: want valid and invalid histories, and a fifth missed at most", test.name, level)
			}
		}
	}
}

// TestRandomGraphs reaches the long cycles and rare classes that a careless database seldom makes.
func TestRandomGraphs(t *testing.T) {
	r := rand.New(rand.NewSource(1))
	found := map[string]bool{}
	for seed := 0; seed < *seeds; seed++ {
		h := randomGraph(r)
		for _, level := range allLevels {
			a := Check(h, level)
			err := verify(h, level, a)
			if a != nil {
				found[a.Name] = true
			} else if cl, n := (reference{h, keysOf(h), true, levels[level].realTime}).shortest(); n > 0 && cl <= levels[level].worst {
				err = fmt.Errorf("want %s", classes[cl].name)
			}
			if err != nil {
				t.Fatalf("%v: %v\n%s\n%s", level, err, format(h), text(a))
			}
		}
	}
	if len(found) != 10 {
		t.Errorf("found only %v, want every class with and without real time", found)
	}
}

// randomGraph returns a history with a random path and some more edges, each on a list of its own.
func randomGraph(r *rand.Rand) []Txn {
	n := 3 + r.Intn(7)
	h := make([]Txn, n)
	for t := range h {
		h[t] = Txn{Number: t, Call: -r.Int63n(10), Return: 100}
	}
	if r.Intn(2) == 0 {
		h[n-1].Return, h[0].Call = 0, 1
	}
	for e, edges := 0, n-1+r.Intn(5); e < edges; e++ {
		from, to, key := e, e+1, fmt.Sprint("k", e)
		if to >= n {
			from = r.Intn(n)
			to = (from + 1 + r.Intn(n-1)) % n
		}
		ops := parse([...]string{"k+a; k[a]", "k[]; k+a", "k[]; k+a", "k+a; k[a] k+b"}[r.Intn(4)])
		for i, t := range []int{from, to} {
			for _, op := range ops[i].Ops {
				op.Key = key
				h[t].Ops = append(h[t].Ops, op)
			}
		}
	}
	r.Shuffle(n, func(i, j int) { h[i], h[j] = h[j], h[i] })
	return h
}

func keysOf(h []Txn) (keys []string) {
	for _, txn := range h {
		for _, op := range txn.Ops {
			if position(keys, op.Key) == len(keys) {
				keys = append(keys, op.Key)
			}
		}
	}
	return keys
}

// verify checks that a, the result of Check, is reproducible, and that its cycle is true and shortest.
func verify(h []Txn, level Level, a *Anomaly) error {
	if again := Check(h, level); !reflect.DeepEqual(a, again) {
		return fmt.Errorf("a second check gives %s", text(again))
	}
	c := newChecker(h)
	c.budget = budget{}
	hurried := c.check(level)
	if (a == nil) != (hurried == nil) {
		return fmt.Errorf("a check without a budget gives %s", text(hurried))
	}
	if a == nil || a.Cycle == nil {
		return nil
	}
	f := reference{h, keysOf(h), a.Name != "G0" && a.Name != "G1c", strings.HasSuffix(a.Name, "-realtime")}
	if err := verifyCycle(f, a); err != nil {
		return err
	}
	if err := verifyCycle(f, hurried); err != nil {
		return fmt.Errorf("without a budget: %v in %s", err, text(hurried))
	}
	return verifyShortest(f, a, level)
}

func verifyCycle(f reference, a *Anomaly) error {
	var steps []step
	for i, e := range a.Cycle {
		if e.To != a.Cycle[(i+1)%len(a.Cycle)].From || indexOf(a.Txns, e.From) != i {
			return fmt.Errorf("not a simple cycle of Txns")
		}
		if a.Name != "lost update" && !f.depends(e.From, e.To, e.Kind, e.Key) {
			return fmt.Errorf("no such edge: %s", e.Why)
		}
		steps = append(steps, step{kind: map[string]relation{"ww": ww, "wr": wr, "rw": rw, "rt": rt}[e.Kind]})
	}
	if a.Name == "lost update" {
		e := a.Cycle[0]
		if !f.installs(e.From, e.Key) || !f.installs(e.To, e.Key) || strings.Join(f.views(e.From, e.Key)[0], " ") != strings.Join(f.views(e.To, e.Key)[0], " ") {
			return fmt.Errorf("not a lost update")
		}
	} else if name := classes[classify(steps)].name; name != strings.TrimSuffix(a.Name, "-realtime") {
		return fmt.Errorf("the cycle is %s", name)
	}
	return nil
}

func verifyShortest(f reference, a *Anomaly, level Level) error {
	if a.Name == "lost update" || a.Name == "G0" && len(a.Cycle) == 2 {
		return nil
	}
	if f.realTime {
		timeless := f
		timeless.realTime = false
		if cl, n := timeless.shortest(); n > 0 && cl <= levels[level].worst {
			return fmt.Errorf("%s needs no real time", classes[cl].name)
		}
		if f.cyclicVersions() { // Check keeps only a part of such an order
			return nil
		}
	}
	if cl, n := f.shortest(); classes[cl].name != strings.TrimSuffix(a.Name, "-realtime") || n != len(a.Cycle) {
		return fmt.Errorf("want %s with %d edges", classes[cl].name, n)
	}
	return nil
}
