//go:build go1.27

package probe

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
)

// A writtenStage is a stage as a user writes it. Its variables are numbers: those below nodeVariables are nodes.
type writtenStage struct {
	place       ID
	node, value int // variables, or none
	below       int // the value has to be less than this variable, which an earlier stage has bound; or none
	unless      []writtenStage
}

const (
	none          = -1
	nodeVariables = 2
	variables     = 5
)

var testPlaces = []ID{PlaceStart, PlaceCrash, PlaceRequest}

// A binding has the value of each variable plus 1, or 0.
type binding [variables]uint64

// fits is the plain meaning of a stage. It returns the binding with the stage's new variables.
func (s *writtenStage) fits(p *Passage, b binding) (_ binding, ok bool) {
	if p.Place != s.place || s.below != none && p.Values[0]+1 >= b[s.below] {
		return b, false
	}
	if isNew := s.node != none && b[s.node] == 0; isNew && slices.Contains(b[:nodeVariables], p.Node+1) {
		return b, false
	}
	for variable, value := range map[int]uint64{s.node: p.Node + 1, s.value: p.Values[0] + 1} {
		if variable == none {
			continue
		}
		if b[variable] != 0 && b[variable] != value {
			return b, false
		}
		b[variable] = value
	}
	return b, true
}

// markPassed tries every choice of passages for the stages, and sets passed[stage][index in the trace].
func markPassed(stages []writtenStage, trace []Passage, stage, previous int, b binding, passed [][]bool) {
	if stage == len(stages) {
		return
	}
	for i := previous + 1; i < len(trace); i++ {
		if previous >= 0 && trace[i].Moment == trace[previous].Moment {
			continue
		}
		if next, ok := stages[stage].fits(&trace[i], b); ok {
			passed[stage][i] = true
			markPassed(stages, trace, stage+1, i, next, passed)
		}
		for _, forbidden := range stages[stage].unless {
			if _, ok := forbidden.fits(&trace[i], b); ok {
				return
			}
		}
	}
}

// compile keeps each variable at its own index, and marks those that it binds.
func (s *writtenStage) compile(bound *[variables]bool) Stage {
	kept := func(variable int) Term { return Term{Op: TermKept, N: uint64(variable)} }
	compare := func(op TermOp, own Term, variable int) Part {
		return Part{Op: op, Args: []Term{own, kept(variable)}}
	}
	node, value := Term{Op: TermNode}, Term{Op: TermValue}
	stage := Stage{Place: s.place}
	for _, forbidden := range s.unless {
		own := *bound
		stage.Unless = append(stage.Unless, forbidden.compile(&own))
	}
	for variable := range variables {
		stage.Keep = append(stage.Keep, kept(variable))
		switch {
		case variable == s.node && bound[variable]:
			stage.Where = append(stage.Where, compare(TermEqual, node, variable))
		case variable == s.value && bound[variable]:
			stage.Parts = append(stage.Parts, compare(TermEqual, value, variable))
		case variable == s.node:
			stage.Keep[variable] = node
		case variable == s.value:
			stage.Keep[variable] = value
		case variable < nodeVariables && bound[variable] && s.node != none && !bound[s.node]:
			stage.Where = append(stage.Where, compare(TermDiffers, node, variable))
		}
	}
	if s.below != none {
		stage.Parts = append(stage.Parts, compare(TermLess, value, s.below))
	}
	for _, variable := range []int{s.node, s.value} {
		if variable != none {
			bound[variable] = true
		}
	}
	return stage
}

func drawStage(r *rand.Rand, bound [variables]bool) writtenStage {
	s := writtenStage{place: testPlaces[r.IntN(len(testPlaces))], node: r.IntN(nodeVariables+1) - 1, value: none, below: none}
	if r.IntN(2) == 0 {
		s.value = nodeVariables + r.IntN(variables-nodeVariables)
	}
	if variable := nodeVariables + r.IntN(variables-nodeVariables); bound[variable] && r.IntN(2) == 0 {
		s.below = variable
	}
	return s
}

// onlySuspicion replaces the suspicions of the matcher.
func onlySuspicion(t *testing.T, s *Suspicion) *track {
	forget := func() {
		matcher.tracks, matcher.suspicions = nil, nil
		clear(matcher.uses[:worldPlaces])
	}
	forget()
	t.Cleanup(forget)
	return matcher.add(s)
}

func TestMatcherAgreesWithReference(t *testing.T) {
	r := rand.New(rand.NewPCG(testseed.Of(1), 0))
	completed := 0
	for range 3000 {
		var stages []writtenStage
		var suspicion Suspicion
		var bound [variables]bool
		for i := range 1 + r.IntN(4) {
			s := drawStage(r, bound)
			for i > 0 && r.IntN(3) == 0 {
				s.unless = append(s.unless, drawStage(r, bound))
			}
			stages, suspicion.Stages = append(stages, s), append(suspicion.Stages, s.compile(&bound))
		}
		trace, moment := make([]Passage, 24), int32(1)
		for i := range trace {
			moment += min(r.Int32N(5), 1) // some passages are of one event
			trace[i] = Passage{Place: testPlaces[r.IntN(len(testPlaces))], Moment: moment, Node: r.Uint64N(3)}
			trace[i].Values[0] = r.Uint64N(3)
		}
		want, got := make([][]bool, len(stages)), make([][]bool, len(stages))
		for i := range stages {
			want[i], got[i] = make([]bool, len(trace)), make([]bool, len(trace))
		}
		markPassed(stages, trace, 0, -1, binding{}, want)
		onlySuspicion(t, &suspicion)
		for i := range trace {
			Run{}.Match(&trace[i], func(a Advance) { got[a.Stage][i] = got[a.Stage][i] || a.Distance == 0 })
		}
		if !slices.EqualFunc(got, want, slices.Equal) {
			t.Fatalf("stages %+v\ntrace %+v\npassed %v\nwant   %v", stages, trace, got, want)
		}
		if len(stages) > 2 && slices.Contains(want[len(stages)-1], true) {
			completed++
		}
	}
	if completed < 100 {
		t.Errorf("only %d traces complete a long suspicion", completed)
	}
}

func TestMatcherHasBoundedMemory(t *testing.T) {
	first := writtenStage{place: PlaceRequest, node: none, value: nodeVariables, below: none}
	second := writtenStage{place: PlaceStart, node: none, value: nodeVariables, below: none}
	var bound [variables]bool
	track := onlySuspicion(t, &Suspicion{Stages: []Stage{first.compile(&bound), second.compile(&bound)}})
	p := Passage{Place: PlaceRequest}
	next := func() {
		p.Moment++
		p.Values[0]++
		Run{}.Match(&p, nil)
	}
	for range MaxAttempts {
		next()
	}
	if allocations := testing.AllocsPerRun(10*MaxAttempts, next); allocations > 0 || len(track.steps[1].waiting.first) != MaxAttempts {
		t.Errorf("%d attempts wait, and a passage makes %v allocations", len(track.steps[1].waiting.first), allocations)
	}
}
