package repro

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// TestFoundScenarios checks that the scenarios of docs/found.md parse and stay short.
// Replaying them would build whole servers.
func TestFoundScenarios(t *testing.T) {
	files, err := filepath.Glob("../../../../examples/*/found/*")
	if err != nil || len(files) == 0 {
		t.Fatalf("no scenarios in examples/*/found (error: %v)", err)
	}
	nested, err := filepath.Glob("../../../../examples/*/*/found/*")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range append(files, nested...) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Parse(text)
		if err != nil {
			t.Errorf("%s:%v", file, err)
			continue
		}
		maxSteps := 10
		if s.IsForNodes() { // they have no clients, so each request is a step
			maxSteps = 20
		}
		if n := len(s.Steps); n > maxSteps {
			t.Errorf("%s has %d steps, want at most %d", file, n, maxSteps)
		}
	}
}
