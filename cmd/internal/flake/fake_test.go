package flake

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// TestMain is also a test binary that obeys the contract of a world, so that
// nothing need be built: a run of 1000 turns, in which each test fails for a
// reason of its own.
func TestMain(m *testing.M) {
	if os.Getenv("FAKE_WORLD") == "" {
		os.Exit(m.Run())
	}
	if slices.Contains(os.Args, "-test.list=.") {
		fmt.Println("TestSame\nBenchmarkSame\nTestOther\nTestSame\nTestÜberlauf\nok  \texample.com/m\t0.1s")
		os.Exit(0)
	}
	f := newFake()
	f.play()
	f.end("exit", 0)
}

const fakeTurns = 1000

// A fake is a run in a world, or in plain go test if it has no seed.
type fake struct {
	test     string
	seed     uint64
	inWorld  bool
	settings map[string]string
	random   *rand.Rand
	drawn    int
	report   strings.Builder
}

func newFake() *fake {
	f := &fake{settings: make(map[string]string)}
	for _, arg := range os.Args {
		if name, ok := strings.CutPrefix(arg, "-test.run=^"); ok {
			f.test = strings.TrimSuffix(name, "$")
		}
	}
	seed, ok := os.LookupEnv("IJONGO_SEED")
	f.inWorld = ok
	f.seed, _ = strconv.ParseUint(seed, 10, 64)
	for pair := range strings.SplitSeq(os.Getenv("IJONGO_WORLD"), ",") {
		key, value, _ := strings.Cut(pair, "=")
		f.settings[key] = value
	}
	f.random = rand.New(rand.NewPCG(f.seed, 1))
	fmt.Printf("=== RUN   %s\n", f.test)
	return f
}

// late reports whether a goroutine is late at this turn.
func (f *fake) late(turn int) bool {
	delays, _ := strconv.Atoi(f.settings["delays"])
	if f.random.IntN(1_000_000) >= delays {
		return false
	}
	f.drawn++
	if keep, ok := f.settings["keep"]; ok && !slices.Contains(parseSet(keep), f.drawn) {
		return false
	}
	fmt.Fprintf(&f.report, "delay\t%d\t%d\t%d\texample.com/m.serve\t/m/m.go:%d\texample.com/m.(*conn).read /m/m.go:7;example.com/m.serve /m/m.go:9\n",
		f.drawn, turn*1000, 5*time.Millisecond, turn)
	return true
}

// parseSet reads what Set.String has written.
func parseSet(s string) (set Set) {
	for part := range strings.SplitSeq(s, ".") {
		from, to, ranged := strings.Cut(part, "-")
		if !ranged {
			to = from
		}
		a, _ := strconv.Atoi(from)
		b, _ := strconv.Atoi(to)
		for n := a; n <= b; n++ {
			set = append(set, n)
		}
	}
	return set
}

