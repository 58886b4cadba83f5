//go:build go1.27

package scenario

import "testing"

func TestSplitStatement(t *testing.T) {
	for value, want := range map[string]int{
		"mu.Unlock() // 1st": 1, "x++ // 12th": 12, "x++ // 22nd": 22,
		"x++": 0, "x++ // 2": 0, "x++ // 2st": 0, "x++ // 0th": 0, `f("a // 2nd")`: 0,
	} {
		text, n := SplitStatement(value)
		if n != want || n == 0 && text != value || n > 0 && NthStatement(text, n) != value {
			t.Errorf("%s: got %q and %d", value, text, n)
		}
	}
}

func TestStatementsAreReadBack(t *testing.T) {
	for _, value := range []string{"mu.Unlock() // 2nd", "f(`a`)", `log.Print("a: b, #c\n")`, "f(\"\t\u0085\")"} {
		s := &Scenario{Steps: []Step{{When: &Trigger{Kind: Func, Name: "m.f", Value: value, Nth: 1}}}}
		if got := mustParse(t, string(s.Format())).Steps[0].When.Value; got != value {
			t.Errorf("%q is read back as %q", value, got)
		}
	}
}
