//go:build go1.27

package probe

import "testing"

// withMutants gives the program two mutants, and returns their switch.
func withMutants(t testing.TB, on int) *Mutants {
	before, m := injected.Mutants, &Mutants{On: on}
	injected.Mutants = 2
	Run{}.Mutate(m)
	t.Cleanup(func() { injected.Mutants, mutants = before, nil })
	return m
}

func TestMutantUsesKeepTheFirstStep(t *testing.T) {
	m := withMutants(t, 0)
	for step, differs := range []bool{false, false, true, true, false} {
		if m.Step = uint16(step); Mutant(1, differs) {
			t.Error("a mutant that is off acts")
		}
	}
	if got := m.Uses(); got[0] != (MutantUse{}) || got[1] != (MutantUse{true, true, 2}) {
		t.Errorf("the uses are %v", got)
	}
	if m.Reset(); m.Uses()[1].Visited {
		t.Error("a use outlasts its run")
	}
}

func BenchmarkMutantThatIsOff(b *testing.B) {
	withMutants(b, 1)
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		Mutant(1, i%2 == 0)
	}
}
