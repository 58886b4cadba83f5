package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
)

// This file tests a property: after harmless edits, a shrunk scenario fails while its bug is there, and passes once
// it is fixed. At most a tenth of the scenarios may say instead that they no longer apply.
//
// A draw is the small replicated map of testdata/verdicts on one to three machines, with a random bug and random
// harmless traits (draws.go), such as a method DeleteNode that deletes a key; see newDraw. A round takes the
// shrunk scenarios of four draws, and makes two to six of 21 edits (edits.rules) and renames (edits_source.go). It
// replays the scenarios, deletes the code of the bugs, and replays them again. Five rounds share their scenarios. The
// slow tests make one round.

// timingBugs need a crash or a delay at the right moment, while clients write. So their scenarios name places in
// the code, which an edit can move. The scenarios of other bugs seldom do.
var timingBugs = []string{"truncate-first", "unlink-first", "leftover-file", "stale-copy", "no-fsync"}

// Builds and searches take most of the time, so both are shared.
const (
	drawsPerRound  = 4 // the size of a group of draws, which share a build and get the same edits
	roundsPerGroup = 5 // rounds that replay the same scenarios
)

// newBuggyDraw is like newDraw, but the draw always has a bug. A draw without a bug gets one of the timingBugs,
// and so does a quarter of the other draws. In all, half of the draws have a timing bug.
func newBuggyDraw(number int) *sample {
	d := newDraw(number)
	r := rand.New(rand.NewPCG(uint64(number), 1))
	if d.bug == "" || r.IntN(4) == 0 {
		d.Words = slices.DeleteFunc(d.Words, func(word string) bool { return word == d.bug })
		d.bug = timingBugs[r.IntN(len(timingBugs))]
		d.Words = append(d.Words, "set-workload", d.bug)
	}
	return d
}

// edits replays the scenarios of many draws after edits, and prints each scenario that gets a wrong verdict.
func edits(flags *flag.FlagSet) action {
	rounds := flags.Int("rounds", 25, fmt.Sprintf("make `N` rounds of %d draws", drawsPerRound))
	from := flags.Int("seed", 1, "begin with the round `N`, or with that draw of nodes")
	ofNodes := flags.Int("nodes", 0, "make `N` draws of nodes with half fixes, and no rounds")
	shrink := flags.Duration("shrink", 30*time.Second, "shrink each failure for at most this `time`")
	keep := flags.String("keep", "", "save the scenarios in `DIR`, and do not search again for those that are there")
	return withCommand(func(ctx context.Context, dir, ijongo string) error {
		t := &editTrial{dir: dir, ijongo: ijongo, kept: cmp.Or(*keep, filepath.Join(dir, "kept")), shrink: *shrink, w: os.Stdout}
		if *ofNodes > 0 {
			return t.runNodes(ctx, *from, *ofNodes)
		}
		return t.run(ctx, *from, *rounds)
	})
}

// An editTrial counts the verdicts of ijongo replay on edited servers.
type editTrial struct {
	dir, ijongo string
	kept        string // a directory with the testdata of each group that has been searched
	shrink      time.Duration
	w           io.Writer

	missed           int // draws whose bug the search has not found
	withBug, withFix exitCodes
}

// The exit codes of ijongo. Any other code is inconclusive.
const (
	exitPassed = 0
	exitFailed = 1
)

// exitCodes counts the verdicts of commands.
type exitCodes struct{ passed, failed, inconclusive int }

func (c *exitCodes) add(e ending) {
	switch e.code {
	case exitPassed:
		c.passed++
	case exitFailed:
		c.failed++
	default:
		c.inconclusive++
	}
}

func (c exitCodes) String() string {
	return fmt.Sprintf("%d fail, %d pass, %d are inconclusive", c.failed, c.passed, c.inconclusive)
}

// run makes the rounds, starting with the number from, and returns an error unless the property holds.
func (t *editTrial) run(ctx context.Context, from, rounds int) error {
	for number := from; number < from+rounds; number++ {
		if err := t.round(ctx, number); err != nil {
			return err
		}
	}
	return t.conclude(rounds*drawsPerRound, "the bug", "repeat a round with -seed N -rounds 1")
}

// conclude prints the counts of the draws, and returns an error unless the property holds. Flaw is what the code has
// before its fix.
func (t *editTrial) conclude(draws int, flaw, advice string) error {
	found := draws - t.missed
	fmt.Fprintf(t.w, "%d cases; left out because the bug was not found: %d\nwith %s: %v\nwith the fix: %v\n", found, t.missed, flaw, t.withBug, t.withFix)
	switch {
	case t.withBug.passed > 0 || t.withFix.failed > 0:
		return fmt.Errorf("some verdicts are wrong (%s)", advice)
	case 10*max(t.withBug.inconclusive, t.withFix.inconclusive) > found:
		return errors.New("more than a tenth of the verdicts are inconclusive")
	case t.missed > found:
		return errors.New("the searches have missed most bugs, so little was tested")
	}
	return nil
}

