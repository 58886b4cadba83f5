package flake

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

// judged returns the failures of a run that has printed a log and exited with a code.
func judged(r Run, code int, u usual) string {
	b := &Binary{GOROOT: "/go", Wall: time.Minute}
	r.Failure = b.judge(&r, &process{status: syscall.WaitStatus(code << 8)})
	if r.all = []Failure{r.Failure}; !r.Failed() {
		return string(r.Outcome)
	}
	r.judgeBy(u)
	var list []string
	for _, f := range r.all {
		if _, sub, ok := strings.Cut(f.Test, "/"); ok {
			list = append(list, sub+": "+f.String())
		} else {
			list = append(list, f.String())
		}
	}
	return strings.Join(list, "\n")
}

func TestJudge(t *testing.T) {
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
		code, _ := strconv.Atoi(c.code)
		if got := judged(Run{Test: "TestX", Log: c.log}, code, nil); got != c.want {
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
	if got, want := judged(Run{Test: "TestX", Log: log, Cause: "leaks"}, 1, nil), "m.go:5: leak: goroutines still running: 1 of TestX.func1 (m_test.go:3), 2 of New (m.go:5)"; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// A helper in another module says less than the line that calls it. But a goroutine may
// have no other calls.
func TestYours(t *testing.T) {
	b := &Binary{GOROOT: "/go"}
	locks, helper, test := Frame{"sync.f", "/go/src/sync/f.go:1"}, Frame{"m.Equal", "/home/me/go/pkg/mod/m@v1.2.3/m.go:2"}, Frame{"x.TestX", "/home/me/x_test.go:3"}
	if got := b.yours([]Frame{locks, helper, test}); got != test {
		t.Errorf("got %v", got)
	}
	if got := b.yours([]Frame{locks, helper}); got != helper {
		t.Errorf("got %v", got)
	}
}

// What a test also logs when it passes is not what is wrong.
func TestUsual(t *testing.T) {
	log := "    x_test.go:5: wrong\n    x_test.go:9: cleaned up\n--- FAIL: TestX (0.00s)\n"
	if got := judged(Run{Test: "TestX", Log: log}, 1, usual{"x_test.go:9": true}); got != "x_test.go:5: wrong" {
		t.Errorf("got %s", got)
	}
}

// A run that hangs in real time is ended, and so is what it has started.
func TestHang(t *testing.T) {
	test := fakes(t, "TestHang")[0]
	test.Binary.Wall = 300 * time.Millisecond
	r, err := test.run(t.Context(), World{})
	if err != nil {
		t.Fatal(err)
	}
	if got, want := r.Failure.Message, "still running after 300ms of real time"; r.Outcome != Killed || got != want {
		t.Errorf("got %s: %s, want %s", r.Outcome, got, want)
	}
}

// -run and -skip select as in go test. A package and its external tests may both have a test
// of one name. It is run once, and then both are.
func TestTests(t *testing.T) {
	for _, c := range []struct {
		run, skip string
		want      []string // the patterns of the tests
	}{
		{"", "", []string{"^TestOther$", "^TestSame$", "^TestÜberlauf$"}},
		{"berlauf", "", []string{"^TestÜberlauf$"}},
		{"Same|Other/Sub", "", []string{"^TestOther$/Sub", "^TestSame$"}},
		{"(Same|Other)/a/b", "", []string{"^TestOther$/a/b", "^TestSame$/a/b"}},
		{"Same/a|Same/[|/]|Other/b|Oth", "", []string{"^TestOther$", "^TestSame$/a|^TestSame$/[|/]"}},
		{"/a", "Other/b|berlauf", []string{"^TestOther$/a", "^TestSame$/a"}},
	} {
		list, err := fakes(t, "")[0].Binary.Tests(t.Context(), c.run, c.skip)
		var got []string
		for _, test := range list {
			got = append(got, test.pattern())
		}
		if err != nil || !slices.Equal(got, c.want) {
			t.Errorf("-run %s -skip %s: got %q, %v, want %q", c.run, c.skip, got, err, c.want)
		}
	}
	if _, err := fakes(t, "")[0].Binary.Tests(t.Context(), "a/*", ""); err == nil || !strings.HasPrefix(err.Error(), "-run a/*: ") {
		t.Errorf("got %v for a bad pattern", err)
	}
}

// Each subtest and each spec that fails is a failure of its own.
func TestSeveralFailures(t *testing.T) {
	const subtests = `=== RUN   TestX
=== RUN   TestX/a
=== PAUSE TestX/a
=== RUN   TestX/b
=== RUN   TestX/b/deep
    x_test.go:5: deep
=== RUN   TestX/c
    x_test.go:6: fine
=== CONT  TestX/a
    x_test.go:7: parallel
=== NAME  TestX
    x_test.go:9: cleaned up
--- FAIL: TestX (0.00s)
    --- FAIL: TestX/b (0.00s)
        --- FAIL: TestX/b/deep (0.00s)
    --- PASS: TestX/c (0.00s)
    --- FAIL: TestX/a (0.00s)
FAIL
`
	const ginkgo = "=== RUN   TestX\n•\n------------------------------\n" +
		"\x1b[38;5;9m• [FAILED] [0.001 seconds]\x1b[0m\n\x1b[0mReader \x1b[38;5;9m\x1b[1m[It] reads all\x1b[0m\n/src/r_test.go:9\n\n" +
		"  \x1b[38;5;9m[FAILED] Expected\n      <bool>: false\n  to be true\x1b[0m\n  In \x1b[1m[It]\x1b[0m at: /src/r_test.go:12 @ 01/01/26 00:00:00\n" +
		"------------------------------\n• [PANICKED] [0.000 seconds]\nWriter [BeforeEach] writes\n  [BeforeEach] /src/w_test.go:3\n  [It] /src/w_test.go:8\n\n" +
		"  [PANICKED] Test Panicked\n  In [BeforeEach] at: /src/w_test.go:4 @ 01/01/26 00:00:00\n--- FAIL: TestX (0.00s)\nFAIL\n"
	for log, want := range map[string]string{
		subtests: "b/deep: x_test.go:5: deep\na: x_test.go:7: parallel",
		ginkgo:   "Reader_reads_all: r_test.go:12: Expected <bool>: false to be true\nWriter_writes: w_test.go:4: Test Panicked",
	} {
		if got := judged(Run{Test: "TestX", Log: log}, 1, nil); got != want {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
	}
}

// A deadlock is placed in the subtest that waits, and in the tested module.
func TestDeadlockPlace(t *testing.T) {
	const runner = "testing.tRunner(...)\n\t/go/src/testing/testing.go:1 +0x1\n\n"
	const run = "testing.(*T).Run(...)\n\t/go/src/testing/testing.go:2 +0x1\n"
	log := "goroutine 1 [chan receive]:\n" + run + "m.TestMain(...)\n\t/m/m_test.go:3 +0x1\nmain.main()\n\t_testmain.go:1 +0x1\n\n" +
		"goroutine 7 [chan receive]:\n" + run + "m.TestX(...)\n\t/m/m_test.go:10 +0x1\n" + runner +
		"goroutine 8 [sync.WaitGroup.Wait]:\nerrgroup.(*Group).Wait(...)\n\t/mod/sync@v1.0.0/errgroup.go:5 +0x1\nm.TestX.func1(...)\n\t/m/m_test.go:12 +0x1\n" + runner
	if got := judged(Run{Test: "TestX", Log: log, Cause: "deadlock"}, 2, nil); !strings.HasPrefix(got, "m_test.go:12: deadlock") {
		t.Errorf("got %s", got)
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

func TestFrameString(t *testing.T) {
	for name, want := range map[string]string{
		"example.com/m.(*T).M":                                    "(*T).M",
		"example.com/m.(*T[...]).M":                               "(*T).M",
		"example.com/m.T[...].M.func1":                            "T.M.func1",
		"example.com/m.F[...].func2":                              "F.func2",
		"example.com/m.(*T[go.shape.map[string]net/url.URL]).Get": "(*T).Get",
	} {
		if got := (Frame{name, "/m/m.go:3"}).String(); got != want+" (m.go:3)" {
			t.Errorf("%s is shown as %s, want %s", name, got, want)
		}
	}
}
