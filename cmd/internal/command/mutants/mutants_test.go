package mutants

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestScoreInterval(t *testing.T) {
	for mutants, want := range map[int]string{100: "60 60 60", 200: "60 53 67", 1_000_000: "60 50 69"} {
		r := &Report{Mutants: mutants}
		for i := range 100 {
			r.add(&Verdict{Fate: []Fate{CaughtPlainly, CaughtPlainly, Caught, NotNoticed, NeverReached}[i%5]})
		}
		r.conclude()
		if got := fmt.Sprintf("%.0f %.0f %.0f", r.Score.Percent, r.Score.Low, r.Score.High); got != want {
			t.Errorf("of %d mutants: got %s, want %s", mutants, got, want)
		}
		if r.NeedFault.Caught != 20 || r.NeedFault.Judged != 60 {
			t.Errorf("those that need a fault are %+v", r.NeedFault)
		}
	}
}

func TestShuffleKeepsTheOrderOfTheRest(t *testing.T) {
	order := func(seed uint64, names string) string {
		list := strings.Split(names, "")
		shuffle(list, seed, func(s string) string { return s })
		return strings.Join(list, "")
	}
	before, after := order(1, "abcdefgh"), order(1, "hgfXedcba")
	if strings.Replace(after, "X", "", 1) != before || order(2, "abcdefgh") == before {
		t.Errorf("the orders are %s, %s with one more, and %s with another seed", before, after, order(2, "abcdefgh"))
	}
}

func TestRunsInWhichAMutantDiffersComeFirst(t *testing.T) {
	b := new(baseline)
	for i, work := range []uint64{10, 900, 12, 11, 10} {
		b.Runs = append(b.Runs, wire.MutantReach{Input: []byte{byte(i)}, Work: work, Mutants: []wire.ReachedMutant{{Number: 0, Differs: i > 0}, {Number: 1}}})
	}
	b.index()
	if runs, differs := b.reaching(subject{number: 0}, 1); !differs || len(runs) != 4 || runs[3].Work != 900 {
		t.Errorf("got %d runs, differs %v", len(runs), differs)
	}
	if runs, differs := b.reaching(subject{number: 1}, 1); differs || len(runs) != 5 {
		t.Errorf("where it never differs: got %d runs, differs %v", len(runs), differs)
	}
}

// files is a store that cannot be written.
type files struct{ Store }

func (files) Get(_ context.Context, key string, _ int64) ([]byte, error) { return os.ReadFile(key) }

func TestStoredVerdictOpens(t *testing.T) {
	s := &store{files{}, "../../../../testdata/stored/mutants1"}
	v, err := get[Verdict](t.Context(), s, "verdict.json")
	if err != nil || v == nil || v.Fate != NotNoticed || v.Line != "l.appends++" || v.Runs != 300 {
		t.Errorf("got %+v, %v", v, err)
	}
	if b, err := s.baseline(t.Context()); err != nil || b == nil || len(b.Runs) == 0 || len(b.Runs[0].Mutants) == 0 {
		t.Errorf("the baseline is %+v, %v", b, err)
	}
	if v, err := s.verdict(t.Context(), "Missing-0123abcd"); v != nil || err != nil {
		t.Errorf("of a mutant without one: got %+v, %v", v, err)
	}
}

func TestHarmlessFile(t *testing.T) {
	const good = "ijongo harmless 1\n\n# why\nApply-0123abcd  only wastes work\n  größe-89abcdef: # the same\n"
	file := filepath.Join(t.TempDir(), "harmless.txt")
	for text, want := range map[string]string{
		good: "",
		"\ufeff" + strings.ReplaceAll(good, "\n", "\r\n"): "",
		"Apply-0123abcd why":                              ":1:1: the file does not say what it is",
		"ijongo harmless 2\n":                             ":1:1: version 2",
		"ijongo harmless 1\n Apply why":                   `:2:2: "Apply" is not the name of a mutant`,
		"ijongo harmless 1\nApply-0123abcd # \n":          ":2:1: Apply-0123abcd has no reason",
	} {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		switch marks, err := readHarmless(file); {
		case want == "" && (err != nil || !marks.has("Apply-0123abcd") || !marks.has("größe-89abcdef")):
			t.Errorf("%q: got %v, %v", text, marks, err)
		case want != "" && (err == nil || !strings.Contains(err.Error(), want)):
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}
