//go:build go1.27

package nodes

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// What needs goroutines is in testdata/script/nodes_testing.txtar.

func TestEndOfTest(t *testing.T) {
	cleaning := withOp(func(p *puppet, _ Request) {
		ctx := p.T().Context()
		p.T().Cleanup(func() { p.note("first") })
		p.T().Cleanup(func() {
			p.note("second: %v", ctx.Err())
			p.T().Cleanup(func() { p.note("third") })
		})
		p.note("x: %v", ctx.Err())
	})
	const cleaned = "a second: context canceled; a third; a first"
	outliving := func(c *puppets) {
		var first context.Context
		c.Op("x", func(p *puppet, _ Request) {
			if first == nil {
				first = p.T().Context()
				return
			}
			<-first.Done()
			p.note("%v, %v", first.Err(), p.T().Context().Err())
		})
	}
	counting := func(c *puppets) {
		cleaning(c)
		c.Always("all are up", func(up []*puppet) error { _ = up[2]; return nil })
	}
	late := withOp(func(p *puppet, _ Request) { p.T().Cleanup(func() { p.note("%v", p.T().Context().Err()) }) })
	testRules(t, []rule{
		{"order", cleaning, "do x on a; do mark on b", "a x: <nil>; b marks; " + cleaned},
		{"crash", cleaning, "do x on a; kill a for 0s", "a x: <nil>"},
		{"restart", cleaning, "do x on a; kill a for 0s; do x on a", "a x: <nil>; a x: <nil>; " + cleaned},
		{"c.Always misses no node", counting, "do x on a", "a x: <nil>; " + cleaned},
		{"the context after a crash", outliving, "do x on a; kill a for 0s; do x on a", "a context canceled, <nil>"},
		{"a context that only a cleanup asks for", late, "do x on a", "a context canceled"},
	})
	if got := playPuppets(cleaning, "do x on a; do decide n=1 on a; do decide n=2 on b"); strings.Contains(got, "first") {
		t.Errorf("a run that has failed gives %q", got)
	}
}

func assertZero(t testing.TB, n int) {
	t.Helper()
	if n != 0 {
		t.Errorf("got %d", n)
	}
}

// assertZeroOn asks for the testing.TB twice.
func assertZeroOn(p *puppet, n int) {
	p.T().Helper()
	assertZero(p.T(), n)
}

// expectCall is like the constructor of a mock.
func expectCall(t testing.TB) {
	t.Helper()
	t.Cleanup(func() {
		t.Helper()
		t.Error("missing call")
	})
}

func TestFailuresOfTests(t *testing.T) {
	for want, do := range map[string]func(*puppet){
		"got 1":              func(p *puppet) { assertZero(p.T(), 1) },
		"got 2":              func(p *puppet) { assertZeroOn(p, 2) },
		"a 1":                func(p *puppet) { p.T().Error("a", 1) },
		"b 2":                func(p *puppet) { p.T().Fatal("b", 2) },
		"c3":                 func(p *puppet) { p.T().Fatalf("c%d", 3) },
		"Fail is called":     func(p *puppet) { p.T().Fail() },
		"Fail is call.d":     func(p *puppet) { p.T().FailNow() },
		"the key .* space":   func(p *puppet) { p.T().Attr("a b", "c") },
		"the value .* break": func(p *puppet) { p.T().Attr("a", "b\n") },
		"b, false, false":    func(p *puppet) { p.T().Errorf("%s, %v, %v", p.T().Name(), p.T().Failed(), p.T().Skipped()) },
		"missing call":       func(p *puppet) { expectCall(p.T()) },
	} {
		got := playPuppets(withOp(func(p *puppet, _ Request) { do(p) }), "do x on b")
		if !regexp.MustCompile(`^no node fails its test, in nodes.TestFailuresOfTests.func\d+: on b, testing_test.go:\d+: ` + want + "$").MatchString(got) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestTestEndsAtOnce(t *testing.T) {
	for name, end := range map[string]func(testing.TB){
		"FailNow": testing.TB.FailNow,
		"SkipNow": testing.TB.SkipNow,
		"Skip":    func(t testing.TB) { t.Skip("why") },
		"Skipf":   func(t testing.TB) { t.Skipf("%s", "why") },
	} {
		var ended testing.TB
		do := func(p *puppet) {
			ended = p.T()
			end(ended)
			p.note("goes on")
		}
		for where, change := range map[string]func(*puppets){
			"node": func(c *puppets) { c.Op("x", func(p *puppet, _ Request) { do(p) }) },
			"check": func(c *puppets) {
				c.Op("x", func(*puppet, Request) {})
				c.Always("y", func(up []*puppet) error { do(up[0]); return nil })
			},
		} {
			notes, o, err := runPuppets(change, "do x on a")
			fails := name == "FailNow"
			if notes != nil || err != nil || (o.Failure != nil) != fails || ended.Failed() != fails || ended.Skipped() == fails {
				t.Errorf("%s in a %s: %q, %v, %v; failed: %v, skipped: %v", name, where, notes, o.Failure, err, ended.Failed(), ended.Skipped())
			}
		}
	}
}

func TestTestOfFaultyNode(t *testing.T) {
	failing := func(c *writers) {
		c.Op("x", func(w *writer, _ Request) {
			w.T().Fail()
			w.Send(0, letter{Round: 1})
			w.T().FailNow()
			w.Send(0, letter{Round: 2})
		})
	}
	testLiarRules(t, []liarRule{{"FailNow ends it", failing, "do x on c", "c>a 1"}})
}

func TestMistakesOfTests(t *testing.T) {
	for want, do := range map[string]func(testing.TB){
		"Setenv in a node":            func(t testing.TB) { t.Setenv("A", "b") },
		"Chdir in a node":             func(t testing.TB) { t.Chdir("/") },
		"env.Dir needs the simulator": func(t testing.TB) { t.TempDir() },
	} {
		if _, _, err := runPuppets(withOp(func(p *puppet, _ Request) { do(p.T()) }), "do x on a"); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestLogOfTest(t *testing.T) {
	var lines []string
	probe.Trace(func(line string) {
		if _, logged, ok := strings.Cut(line, "a| "); ok {
			lines = append(lines, strings.TrimSpace(logged))
		}
	})
	defer probe.Trace(nil)
	playPuppets(withOp(func(p *puppet, _ Request) {
		fmt.Fprint(p.T().Output(), "one ")
		fmt.Fprint(p.T().Output(), "line\nand a part")
		p.T().Log("x", "y", 1)
		p.T().Logf("%v", time.Second)
		p.T().Attr("key", "value")
		fmt.Fprint(p.T().Output(), "the rest")
	}), "do x on a")
	if got, want := strings.Join(lines, "; "), "one line; and a part; x y 1; 1s; key value; the rest"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
