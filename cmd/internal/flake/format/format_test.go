package format

import (
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/flake"
)

func again(f *flake.Flake) string { return "ijongo test -seed 7 -run '^" + f.Test + "$' ." }

var (
	read = flake.Frame{Func: "example.com/m.(*conn).read", Pos: "/home/me/m/conn.go:12"}
	send = flake.Frame{Func: "example.com/m.send", Pos: "/home/me/m/send.go:3"}

	wrong = flake.Failure{Outcome: flake.Fail, Pos: "m_test.go:5", Message: "got 1, want 2"}
	late  = flake.Disturbance{Number: 3, At: 225 * time.Millisecond, For: 125_123_456, Where: read, Stack: []flake.Frame{read, send}}
	lost  = flake.Disturbance{Number: 4, At: 226 * time.Millisecond, Where: send}
)

func TestFlakes(t *testing.T) {
	var b strings.Builder
	text := Text{W: &b, Again: again}
	err := text.Flakes([]*flake.Flake{
		{Kind: flake.Flaky, Test: "TestLate", Failed: 1, Runs: 120, Failure: wrong, Needed: []flake.Disturbance{late}},
		{Kind: flake.Flaky, Test: "TestBoth", Failed: 2, Runs: 120, Failure: wrong, Needed: []flake.Disturbance{late, lost}},
		{Kind: flake.Flaky, Test: "TestRough", Failed: 2, Runs: 120, Failure: wrong, Rough: true, Needed: []flake.Disturbance{late, late}},
		{Kind: flake.Racy, Test: "TestOrder", Failed: 40, Runs: 120, Failure: wrong,
			Choice: flake.Schedule, Race: []flake.Frame{read, send}},
		{Kind: flake.Limit, Test: "TestWorld", Failed: 10, Runs: 10, Failure: wrong},
		{Kind: flake.Loose, Test: "TestChild", Failed: 3, Runs: 120, Failure: wrong, Leaks: []string{"a child process"}},
	})
	if err != nil {
		t.Fatal(err)
	}
	const want = `
RACY   TestOrder  40 of 120  m_test.go:5: got 1, want 2
       fails without injected delays: it depends on the order of goroutines
       race: (*conn).read (conn.go:12) runs before send (send.go:3); in the other order the test passes
       again: ijongo test -seed 7 -run '^TestOrder$' .
FLAKY  TestLate  1 of 120  m_test.go:5: got 1, want 2
       cause: (*conn).read (conn.go:12) is delayed by 125ms at 0.225 s
       again: ijongo test -seed 7 -run '^TestLate$' .
FLAKY  TestBoth  2 of 120  m_test.go:5: got 1, want 2
       2 causes, all needed:
         (*conn).read (conn.go:12) is delayed by 125ms at 0.225 s
         send (send.go:3) is preempted at 0.226 s
       again: ijongo test -seed 7 -run '^TestBoth$' .
FLAKY  TestRough  2 of 120  m_test.go:5: got 1, want 2
       2 causes, not fully shrunk in the time allowed:
         (*conn).read (conn.go:12) is delayed by 125ms at 0.225 s
         (*conn).read (conn.go:12) is delayed by 125ms at 0.225 s
       again: ijongo test -seed 7 -run '^TestRough$' .
UNSURE TestChild  3 of 120  m_test.go:5: got 1, want 2
       this seed does not reproduce the run: a child process
       again: ijongo test -seed 7 -run '^TestChild$' .
WORLD  TestWorld  10 of 10  m_test.go:5: got 1, want 2
       fails with every seed, but passes in plain go test: suspect the simulator
       again: ijongo test -seed 7 -run '^TestWorld$' .
`
	if got := "\n" + b.String(); got != want {
		t.Errorf("got%s", got)
	}
}

func TestDetails(t *testing.T) {
	var b strings.Builder
	f := &flake.Flake{Log: "=== RUN   TestLate\n", Needed: []flake.Disturbance{late},
		Parts: &flake.Parting{Before: []string{"before"}, Failing: []string{"bad"}, Passing: []string{"good"}}}
	if err := (&Text{W: &b}).Details(f); err != nil {
		t.Fatal(err)
	}
	const want = `=== RUN   TestLate

(*conn).read (conn.go:12) is delayed by 125ms at 0.225 s
	example.com/m.(*conn).read
		/home/me/m/conn.go:12
	example.com/m.send
		/home/me/m/send.go:3

The log of the nearest passing run diverges here:
  before
- good
+ bad

`
	if b.String() != want {
		t.Errorf("got %s", b.String())
	}
}

func TestJUnit(t *testing.T) {
	m := &flake.Binary{Package: "example.com/m"}
	trials := []*flake.Trial{
		{Test: &flake.Test{Binary: m, Name: "TestFine"}, Wall: 1500 * time.Millisecond},
		{Test: &flake.Test{Binary: m, Name: "TestSkip"}, Skipped: true},
		{Test: &flake.Test{Binary: m, Name: "TestLate"}, Flakes: []*flake.Flake{
			{Kind: flake.Flaky, Test: "TestLate", Failure: wrong, Needed: []flake.Disturbance{late}, Log: "--- FAIL: TestLate"},
		}},
	}
	var b strings.Builder
	if err := Replays(nil).JUnit(&b, trials, again); err != nil {
		t.Fatal(err)
	}
	const want = `<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
	<testsuite name="example.com/m" tests="3" failures="1" skipped="1" time="1.500">
		<testcase classname="example.com/m" name="TestFine" time="1.500"></testcase>
		<testcase classname="example.com/m" name="TestSkip" time="0.000">
			<skipped></skipped>
		</testcase>
		<testcase classname="example.com/m" name="TestLate" time="0.000">
			<failure type="FLAKY" message="m_test.go:5: got 1, want 2">cause: (*conn).read (conn.go:12) is delayed by 125ms at 0.225 s&#xA;again: ijongo test -seed 7 -run &#39;^TestLate$&#39; .&#xA;&#xA;--- FAIL: TestLate</failure>
		</testcase>
	</testsuite>
</testsuites>`
	if b.String() != want {
		t.Errorf("got %s", b.String())
	}
}

func TestLoose(t *testing.T) {
	for other, want := range map[flake.Frame]string{
		send: "scheduling step 4 ran (*conn).read (conn.go:12) the first time and send (send.go:3) the second",
		read: "two runs diverged before scheduling step 4, which resumes (*conn).read (conn.go:12)",
	} {
		split := &flake.Split{One: &flake.Turn{Number: 4, Where: read}, Other: &flake.Turn{Number: 4, Where: other}}
		if got := loose(&flake.Flake{Split: split}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
