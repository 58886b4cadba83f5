//go:build go1.27

package crash

import (
	"strings"
	"testing"
)

// raceReport returns what the detector prints for two stacks, each a list of functions.
func raceReport(first, previous string) string {
	stack := func(functions string) (text string) {
		for f := range strings.FieldsSeq(functions) {
			text += "  " + f + "()\n      /src/m.go:12 +0x1d\n"
		}
		return text
	}
	return raceRule + raceTitle + "Read at 0x00c000012345 by goroutine 8:\n" + stack(first) +
		"\nPrevious write at 0x00c000012345 by main goroutine:\n" + stack(previous) +
		"\nGoroutine 8 (running) created at:\n" + stack("main.main") + raceRule
}

func TestRaceKeys(t *testing.T) {
	for _, c := range []struct {
		first, previous, key string
		own                  bool
	}{
		{"runtime.mapassign example.com/kv.(*Store).Put net/http.HandlerFunc.ServeHTTP", "main.report", "kv.(*Store).Put and main.report", false},
		{"bytes.(*Buffer).Write m.serve.func2.1", "m.serve.gowrap3", "m.serve.func and m.serve.func", false},
		{"m.Fuzz.func1.serve.func7", "m.each-range1", "m.Fuzz.serve.func and m.each", false},
		{"example.com/db/v4.(*Set[go.shape.struct{example.com/x.a}]).Add", "m.f2", "db/v4.(*Set).Add and m.f2", false},
		{"runtime.mapIterStart net/http.Header.Clone net/http.(*conn).serve", "", "an unknown function and http.Header.Clone", false},
		{"fmt.Sprint " + module + ".Logf m.f", "m.g", "m.g and runtime.Logf", true},
		{"m.f " + module + "/internal/clusters/player.Serve", "m.g", "m.f and m.g", false},
	} {
		races, rest := Races("before\n" + raceReport(c.first, c.previous) + "between\n" + raceReport(c.previous, c.first) + "after")
		if len(races) != 2 || rest != "before\nbetween\nafter" {
			t.Fatalf("%s: %d races, and the rest %q", c.key, len(races), rest)
		}
		for _, r := range races {
			if r.Key() != c.key || r.Own() != c.own {
				t.Errorf("key %q, own %v, want %q, %v:\n%s", r.Key(), r.Own(), c.key, c.own, r.Text)
			}
		}
	}
}

func TestRaceBrief(t *testing.T) {
	races, _ := Races(raceReport("m.f "+module+"/internal/clusters/player.Serve m.FuzzX", "m.g"))
	const at = "()\n      /src/m.go:12"
	want := "Read by goroutine 1:\n  m.f" + at + "\n\nPrevious write by main goroutine:\n  m.g" + at +
		"\n\nGoroutine 1 (running) created at:\n  main.main" + at
	if got := races[0].Brief(); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
