package main

import (
	"bytes"
	"runtime"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// prepareDraws changes to the root of the repository, and builds the command into a temporary directory.
func prepareDraws(t *testing.T) (dir, ijongo string) {
	if testing.Short() || runtime.GOOS != "linux" {
		t.Skip("searches simulated clusters")
	}
	dir = t.TempDir()
	t.Chdir("..")
	ijongo, err := buildCommand(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	return dir, ijongo
}

// TestVerdicts_Slow searches a few draws. The command searches hundreds.
func TestVerdicts_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	dir, ijongo := prepareDraws(t)
	var draws []*sample
	for number := 1; number <= 9; number++ {
		draws = append(draws, newDraw(number))
	}
	var out bytes.Buffer
	if err := judgeDraws(t.Context(), dir, ijongo, draws, &out); err != nil {
		t.Fatalf("%v\n%s", err, &out)
	}
}