// play runs the test.
func (f *fake) play() {
	early, last := false, false // somebody is late in the first half, in the last tenth
	for turn := range fakeTurns {
		late := f.late(turn)
		early = early || late && turn < fakeTurns/2
		last = last || late && turn >= fakeTurns*9/10
	}
	switch f.test {
	case "TestFine":
		fmt.Println("    m_test.go:3: as always")
	case "TestOne":
		f.failIf(last, "m_test.go:5: late")
	case "TestTwo":
		f.failIf(early && last, "m_test.go:9: late twice")
	case "TestOrder": // the order of the first half decides
		f.failIf(f.order()%3 == 1, "m_test.go:11: wrong order")
	case "TestMostly": // it passes in one order of three
		f.failIf(f.order()%3 != 2, "m_test.go:12: wrong order")
	case "TestDrawn": // one draw in eight fails, and a delay shifts the draws
		draw, _ := strconv.Atoi(f.settings["draws"])
		if early {
			draw += 7
		}
		f.failIf(draw%8 == 7, "m_test.go:22: unlucky")
	case "TestHasty": // it passes only if somebody is late
		f.failIf(!early, "m_test.go:21: too fast")
	case "TestWorld":
		f.failIf(f.inWorld, "m_test.go:13: no such thing in a world")
	case "TestBusy": // in plain go test it fails once, for another reason
		f.failIf(f.inWorld, "m_test.go:14: no such thing in a world")
		f.failIf(os.Mkdir("ran", 0o700) == nil, "m_test.go:16: too slow")
	case "TestLucky": // in plain go test it passes once
		f.failIf(f.inWorld || os.Mkdir("ran", 0o700) != nil, "m_test.go:18: mostly broken")
	case "TestSlowAndFine":
		f.failIf(f.inWorld, "m_test.go:20: no such thing in a world")
		time.Sleep(time.Hour)
	case "TestSlowWithSeed":
		if f.seed == 1 {
			time.Sleep(time.Hour)
		}
	case "TestBroken":
		f.failIf(true, "m_test.go:15: broken")
	case "TestLoose":
		fails := f.seed%4 > 0
		f.seed = uint64(time.Now().UnixNano()) // what is reported is never the same
		f.failIf(fails, "m_test.go:17: now and then")
	case "TestDeadlock":
		fmt.Println("goroutine 7 [chan receive]:\nexample.com/m.TestDeadlock(0x1)\n\t/m/m_test.go:19 +0x1\ntesting.tRunner(0x1)\n\t/go/src/testing/testing.go:1 +0x1")
		f.end("deadlock", 2)
	case "TestKernelPanics":
		f.crashIf(f.seed == 3, "panic: runtime error: index out of range [recovered, repanicked]", "internal/syscall.(*Kernel).callWrite")
	case "TestSchedulerPanics":
		f.crashIf(f.seed == 3, "fatal error: index out of range", "runtime.simChoose")
	case "TestNoThread":
		f.crashIf(f.seed == 3, "fatal error: newosproc", "example.com/m.serve")
	case "TestNoProcess":
		f.failIf(f.seed == 3, "m_test.go:23: fork/exec /bin/true: resource temporarily unavailable")
	case "TestPanics":
		f.crashIf(true, "panic: runtime error: index out of range", "example.com/m.serve")
	case "TestHang":
		time.Sleep(time.Hour)
	case "TestSkip":
		fmt.Println("--- SKIP: TestSkip (0.00s)")
		f.end("exit", 0)
	case "TestSlow":
		turn, _ := time.ParseDuration(f.settings["turn"])
		f.failIf(turn > 100*time.Microsecond, "m_test.go:21: too slow")
	}
	fmt.Printf("--- PASS: %s (0.00s)\n", f.test)
}

// order is the seed that the order of the goroutines comes from in the first
// half of the run.
func (f *fake) order() uint64 {
	turn, seed, ok := strings.Cut(f.settings["fork"], ".")
	if at, _ := strconv.Atoi(turn); !ok || at > fakeTurns/2 {
		return f.seed
	}
	seed, only, _ := strings.Cut(seed, ".")
	if only != "" && Choice(only) != Schedule {
		return f.seed
	}
	n, _ := strconv.ParseUint(seed, 10, 64)
	return n
}

// crashIf ends the run as the Go runtime does, in a function that the test has called.
func (f *fake) crashIf(crashes bool, message, function string) {
	if crashes {
		fmt.Printf("%s\n\ngoroutine 7 [running]:\n%s(0x1)\n\t/m/m.go:9 +0x1\nexample.com/m.Test(0x1)\n\t/m/m_test.go:19 +0x1\n", message, function)
		f.end("panic", 2)
	}
}

func (f *fake) failIf(failed bool, text string) {
	fmt.Println("    m_test.go:3: as always")
	if failed {
		fmt.Printf("    %s\n--- FAIL: %s (0.00s)\n", text, f.test)
		f.end("exit", 1)
	}
}

// end writes the report and ends the process.
func (f *fake) end(cause string, code int) {
	if f.inWorld {
		fmt.Fprintf(&f.report, "end\t%s\t%d\t%x\t%d\t%d\t%d\n", cause, code, f.seed, fakeTurns, time.Second, f.drawn)
		if err := os.WriteFile(os.Getenv("IJONGO_REPORT"), []byte(f.report.String()), 0o600); err != nil {
			panic(err)
		}
		if trace := os.Getenv("IJONGO_TRACE"); trace != "" {
			if err := os.WriteFile(trace, fmt.Appendf(nil, "1\t1\t0\tm.f m.go:1;\n2\t%d\t1000\tm.g m.go:%d;\n", f.order(), f.order()), 0o600); err != nil {
				panic(err)
			}
		}
	}
	os.Exit(code)
}
