//go:build go1.27

package near

import (
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// around returns the neighborhood of some steps in the store, all of which have acted.
func around(t *testing.T, faults fault.Class, survey Survey, steps ...string) *Neighborhood {
	t.Helper()
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\n" + strings.Join(steps, "\n")))
	if err != nil {
		t.Fatal(err)
	}
	for i := range steps {
		survey.Acted = append(survey.Acted, time.Duration(i+1)*time.Second)
	}
	c := testcluster.Store().Spec
	c.Faults = faults
	return Of(s, &c, survey)
}

func TestAMissingMakerComesFirst(t *testing.T) {
	n := around(t, testcluster.UsualFaults, Survey{Failed: []int{0}}, "at 1s: do Put on b", "at 2s: kill b for 1s")
	got := string(n.Apply(n.Edits[:1]).Format())
	for _, want := range []string{"\nat 1s: do Create ", "\nafter 20ms: do Put on b", "\nafter 1s: kill b for 1s"} {
		if !strings.Contains(got, want) {
			t.Errorf("the first edit lacks %q:\n%s", want, got)
		}
	}
}

func TestEditsKeepToTheHarness(t *testing.T) {
	state := &feature.Feature{Kind: feature.Written, Trigger: &scenario.Trigger{Name: "sealed", Nth: 1}}
	n := around(t, fault.Kill, Survey{Passed: [][]*feature.Feature{nil, {state}}}, "at 1s: do Create on a", "after 1s: view", "after 1s: kill b for 3s")
	var all []Edits
	for i, rng := 0, mutate.NewRNG(1, 0, 0); i < len(n.Edits); i++ {
		all = append(all, n.Edits[i:i+1], n.Draw(rng, 2))
	}
	kinds := map[Kind]bool{}
	for _, edits := range all {
		kinds[edits[0].Kind] = true
		s, err := scenario.Parse(n.Apply(edits).Format())
		if err != nil {
			t.Fatalf("%v: %v", edits, err)
		}
		views := 0
		for _, step := range s.Steps {
			if step.Verb == scenario.View {
				views++
			} else if step.For > longest || step.Verb != scenario.Kill && (step.Verb != scenario.Do || views > 0) {
				t.Fatalf("%v: the scenario has the step %v", edits, step)
			}
		}
		if views != 1 {
			t.Fatalf("%v: the scenario has %d views", edits, views)
		}
	}
	if len(kinds) != 7 {
		t.Errorf("the edits have only the kinds %v", kinds)
	}
}

func TestAProbeFavorsOperationsThatReachAnnotations(t *testing.T) {
	n := around(t, fault.Kill, Survey{}, "at 1s: do Create on a")
	p, common := NewProbe(n.base, n.cluster), &feature.Feature{Kind: feature.Plain}
	passed := [][]*feature.Feature{nil}
	for _, step := range p.Steps {
		passed = append(passed, []*feature.Feature{common})
		if step.Name == "Mark" {
			passed[len(passed)-1] = []*feature.Feature{common, {Kind: feature.Written}}
		}
	}
	first := around(t, fault.Kill, Survey{Reach: p.Reach(passed)}, "at 1s: do Create on a").Edits[:10].String()
	if !strings.Contains(first, "do Mark") || strings.Contains(first, "do Tag") {
		t.Errorf("the first edits are %s", first)
	}
}

func TestALongScenarioHasBoundedEdits(t *testing.T) {
	steps := strings.Split(strings.Repeat("after 1s: do Create on a\n", 100)+"after 1s: wait", "\n")
	if n := around(t, testcluster.UsualFaults, Survey{}, steps...); len(n.Edits) != MaxEdits {
		t.Errorf("%d edits, want %d", len(n.Edits), MaxEdits)
	}
}

func TestAFatalProbeIsTheFirstEdit(t *testing.T) {
	n := around(t, fault.Kill, Survey{}, "at 1s: do Create on a")
	p := NewProbe(n.base, n.cluster)
	n = around(t, fault.Kill, Survey{Fatal: p}, "at 1s: do Create on a")
	if got := n.Apply(n.Edits[:1]).Steps; len(got) != len(p.Steps) {
		t.Errorf("the first edit is %v", n.Edits[:1])
	}
}

func TestEditsThatEvadeAStep(t *testing.T) {
	n := around(t, fault.Kill, Survey{}, "at 1s: do Create on a", "after 1s: kill b for 3s")
	for i, e := range n.Edits {
		want := e.Kind == removedStep || strings.HasPrefix(e.text, "change step 2 ")
		if got := n.Edits[i : i+1].Evade(1); got != want {
			t.Errorf("%s: Evade(1) = %t", e.text, got)
		}
	}
}
