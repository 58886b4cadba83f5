package campaign

import (
	"slices"
	"testing"

	"github.com/ijongo/ijongo/internal/failure/cause"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// killAt returns the cause of a failure that needs a kill at a state.
func killAt(t *testing.T, key, state string) *cause.Cause {
	s, err := scenario.Parse([]byte("ijongo scenario 1\nwhen " + state + ": kill it"))
	if err != nil {
		t.Fatal(err)
	}
	return &cause.Cause{Key: key, Scenario: s, Study: new(cause.Study), Moves: []cause.Move{{Verb: scenario.Kill, When: s.Steps[0].When}}}
}

// Another check with the cause of a failure is its symptom. With that of a known scenario it stays a failure.
func TestClassify(t *testing.T) {
	r := &refiner{bugs: []*bug{{known: &Known{Path: "k.scenario"}, ways: []*cause.Cause{killAt(t, "gone", "elected")}}}}
	lost, stale, torn, late := &Failure{Name: "l", Key: "lost"}, &Failure{Name: "s", Key: "stale"}, &Failure{Name: "t", Key: "torn"}, &Failure{Name: "x", Key: "late"}
	r.classify(lost, killAt(t, "lost", "renamed"))
	r.classify(torn, killAt(t, "torn", "written"))
	r.classify(late, killAt(t, "late", "elected"))
	changed := r.classify(stale, killAt(t, "stale", "renamed"))
	if changed == nil || changed.Name != "l" || !slices.Equal(changed.Symptoms, []Symptom{{"stale", "s"}}) || stale.SymptomOf != "l" {
		t.Errorf("%+v is a symptom of %+v", stale, changed)
	}
	if torn.SymptomOf != "" || late.SymptomOf != "" || late.LikeKnown != "k.scenario" || len(r.bugs) != 4 {
		t.Errorf("%d bugs, with %+v and %+v", len(r.bugs), torn, late)
	}
	if ways, of := r.waysTo("stale"); len(ways) != 1 || of[ways[0]].failure.Name != "l" {
		t.Errorf("the ways to the symptom are %v", ways)
	}
}
