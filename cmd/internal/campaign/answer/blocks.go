package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/internal/base/counts"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Block is what the answer for some changed lines has beside the answer for any goal.
type Block struct {
	File      string
	Line, End int
	Place     string  // names it in AcceptedFile
	Between   *uint64 `json:",omitempty"` // the runs with a fault before it and a fault after it; nil without faults
	AtStart   bool    `json:",omitempty"` // it runs only before the first run, where nothing is counted
	Unseen    bool    `json:",omitempty"` // it has no probe, so no run can reach it

	Why string `json:",omitempty"` // no run has reached it
}

// Lines returns the position of the block, such as raft.go:99-103.
func (b *Block) Lines() string {
	if b.End > b.Line {
		return fmt.Sprintf("%s:%d-%d", b.File, b.Line, b.End)
	}
	return fmt.Sprintf("%s:%d", b.File, b.Line)
}

// addBlock completes the answer for a changed block.
func (s *Search) addBlock(a *Answer, q *funnel.Question, counted *wire.Funnel) {
	first, last := &s.Description.Items[q.Items[0]], q.Items[len(q.Items)-1]
	b := &Block{Place: first.Doc}
	b.File, b.Line, _ = cover.SplitPos(first.Pos)
	_, b.End, _ = cover.SplitPos(s.Description.Items[last].Pos)
	if engines.Of(s.Description).HasScenarios() {
		b.Between = new(counted.Between)
	}
	a.Block = b
	begun := runsFrom(counted, q.Last)
	_, unseen, _ := strings.Cut(first.Name, b.Place+revision.Unseen)
	_, unreached, _ := strings.Cut(first.Name, b.Place+revision.Unreached)
	switch end := q.Probes[len(q.Probes)-1]; {
	case a.Broken:
		a.Reached = max(begun, 1) // a failure of an earlier search is not among the runs
	case unseen != "" && revision.NamedPlace(b.Place) == "init": // the initializer of a variable
		b.AtStart, a.Asked = true, false
	case unseen != "":
		b.Why, b.Unseen = unseen, true
	case a.Reached > 0 || s.Code == nil:
	case begun > 0:
		b.Why = fmt.Sprintf("%s began it, but none got to its last statement or operand, in line %d", plural.Of(begun, "run"), b.End)
	default:
		stage := Stage{Stage: s.Item(last).Stages()[0]}
		s.explain(&stage, 0, end)
		b.AtStart = revision.NamedPlace(b.Place) == "init"
		switch {
		case stage.Branch == nil && unreached != "":
			b.Why, b.AtStart = unreached, false
		case stage.Branch != nil:
			obstacle := s.Code.withEarly(s.Description.Early).Obstacle(s.Code.Lines[end]...)
			countsStart := len(s.Description.Early) > 0 // a cluster does not, so only the name of the function tells
			b.Why, b.AtStart = cmp.Or(obstacle, stage.Branch).String(), obstacle == nil || b.AtStart && !countsStart
		case stage.Cause == neverRan: // the block may be only a part of its line
			b.Why = "no run has come to it"
		default:
			b.Why = stage.Cause
		}
		a.Asked = a.Asked && !b.AtStart
	}
}

// withEarly returns the code with some counters as if runs had hit them.
func (c *Code) withEarly(counters []int) *Code {
	with := *c
	with.Edges = slices.Clone(c.Edges)
	for _, n := range counters {
		if n < len(with.Edges) {
			with.Edges[n] = new(*with.Edges[n])
			with.Edges[n].Hits++
		}
	}
	return &with
}

// Blocks returns the answers for changed blocks, in the order of the source.
func Blocks(all []Answer) []Answer {
	blocks := ordered.Filter(all, func(a Answer) bool { return a.Block != nil })
	slices.SortStableFunc(blocks, func(a, b Answer) int {
		return cmp.Or(strings.Compare(a.Block.File, b.Block.File), a.Block.Line-b.Block.Line)
	})
	return blocks
}

// Others returns the answers that are not for changed blocks.
func Others(all []Answer) []Answer {
	return ordered.Filter(all, func(a Answer) bool { return a.Block == nil })
}

// Plus returns the answer for a block that further runs have been counted for, in this or another harness.
func (a Answer) Plus(more Answer) Answer {
	b := *a.Block
	if between := more.Block.Between; between != nil {
		b.Between = new(*between + *cmp.Or(b.Between, new(uint64)))
	}
	if b.Why == "" || more.Runs > a.Runs { // the longer search has got further
		b.Why = more.Block.Why
	}
	a.Goal = verdict.Goals{a.Goal}.Plus(verdict.Goals{more.Goal})[0]
	counts.Add(&a.Ends, &more.Ends)
	if b.AtStart = (b.AtStart || more.Block.AtStart) && a.Reached == 0; a.Reached > 0 {
		b.Why = ""
	}
	a.Block, a.Runs, a.Asked, a.Answer = &b, a.Runs+more.Runs, a.Asked && more.Asked, a.Goal.Answer()
	return a
}

// BlockReason says why a block has neither held nor broken.
func (a *Answer) BlockReason() string {
	switch {
	case a.Block.AtStart:
		return "it runs when the process starts, where no run counts it"
	case a.Answer == verdict.Undecided:
		return a.undecided()
	}
	return a.Block.Why
}

const reachBlock = "add an operation or a setting that leads there"

// blockDoubt is Doubt for some blocks that are open.
func blockDoubt(open []Answer) string {
	first := &open[0]
	fate, remedy := "never ran", reachBlock
	if first.Answer == verdict.Undecided {
		fate, remedy = "ran, but was not checked", "search longer, and fix or avoid what ends those runs"
	}
	text := fmt.Sprintf("the changed line %s %s: %s (%s, or accept the place in %s)", first.Block.Lines(), fate, first.BlockReason(), remedy, AcceptedFile)
	if b := first.Block; b.Unseen {
		text = fmt.Sprintf("the search cannot judge the change of %s: %s (test it in another way, and accept %s in %s)", b.File, b.Why, b.Place, AcceptedFile)
	}
	if len(open) > 1 {
		text += "; also open: " + plural.Of(len(open)-1, "other block")
	}
	return text
}
