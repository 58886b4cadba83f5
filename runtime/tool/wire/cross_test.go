//go:build go1.27

package wire

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
)

func TestCrossSurvivesJSON(t *testing.T) {
	want := Cross{Name: "c", Points: [2]string{"down", "across"}, Rows: []CrossRow{
		{Name: "\"\n<", Bins: []CrossBin{{Column: "a", Hits: 1 << 63, Tries: 3}, {Column: "b", Tries: 9, GivenUp: true}}},
		{Name: "other", Bins: []CrossBin{{Column: "c"}, {Column: "a", Hits: 1}}},
	}}
	text, err := json.Marshal(want)
	if err != nil {
		t.Fatal(err)
	}
	var got Cross
	if err := json.Unmarshal(text, &got); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%s is read as %v, %v", text, got, err)
	}
}

func TestDamagedCross(t *testing.T) {
	for row, want := range map[string]string{
		`"At":[0],"Hits":[],"Tries":[0]`:                "are 1, 0 and 1",
		`"At":[-1],"Hits":[0],"Tries":[0]`:              "-1 in At",
		`"At":[0],"Hits":[0],"Tries":[0],"GivenUp":[1]`: "1 in GivenUp",
		`"Colour":1`: "unknown field",
	} {
		err := json.Unmarshal([]byte(`{"Columns":["a"],"Rows":[{`+row+`}]}`), new(Cross))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", row, err, want)
		}
	}
}
