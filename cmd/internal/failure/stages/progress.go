package stages

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Progress is how far the passing runs of a harness have got along a suspicion.
type Progress struct {
	*probe.Item
	harness repro.Harness
	stages  []probe.StageBins
	first   int // the number of the item's first bin, which a description leaves out

	hit      map[int]bool    // by the index of the item's bin
	edges    map[uint32]bool // that the runs have taken
	searched int             // runs
}

// Of returns the progress of no runs along the suspicion with a name, or nil if the harness has none.
func Of(h repro.Harness, name string) *Progress {
	first := 0
	for i := range h.Items {
		if item := &h.Items[i]; item.IsSuspicion() && item.Name == name {
			return &Progress{Item: item, harness: h.Touching(), stages: item.Stages(), first: first, hit: map[int]bool{}, edges: map[uint32]bool{}}
		}
		first += len(h.Items[i].Bins)
	}
	return nil
}

// Note adds a run, if it has passed and says what it has touched.
func (p *Progress) Note(o wire.Outcome) {
	if o.Ending != wire.OK || o.Touched == nil {
		return
	}
	for _, bin := range o.Touched.Bins {
		p.hit[int(bin)-p.first] = true
	}
	for _, edge := range o.Touched.Edges {
		p.edges[edge] = true
	}
}

// Passed returns how many stages the furthest run has passed.
func (p *Progress) Passed() (n int) {
	for n < len(p.stages) && p.hit[p.stages[n].Passed] {
		n++
	}
	return n
}

// IsComplete reports whether some run has passed all stages.
func (p *Progress) IsComplete() bool { return p.Passed() == len(p.stages) }

func (p *Progress) isCompleteIn(o wire.Outcome) bool {
	last := p.first + p.stages[len(p.stages)-1].Passed
	return o.Touched != nil && slices.Contains(o.Touched.Bins, uint32(last))
}

// Search makes up to so many runs of a search for the suspicion, which begins with a scenario of nodes. It returns the
// scenario of the first run that passes all stages and has a failure that counts, or nil. Its runs are seeded.
func (p *Progress) Search(ctx context.Context, from *scenario.Scenario, runs int, counts func(wire.Outcome) bool) (*scenario.Scenario, wire.Outcome, error) {
	request := wire.Request{Input: from.Format(), Seek: p.Goal}
	for range runs {
		o, err := repro.AskOne(ctx, p.harness, request)
		if err != nil || repro.Fatal(o.Ending) { // a new process would begin the same search again
			return nil, o, err
		}
		p.searched++
		p.Note(o)
		if o.Ending == wire.OK || !p.isCompleteIn(o) || !counts(o) {
			continue
		}
		drawn, err := repro.ParseReport(string(o.Input))
		if err != nil {
			return nil, o, err
		}
		s := drawn.Scenario
		s.Test, s.Build, s.Limit = from.Test, from.Build, from.Limit
		o, err = p.harness.Run(ctx, s.Format(), false)
		if err != nil || o.Ending != wire.OK && counts(o) {
			return s, o, err
		}
	}
	return nil, wire.Outcome{}, nil
}

// String says how far the runs have got.
func (p *Progress) String() string {
	n := p.Passed()
	search := ""
	if p.searched > 0 {
		search = fmt.Sprintf(", also in a search of %d runs", p.searched)
	}
	if p.IsComplete() {
		return fmt.Sprintf("runs pass all stages of %s without the failure%s", p.Name, search)
	}
	return fmt.Sprintf("no run passes stage %d of %d of %s, %q%s", n+1, len(p.stages), p.Name, p.stages[n].Text, search)
}

// IsTested reports whether the runs still test the suspicion. The first stage that they do not pass has to be the last
// of several, or one whose code still runs. If it is the first of several, only its last condition may be false.
func (p *Progress) IsTested() (bool, error) {
	n := p.Passed()
	isLast := n >= len(p.stages)-1
	switch {
	case n > 0 && isLast:
		return true, nil
	case n == 0 && !isLast: // it may be the bug's cause, such as "leads before its term is written"
		conditions := p.stages[0].Missed
		return len(conditions) > 0 && p.hit[conditions[len(conditions)-1].Bin], nil
	}
	lost := p.stages[n]
	if slices.ContainsFunc(slices.Concat(lost.Missed, lost.Ended), func(r probe.Reason) bool { return p.hit[r.Bin] }) {
		return true, nil
	}
	return p.runsFunctionOf(placeOf(lost))
}

// runsFunctionOf reports whether a run has entered the function around an annotation.
func (p *Progress) runsFunctionOf(annotation string) (bool, error) {
	program, err := outline.Read(p.harness.Executable)
	for _, a := range p.harness.Annotations {
		f := program.At(a.Pos)
		if a.StateName() == annotation && f != nil && slices.ContainsFunc(f.Counters, func(edge uint32) bool { return p.edges[edge] }) {
			return true, nil
		}
	}
	return false, err
}

// placeOf returns the name of a stage's place, without its package.
func placeOf(stage probe.StageBins) string {
	place := stage.Text[:strings.IndexAny(stage.Text+" ", " (")]
	return place[strings.LastIndexByte(place, '.')+1:]
}