// round finds the bugs of a group of draws, edits the server, and replays their scenarios before and after the fix.
func (t *editTrial) round(ctx context.Context, number int) error {
	module := filepath.Join(t.dir, "edits") // one path for all rounds, which then share Go's build cache
	if err := errors.Join(os.RemoveAll(module), writeModule(module, verdictSource)); err != nil {
		return err
	}
	group := (number - 1) / roundsPerGroup
	var draws []*sample
	for i := range drawsPerRound {
		draws = append(draws, newBuggyDraw(group*drawsPerRound+i+1))
	}
	p, err := t.find(ctx, module, fmt.Sprint(group), draws)
	if err != nil {
		return err
	}
	if err := t.edit(module, number); err != nil {
		return err
	}
	return t.replayAround(ctx, p, func() error { return fixBugs(module) })
}

// replayAround replays the scenarios of a package before and after a fix, and records the verdicts.
func (t *editTrial) replayAround(ctx context.Context, p *drawnPackage, fix func() error) error {
	replay := func(d *sample) []string { return []string{"replay", "-q", d.scenario.Path} }
	withBug, err := p.each(ctx, t.ijongo, replay)
	if err != nil {
		return err
	}
	if err := fix(); err != nil {
		return err
	}
	withFix, err := p.each(ctx, t.ijongo, replay)
	if err != nil {
		return err
	}
	for i, d := range p.draws {
		t.record(d, withBug[i], withFix[i])
	}
	return nil
}

// find searches the draws of a group, unless that has been done. It returns their package, with the draws that
// have a scenario.
func (t *editTrial) find(ctx context.Context, module, group string, draws []*sample) (*drawnPackage, error) {
	p, err := writeDraws(module, draws)
	if err != nil {
		return nil, err
	}
	kept := filepath.Join(t.kept, group)
	if _, err = os.Stat(kept); errors.Is(err, fs.ErrNotExist) {
		err = t.search(ctx, p, kept)
	} else {
		err = os.CopyFS(filepath.Join(p.dir, "testdata"), os.DirFS(kept))
	}
	if err != nil {
		return nil, err
	}
	return p, t.readScenarios(p, draws)
}

// readScenarios gives each draw its saved scenario, and sets p.draws to the draws that have one.
func (t *editTrial) readScenarios(p *drawnPackage, draws []*sample) error {
	p.draws = nil
	for _, d := range draws {
		saved, unread := judge.Committed(p.dir, d.Test())
		switch {
		case len(unread) > 0:
			return errors.Join(unread...)
		case len(saved) == 0:
			t.missed++
			fmt.Fprintf(t.w, "draw %d: the search has not found %s\n", d.Number, d.bug)
		default:
			d.scenario = saved[0]
			p.draws = append(p.draws, d)
		}
	}
	return nil
}

// search finds and shrinks the bugs of a package, and copies its testdata to the directory kept.
func (t *editTrial) search(ctx context.Context, p *drawnPackage, kept string) error {
	endings, err := p.search(ctx, t.ijongo, t.shrink.String())
	if err != nil {
		return err
	}
	for i, e := range endings {
		if e.code != exitPassed && e.code != exitFailed {
			return fmt.Errorf("the search of draw %d:\n%s", p.draws[i].Number, e.output)
		}
	}
	if err := os.RemoveAll(filepath.Join(p.dir, ".ijongo")); err != nil { // replay as in a fresh clone
		return err
	}
	return os.CopyFS(kept, os.DirFS(filepath.Join(p.dir, "testdata")))
}

// edit makes the edits of a round.
func (t *editTrial) edit(module string, round int) error {
	all, err := harmlessEdits()
	if err != nil {
		return err
	}
	var names []string
	for _, e := range drawEdits(all, round) {
		if err := e.apply(module); err != nil {
			return err
		}
		names = append(names, e.name)
	}
	fmt.Fprintf(t.w, "round %d: %s\n", round, strings.Join(names, " "))
	return nil
}

// record counts and prints the two verdicts on a draw.
func (t *editTrial) record(d *sample, withBug, withFix ending) {
	t.withBug.add(withBug)
	t.withFix.add(withFix)
	fmt.Fprintf(t.w, "  draw %d: %s, steps: %d, triggers: %d; exit code %d before the fix, %d after it\n",
		d.Number, d.bug, len(d.scenario.Steps), len(d.scenario.States()), withBug.code, withFix.code)
	if withBug.code != exitFailed {
		fmt.Fprintf(t.w, "SHOULD FAIL:\n%s\n%s\n", d.scenario.Format(), withBug.output)
	}
	if withFix.code != exitPassed {
		fmt.Fprintf(t.w, "SHOULD PASS:\n%s\n%s\n", d.scenario.Format(), withFix.output)
	}
}
