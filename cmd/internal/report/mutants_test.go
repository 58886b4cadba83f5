package report

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/command/mutants"
)

func TestMutantsOfSeveralModules(t *testing.T) {
	r := &mutants.Report{Verdicts: []*mutants.Verdict{
		{Pos: "kv.go:1:1", Fate: mutants.Caught},
		{Pos: "kv.go:2:1", Fate: mutants.NeverReached, Executed: true},
		{Pos: "example.com/log@v1.0.0/log.go:1:1", Fate: mutants.NotNoticed},
	}}
	text := Mutants{}.Report(r)
	for _, want := range []string{"ran, but always did the same", "example.com/log  0 of 1 caught", "the main module  1 of 2 caught"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in\n%s", want, text)
		}
	}
	r.Verdicts = r.Verdicts[:2]
	if text := (Mutants{}).Report(r); strings.Contains(text, "by module") {
		t.Errorf("one module is split:\n%s", text)
	}
}
