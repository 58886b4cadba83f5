package flake

import (
	"os"
	"os/exec"
	"testing"
	"time"
)

// ended is the state of a process that has ended with an exit code.
func ended(t *testing.T, code string) *process {
	t.Helper()
	cmd := exec.Command("sh", "-c", "exit "+code)
	cmd.Run() // the state says it
	if cmd.ProcessState == nil {
		t.Fatal("sh does not run")
	}
	return &process{state: cmd.ProcessState}
}

func TestJudge(t *testing.T) {
	b := &Binary{GOROOT: "/go", Wall: time.Minute}
	for _, c := range []struct{ log, code, want string }{
		{"--- PASS: TestX (0.00s)\nPASS\n", "0", "pass"},
		{"    x_test.go:3: not today\n--- SKIP: TestX (0.00s)\nPASS\n", "0", "skip"},
		{"    x_test.go:3: one\n    x_test.go:5: two\n--- FAIL: TestX (0.00s)\nFAIL\n", "1", "x_test.go:5: two"},
		{"    x_test.go:7: \n        \tError Trace:\t/home/me/x_test.go:7\n        \tError:      \tNot equal: \n        \t            \texpected: 1\n        \t            \tactual  : 2\n        \tTest:       \tTestX\n--- FAIL: TestX (0.00s)\n", "1",
			"x_test.go:7: Not equal: expected: 1 actual  : 2"},
		{"    x_test.go:3: fine\n--- PASS: TestX (0.00s)\nPASS\ngoleak: found unexpected goroutines:\n[Goroutine 13 in state select, with m.f on top of the stack:\nm.f(0x1)\n", "1",
			"after the tests: goleak: found unexpected goroutines: [Goroutine 13 in state select, with m.f on top of the stack:"},
		{"--- FAIL: TestX (0.00s)\npanic: oh [recovered, repanicked]\n\ngoroutine 8 [running]:\ntesting.tRunner.func1.2({0x1, 0x2})\n\t/go/src/testing/testing.go:1 +0x1\n" +
			"panic({0x1?, 0x2?})\n\t/go/src/runtime/panic.go:1 +0x1\nexample.com/m.(*T).f(...)\n\t/home/me/m.go:12\n", "2", "m.go:12: panic: oh"},
		{"fatal error: concurrent map writes\n\ngoroutine 8 [running]:\ninternal/runtime/maps.fatal({0x1, 0x2})\n\t/go/src/runtime/panic.go:1 +0x1\nexample.com/m.f(0x1)\n\t/home/me/m.go:13 +0x2\n", "2",
			"m.go:13: panic: fatal error: concurrent map writes"},
		{"panic: test timed out after 10m0s\n\ngoroutine 1 [running]:\ntesting.(*M).startAlarm.func1()\n\t/go/src/testing/testing.go:1 +0x1\n\n" +
			"goroutine 8 [chan receive, 10 minutes]:\nexample.com/m.TestX(0x1)\n\t/home/me/m_test.go:14 +0x2\ntesting.tRunner(0x1, 0x2)\n\t/go/src/testing/testing.go:1 +0x1\n", "2",
			"m_test.go:14: timeout: test timed out after 10m0s"},
		{"==================\nWARNING: DATA RACE\nWrite at 0x1 by goroutine 8:\n  example.com/m.f()\n      /home/me/m.go:3 +0x1\n\nPrevious read at 0x1 by goroutine 9:\n  sync.g()\n      /go/src/sync/g.go:1 +0x1\n" +
			"  example.com/m.g()\n      /home/me/m.go:4 +0x1\n\nGoroutine 8 (running) created at:\n  example.com/m.h()\n      /home/me/m.go:5 +0x1\n==================\n", "66",
			"m.go:3: race: f (m.go:3), at the same time as g (m.go:4)"},
	} {
		f := b.judge(&Run{Test: "TestX", Log: c.log}, ended(t, c.code))
		got := f.String()
		if !f.Failed() {
			got = string(f.Outcome)
		}
		if got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

// Goroutines that are left are counted by who has started them. If that is the standard
// library, it is the outermost call of the goroutine that is not.
func TestLeaked(t *testing.T) {
	const started = "created by example.com/m.New in goroutine 7\n\t/home/me/m.go:5 +0x1\n\n"
	log := "--- PASS: TestX (0.00s)\nPASS\n\nijongo: the tests have left goroutines behind:\n\n" +
		"goroutine 8 [chan receive]:\nexample.com/m.(*T).loop(0x1)\n\t/home/me/m.go:12 +0x1\n" + started +
		"goroutine 9 [select]:\nexample.com/m.(*T).loop(0x1)\n\t/home/me/m.go:14 +0x1\n" + started +
		"goroutine 10 [select (no cases)]:\nexample.com/m.TestX.func1(...)\n\t/home/me/m_test.go:3\nsync.(*WaitGroup).Go.func1()\n\t/go/src/sync/waitgroup.go:1 +0x1\n" +
		"created by sync.(*WaitGroup).Go in goroutine 7\n\t/go/src/sync/waitgroup.go:2 +0x1\n"
	f := (&Binary{GOROOT: "/go"}).judge(&Run{Test: "TestX", Log: log, Report: Report{Cause: "leaks"}}, ended(t, "1"))
	if got, want := f.String(), "m.go:5: leak: goroutines still running: 1 of TestX.func1 (m_test.go:3), 2 of New (m.go:5)"; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// A helper in another module says less than the line that calls it. But a goroutine may
// have no other calls.
func TestYours(t *testing.T) {
	b := &Binary{GOROOT: "/go"}
	locks, helper, test := Frame{"sync.f", "/go/src/sync/f.go:1"}, Frame{"m.Equal", "/home/me/go/pkg/mod/m@v1.2.3/m.go:2"}, Frame{"x.TestX", "/home/me/x_test.go:3"}
	if got, ok := b.yours([]Frame{locks, helper, test}); got != test || !ok {
		t.Errorf("got %v, %v", got, ok)
	}
	if got, ok := b.yours([]Frame{locks, helper}); got != helper || !ok {
		t.Errorf("got %v, %v", got, ok)
	}
}

// What a test also logs when it passes is not what is wrong.
func TestUsual(t *testing.T) {
	log := "    x_test.go:5: wrong\n    x_test.go:9: cleaned up\n"
	f := Failure{Fail, "x_test.go:9", "cleaned up"}
	if got := f.explainBy(log, map[string]bool{"x_test.go:9": true}).String(); got != "x_test.go:5: wrong" {
		t.Errorf("got %s", got)
	}
}

// A run that hangs in real time is ended, and so is what it has started.
func TestHang(t *testing.T) {
	test := fakes(t, "TestHang")[0]
	test.Binary.Wall = 300 * time.Millisecond
	r, err := test.run(t.Context(), Calm(0))
	if err != nil {
		t.Fatal(err)
	}
	if got, want := r.Failure.Message, "still running after 300ms of real time"; r.Outcome != Killed || got != want {
		t.Errorf("got %s: %s, want %s", r.Outcome, got, want)
	}
}

// A package and its external tests may both have a test of one name. It is run
// once, and then both are.
func TestTests(t *testing.T) {
	b := fakes(t, "")[0].Binary
	list, err := b.Tests(t.Context(), "Same|Other/Sub", "")
	if err != nil {
		t.Fatal(err)
	}
	if len(list) != 2 || list[0].Name != "TestOther" || list[1].Name != "TestSame" || b.Sub != "Sub" {
		t.Errorf("got %d tests, subtests %q", len(list), b.Sub)
	}
}

// Seeds have directories of their own, however large they are.
func TestFolders(t *testing.T) {
	s := fakes(t, "")[0].Binary.Scratch
	for _, seed := range []uint64{1, 0xd800, 0xd801, 1 << 40, 1<<40 + 1} {
		if _, err := s.Folder("p", "TestX", seed); err != nil {
			t.Error(err)
		}
	}
}

// The directory of a test has the same name in each run, and is gone afterwards.
func TestScratch(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	first, err := NewScratch()
	if err != nil {
		t.Fatal(err)
	}
	second, err := NewScratch()
	if err != nil {
		t.Fatal(err)
	}
	if first.Dir == second.Dir {
		t.Errorf("both use %s", first.Dir)
	}
	if err := first.Remove(); err != nil {
		t.Error(err)
	}
	third, err := NewScratch()
	if err != nil {
		t.Fatal(err)
	}
	if third.Dir != first.Dir {
		t.Errorf("got %s, want %s again", third.Dir, first.Dir)
	}
	for _, s := range []*Scratch{second, third} {
		if err := s.Remove(); err != nil {
			t.Error(err)
		}
	}
	if left, err := os.ReadDir(os.TempDir()); err != nil || len(left) > 0 {
		t.Errorf("left over: %v, %v", left, err)
	}
}
