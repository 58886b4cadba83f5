package migrate

import (
	"encoding/json"
	"math"
	"slices"
	"testing"
)

func TestFailure(t *testing.T) {
	old := `{"Seed":18446744073709551615,"Symptoms":[{"Key":"lost","Name":"lost-1"}],"SymptomOf":"stale-2","LikeKnown":"k.scenario"}`
	var got struct {
		Seed  uint64
		Notes []string
	}
	if err := json.Unmarshal(Failure([]byte(old)), &got); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"the failure lost-1 has the same cause: lost",
		"it has the same cause as the failure stale-2",
		"it has the cause of the known k.scenario, which violates another check",
	}
	if got.Seed != math.MaxUint64 || !slices.Equal(got.Notes, want) {
		t.Errorf("got %+v", got)
	}
	for _, text := range []string{`{"Key":"lost"}`, `{"Key":`, `null`} {
		if got := string(Failure([]byte(text))); got != text {
			t.Errorf("%s becomes %s", text, got)
		}
	}
}
