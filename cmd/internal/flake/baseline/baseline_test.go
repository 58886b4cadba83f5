package baseline

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/flake"
)

func write(t *testing.T, name, text string) string {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestVersion1(t *testing.T) {
	f, err := Read("testdata/v1.txt")
	if err != nil {
		t.Fatal(err)
	}
	for e, want := range map[Entry]bool{
		{"example.com/m", "TestA", "race", flake.Fail, `t.Fatal("a b")`}:  true,
		{"example.com/m", "TestA", "stall", flake.Fail, `t.Fatal("a b")`}: true,
		{"example.com/m", "TestA", "race", flake.Fail, `t.Fatal("c")`}:    false,
		{"example.com/m", "TestB", "stall", flake.Timeout, "<-done"}:      true,
		{"example.com/m", "TestB", "race", flake.Timeout, "<-done"}:       false,
	} {
		if f.Has(e) != want {
			t.Errorf("%s is known: want %v", e, want)
		}
	}
	name, added := filepath.Join(t.TempDir(), "baseline"), Entry{"example.com/m", "TestC", "stall", flake.Killed, ""}
	if !f.Add(added) || f.Add(added) {
		t.Error("want it added once")
	}
	if err := f.Write(name); err != nil {
		t.Fatal(err)
	}
	if g, err := Read(name); err != nil || !g.Has(added) || !strings.HasPrefix(g.text, f.text) {
		t.Errorf("got %+v, %v", g, err)
	}
}

func TestOf(t *testing.T) {
	dir := t.TempDir()
	write(t, filepath.Join(dir, "m_test.go"), "package m\n\t\tt.Fatal(a,  b)\r\n")
	for _, c := range []struct {
		pos, message string
		delay        time.Duration
		want         string
	}{
		{"m_test.go:2", "7", time.Millisecond, "m TestX race fail t.Fatal(a, b)"},
		{"m_test.go:2", "7", time.Second, "m TestX stall fail t.Fatal(a, b)"},
		{"helper.go:2", "7", 0, "m TestX race fail helper.go"},
		{"", "goroutine 13 at 0xc0ff", 0, "m TestX race fail goroutine N at N"},
	} {
		f := &flake.Flake{Package: "m", Dir: dir, Test: "TestX", Needed: []flake.Disturbance{{For: c.delay}},
			Failure: flake.Failure{Outcome: flake.Fail, Pos: c.pos, Message: c.message}}
		if got := Of(f, flake.DefaultMaxDelay).String(); got != c.want {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
}

func TestRead(t *testing.T) {
	t.Chdir(t.TempDir())
	for text, want := range map[string]string{
		"\ufeff# ijongo baseline 1\r\nm TestA  race\tfail x\r\n": "",
		"# ijongo baseline 2\n":                                  "b:1:19: version 2 is unknown (upgrade ijongo)",
		"\n<<<<<<< HEAD\n":                                       "b:2:1: incomplete entry",
		"m TestA slow fail x":                                    `b:1:9: unknown cause "slow" (write race or stall)`,
		"m TestA race t.Fatal()":                                 `b:1:14: unknown outcome "t.Fatal()"`,
	} {
		f, err := Read(write(t, "b", text))
		if want == "" && (err != nil || !f.Has(Entry{"m", "TestA", "race", flake.Fail, "x"})) || want != "" && (err == nil || !strings.HasPrefix(err.Error(), want)) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}
