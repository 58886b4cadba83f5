package format

import (
	"encoding/json"
	"strings"
	"testing"
)

var replays = Replays{
	{Package: "kv", Test: "FuzzA/fixed", File: "/repo/fixed.scenario", Output: "ok\n"},
	{Package: "kv", Test: "FuzzB/lost", File: "/repo/a,b.scenario", Code: 1, Output: "lost\n::warning::x\n"},
	{Package: "db", Test: "FuzzC/old", File: "/other/old.scenario", Code: 2, Output: "no longer applies\n"},
}

func TestReplayEvents(t *testing.T) {
	var out strings.Builder
	if err := replays.Test2JSON(&out); err != nil {
		t.Fatal(err)
	}
	var verdicts []string
	for line := range strings.Lines(out.String()) {
		var e event
		if err := json.Unmarshal([]byte(line), &e); err != nil || strings.HasPrefix(e.Output, "::") {
			t.Fatalf("%s: %v", line, err)
		}
		if e.Elapsed != nil {
			verdicts = append(verdicts, e.Action+" "+e.Package+":"+e.Test)
		}
	}
	const want = "pass kv:FuzzA/fixed, pass kv:FuzzA, fail kv:FuzzB/lost, fail kv:FuzzB, fail kv:, fail db:FuzzC/old, fail db:FuzzC, fail db:"
	if got := strings.Join(verdicts, ", "); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestReplayAnnotations(t *testing.T) {
	const want = "::error file=a%2Cb.scenario,title=FAIL FuzzB/lost::lost%0A::warning::x\n::error title=FAIL FuzzC/old::no longer applies\n"
	var out strings.Builder
	if err := replays.GitHub(&out, "/repo"); err != nil || out.String() != want {
		t.Errorf("got %q and %v, want %q", &out, err, want)
	}
}

func TestReplayCases(t *testing.T) {
	var out strings.Builder
	err := replays.JUnit(&out, nil, nil)
	for _, want := range []string{`name="kv" tests="2" failures="1" skipped`, `name="db" tests="1" failures="0" errors="1"`} {
		if err != nil || !strings.Contains(out.String(), want) {
			t.Errorf("%v; want %s in\n%s", err, want, &out)
		}
	}
}
