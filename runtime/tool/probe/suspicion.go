//go:build go1.27

package probe

import (
	"fmt"
	"slices"
	"strings"
)

// A Suspicion is a seq whose stages are places: annotations anywhere in the program, or events of the world. The
// rewriter has compiled its names and conditions, so that only numbers are left. For example,
//
//	//ijon:seq twice: votes(term, first) on n ~> start on n ~> votes(term, second) on n if second != first
//
// has three stages. The first has no condition, and keeps the node and two values. The third has one condition on the
// node, and two on values.
//
// An attempt begins whenever the first stage is passed, and waits for the next stage. It still waits for that stage
// after passing it, because a later passage may have other values to keep.
type Suspicion struct {
	ItemSpec // its Goal is its Name, unless it has another
	Package  string
	Never    bool // a run fails if it passes the last stage
	Stages   []Stage
}

// The limits of suspicions.
const (
	MaxSuspicions = 7000 // of a program

	MaxStages = 12
	MaxValues = 4 // of a place
	MaxKept   = 8 // values and nodes that an attempt keeps at one time

	// MaxAttempts wait for one stage, if none makes another needless. Later ones are dropped, unless the suspicion is a
	// check. That has room for MaxFurtherAttempts, of which MaxAttempts may agree in the values that the stage demands.
	// A run in which a check drops an attempt is not decided.
	MaxAttempts        = 1024
	MaxFurtherAttempts = 1 << 16
)

// A Stage is a place with conditions. Those are evaluated in this order until one is false: Where, the parts of the
// annotation's own clause if, and Parts.
type Stage struct {
	Text  string     // as written
	Place ID         // an annotation, or an event such as PlaceStart
	Types []TermType // of the values of the place, as far as the stage has arguments
	Where []Part     // about the node
	Parts []Part     // about the values
	// Keep has what later stages need. Their terms of the kind TermKept are indexes of this list.
	Keep []Term
	// Unless has the places that end an attempt while it waits for this stage. They keep nothing, and have no Score.
	Unless []Stage

	// Score is empty, or has the quantity of a max or min. Record is then an annotation with that verb and the kind of
	// the quantity, which the matcher visits.
	Score  []Term
	Record ID
}

// MayBeOn reports whether the stage does not demand another node by its name.
func (s *Stage) MayBeOn(node string) bool { return !demandsOther(s.Where, TermNode, node) }

// MayBeOf reports whether a stage at a request or an answer does not demand another operation by its name.
func (s *Stage) MayBeOf(operation string) bool { return !demandsOther(s.Parts, TermValue, operation) }

// Admits reports whether a passage meets the conditions of a stage that needs no kept values, as a first stage does.
func (s *Stage) Admits(p *Passage) bool {
	_, margin := s.test(p, new([MaxKept]uint64), 0)
	return margin == 0
}

// demandsOther reports whether a condition demands that the node or the first value of a passage is another text.
func demandsOther(conditions []Part, operand TermOp, text string) bool {
	return slices.ContainsFunc(conditions, func(p Part) bool {
		isLiteral := p.Op == TermEqual && p.Args[0].Op == operand && p.Args[0].N == 0 && p.Args[1].Op == TermConst
		return isLiteral && p.Args[1].N != TextValue(text)
	})
}

// A Part is one of the conditions that && joins.
type Part struct {
	Text string
	Term
}

// The bins of a suspicion, and those of an annotation with a clause if, show how far the runs have got. Each stage
// has one bin that counts its passages, and then bins of the kind Info for what has kept runs from passing:
//
//	2/3 start on n
//	2/3 not on n        the first false condition of the attempt that has got furthest
//	2/3 ended by crash  an attempt has met a place of Unless
//	2/3 dropped         an attempt has passed, and there was no room for it
//
// An annotation has only one stage, and its names have no numbers.
const (
	missedWord  = "not "
	endedWord   = "ended by "
	droppedWord = "dropped"
)

// missedBins returns a bin for each condition.
func missedBins(prefix string, conditions []string) (bins []Bin) {
	for _, text := range conditions {
		bins = appendInfo(bins, prefix+missedWord+text)
	}
	return bins
}

// appendInfo adds a bin. Profiles are merged by the names of bins, so a repeated name gets a blank at its end.
func appendInfo(bins []Bin, name string) []Bin {
	for slices.ContainsFunc(bins, func(b Bin) bool { return b.Name == name }) {
		name += " "
	}
	return append(bins, Bin{Name: name, Kind: Info})
}

// stageBins returns the bins of the stage at an index.
func (s *Suspicion) stageBins(i int) []Bin {
	stage, prefix := &s.Stages[i], fmt.Sprintf("%d/%d ", i+1, len(s.Stages))
	bins := []Bin{{Name: prefix + stage.Text}}
	if s.Never && i == len(s.Stages)-1 {
		bins[0].Kind = Never
	}
	bins = append(bins, missedBins(prefix, slices.Concat(textsOf(stage.Where), guardOf(stage.Place), textsOf(stage.Parts)))...)
	for _, end := range stage.Unless {
		bins = appendInfo(bins, prefix+endedWord+end.Text)
	}
	return appendInfo(bins, prefix+droppedWord)
}

func textsOf(parts []Part) (texts []string) {
	for _, p := range parts {
		texts = append(texts, p.Text)
	}
	return texts
}

// guardOf returns the parts of the clause if of a place.
func guardOf(place ID) []string {
	if place < 0 {
		return nil
	}
	return injected.Annotations[place].Guard
}

// IsSuspicion reports whether the item is a seq of places, which belongs to no group.
func (i *Item) IsSuspicion() bool { return i.Kind == "seq" && i.Group == "" }

// StageBins are the bins of one stage, as indexes of [Item.Bins].
type StageBins struct {
	Text    string
	Passed  int
	Missed  []Reason // the conditions, in the order of their evaluation
	Ended   []Reason // the places that are forbidden since the previous stage
	Dropped int      // 0 for an annotation, which drops nothing
}

// A Reason is a bin that counts how often runs were kept from a stage.
type Reason struct {
	Text string
	Bin  int
}

// Stages returns the stages of a suspicion. Any other item has one stage, whose Missed are the parts of its clause if,
// and whose Passed is its first bin. It also works on an item of a profile.
func (i *Item) Stages() []StageBins {
	stages := []StageBins{{Text: i.Title()}}
	for k, bin := range i.Bins {
		name := strings.TrimRight(bin.Name, " ")
		if i.IsSuspicion() {
			_, name, _ = strings.Cut(name, " ")
		}
		last := &stages[len(stages)-1]
		switch {
		case bin.Kind != Info && i.IsSuspicion():
			stages = append(stages, StageBins{Text: name, Passed: k})
		case bin.Kind != Info:
		case strings.HasPrefix(name, missedWord):
			last.Missed = append(last.Missed, Reason{name[len(missedWord):], k})
		case strings.HasPrefix(name, endedWord):
			last.Ended = append(last.Ended, Reason{name[len(endedWord):], k})
		case name == droppedWord && i.IsSuspicion():
			last.Dropped = k
		}
	}
	if i.IsSuspicion() {
		return stages[1:]
	}
	return stages
}
