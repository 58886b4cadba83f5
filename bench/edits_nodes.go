package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// This file tests a property of nodes: a shrunk scenario still fails after half a fix, and passes after a true fix.
// With -nodes N, each draw is one of the five small protocols in testdata/halves, with random sizes and timeouts.

const halvesSource = "bench/testdata/halves"

// A halfFix names a protocol in halvesSource, and one of its half fixes.
type halfFix struct{ protocol, name string }

var halfFixes = []halfFix{
	{"vote", "no-sync"}, {"vote", "sync-after-send"}, {"vote", "sync-by-timer"}, {"vote", "one-restart"}, {"vote", "more-nodes"},
	{"spread", "more-copies"}, {"spread", "more-retries"}, {"spread", "longer-deadline"},
	{"members", "longer-timeout"}, {"members", "one-pardon"},
	{"count", "larger-window"}, {"count", "one-duplicate"},
	{"copies", "one-more-copy"},
}

// newNodesDraw returns the draw with a number. The half fixes take turns, and the number seeds their sizes.
func newNodesDraw(number int) *sample {
	half := halfFixes[number%len(halfFixes)]
	return &sample{Number: number, Words: []string{half.protocol, half.name}, bug: half.protocol + "/" + half.name, ofNodes: true}
}

// runNodes makes n draws, from the number from on, and returns an error unless the property holds. All draws share
// their three builds.
func (t *editTrial) runNodes(ctx context.Context, from, n int) error {
	module := filepath.Join(t.dir, "halves")
	if err := errors.Join(os.RemoveAll(module), writeModule(module, halvesSource)); err != nil {
		return err
	}
	var draws []*sample
	for number := from; number < from+n; number++ {
		draws = append(draws, newNodesDraw(number))
	}
	p, err := t.find(ctx, module, fmt.Sprintf("nodes-%d-%d", from, n), draws)
	if err != nil {
		return err
	}
	if err := setStage(module, "withHalfFix"); err != nil {
		return err
	}
	if err := t.replayAround(ctx, p, func() error { return setStage(module, "withFix") }); err != nil {
		return err
	}
	return t.conclude(n, "half a fix", "repeat a draw with -nodes 1 -seed N")
}

// setStage selects the code of all protocols: with the bug, half a fix or the fix.
func setStage(module, stage string) error {
	return replaceInFile(filepath.Join(module, "protocols", "draw.go"), `const stage = \w+`, "const stage = "+stage)
}
