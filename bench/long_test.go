//go:build long

package main

import (
	"cmp"
	"flag"
	"os"
	"path/filepath"
	"testing"
	"time"
)

// The tests with the build tag long check properties of ijongo on many runs, and take from minutes to hours:
//
//	go test -tags long -timeout 0 -v ./bench -run TestLongBranches/register -runs 50

var (
	runsFlag = flag.Int("runs", 0, "check `N` runs or draws, instead of the number that the test chooses")
	seedFlag = flag.Uint64("from", 1, "begin with the seed or the draw `N`")

	soakTime    = flag.Duration("soak.time", 30*time.Minute, "kill campaigns for `D`")
	soakPackage = flag.String("soak.package", "./bench/raftsim", "search the harness in `DIR`, from the root of the repository")
	soakCorrect = flag.Bool("soak.correct", false, "the harness has no bug, so any failure is an error")
)

// TestLongVerdicts checks that no harmless trait of a small server hides a bug, or fails a search.
func TestLongVerdicts(t *testing.T) {
	checkVerdicts(t, int(*seedFlag), cmp.Or(*runsFlag, 30))
}

// TestLongSoak kills a campaign every few seconds, and checks that nothing is lost.
func TestLongSoak(t *testing.T) {
	dir, ijongo := prepareCommand(t)
	s := newSoakTest(ijongo, *soakPackage, filepath.Join(dir, "campaign"), 2, *seedFlag, os.Stdout)
	s.correct = *soakCorrect
	end := time.Now().Add(*soakTime)
	if err := s.run(t.Context(), func(*soakTest) bool { return time.Now().After(end) }, 4*time.Second); err != nil {
		t.Fatal(err)
	}
}
