package migrate

import (
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The tests of package cover compare the stored profiles and lists of inputs with each other.

func TestMasks(t *testing.T) {
	const (
		learnt = " Get().Limit  # differed in 12 of 12 runs; after a kill: 50, then 0\r\n"
		kept   = "mask Get().Age  # differed in 12 of 12 runs; over time: 1, then 2\n" +
			"mask Status()  # differed in 12 of 12 runs; after a kill: 1, then 2\nmask Get().Mine\n"
	)
	for old, want := range map[string]string{
		"ijongo masks 1":                       "ijongo masks 4\nwide\n",
		"# mine\n\n ijongo\tmasks 1 # too\r\n": "# mine\n\n ijongo\tmasks 4 # too\r\n\nwide\n",
		"ijongo masks 2\nmask" + learnt + kept: "ijongo masks 4\nunchecked" + learnt + kept,
		"ijongo masks 3\nmask" + learnt:        "ijongo masks 4\nmask" + learnt,
		"ijongo masks 4\nunaccepted\n":         "ijongo masks 4\nunaccepted\n",
		"ijongo masks 12\n":                    "ijongo masks 12\n",
		"# ijongo masks 1\n":                   "# ijongo masks 1\n",
	} {
		if got := string(Masks([]byte(old))); got != want {
			t.Errorf("Masks(%q) = %q, want %q", old, got, want)
		}
	}
}

func TestStoreObject(t *testing.T) {
	const findings = `"Findings":[{"Earlier":true,"Files":{"Key":"shards/0001/files/1-ab.json.gz"}}]`
	for phase, reruns := range map[string]string{"ended": `{"ab":"passed"}`, "running": `{}`} {
		got, err := StoreObject([]byte(`{"Format":1,"Package":"p","Build":"b","Phase":"` + phase + `","Runs":18446744073709551615,` + findings + `}`))
		want := `{` + findings + `,"Format":2,"Package":"p","Phase":"` + phase + `","Reruns":` + reruns + `,"Runs":18446744073709551615}`
		if err != nil || string(got) != want {
			t.Errorf("got %s, %v\nwant %s", got, err, want)
		}
	}
}

func TestInputsStopAtTheFirstUnknownBin(t *testing.T) {
	got, err := Inputs("x", []byte("ijongo inputs 1 m\na 0 2-9999999999\nend 1\n"), 4)
	if want := `{"Format":"ijongo inputs 1","Manifest":"m","Inputs":[{"Name":"a","Bins":[0,2,3,4]}]}`; err != nil || string(got) != want {
		t.Errorf("got %s, %v\nwant %s", got, err, want)
	}
}

func TestRecordsOfTimelinesGiveTheSameLines(t *testing.T) {
	for path, hasRecords := range map[string]bool{
		"nodes1/campaigns/FuzzChain/failures/all-nodes-decide-the-same-e37f94e9":      true,
		"nodes2/campaigns/FuzzRelay/failures/all-nodes-decide-the-same-e37f94e9":      true,
		"cluster4/campaigns/FuzzTables/failures/reads-never-go-back-d968c703":         true,
		"format1/campaign/failures/failed-example-com-stored-fuzznode-func1-e121d882": false,
	} {
		text, err := os.ReadFile("../../testdata/stored/" + path + "/timeline")
		if err != nil {
			t.Fatal(err)
		}
		stored := strings.TrimSuffix(string(text), "\n")
		want := strings.Split(strings.ReplaceAll(stored, "| event ", "| step "), "\n")
		var got []string
		for _, r := range Timeline(strings.Split(stored, "\n")) {
			got = append(got, wire.Lines(r.String())...)
		}
		if !hasRecords {
			want = nil
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got\n%s", path, strings.Join(got, "\n"))
		}
	}
}

func TestTimelineOfACluster(t *testing.T) {
	got := Timeline([]string{"1.000000 harness| event 3: kill a", "2.000000 a-1->b| GET /", "goroutine 1"})
	want := []wire.Record{
		{At: time.Second, Kind: wire.Injected, Machine: "harness", Step: 3, Text: "kill a"},
		{At: 2 * time.Second, Kind: wire.Packet, Machine: "a-1", To: "b", Text: "GET /"},
		{Kind: wire.Unlabeled, Text: "goroutine 1"},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %#v", got)
	}
}

func TestHolesWithoutLabels(t *testing.T) {
	const holes = `["a = \"]\"","b"]`
	want := `{"Format":1,"Goals":[{"Holes":` + holes + `,"Labels":` + holes + `}]}`
	for _, line := range []string{`{"Format":1,"Goals":[{"Holes":` + holes + `}]}`, want} {
		if got := StatsLine([]byte(line)); string(got) != want {
			t.Errorf("StatsLine(%s) = %s, want %s", line, got, want)
		}
	}
}
