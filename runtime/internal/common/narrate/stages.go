//go:build go1.27

package narrate

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// An Attempt is how far the latest run has got along a suspicion.
type Attempt struct {
	*probe.Suspicion
	Moments  []int32 // of the stages that it has passed; see [probe.Run.Furthest]
	IsSought bool
}

// IsComplete reports whether the attempt has passed all stages.
func (a Attempt) IsComplete() bool { return len(a.Moments) == len(a.Stages) }

// mostAttempts is how many suspicions a timeline marks, beside one that is sought.
const mostAttempts = 3

// Attempts returns those that are worth marking in the timeline of the latest run, the most telling first. They are the
// attempts that are complete or sought. If there are none, it is the one that has got furthest, unless that has passed
// only the first stage of one among several suspicions. Sought is the name or the goal of a suspicion, or "".
func Attempts(sought string) []Attempt {
	var begun []Attempt
	suspicions := probe.Run{}.Suspicions()
	for i, s := range suspicions {
		isSought := sought != "" && (s.Name == sought || s.Goal == sought)
		isDeclared := s.Pos != "" // otherwise it stands for a cover that is sought
		if moments := (probe.Run{}).Furthest(i); moments != nil && isDeclared && (isSought || !s.Observe) {
			begun = append(begun, Attempt{s, moments, isSought})
		}
	}
	slices.SortStableFunc(begun, func(a, b Attempt) int { return cmp.Or(b.rank()-a.rank(), len(b.Moments)-len(a.Moments)) })
	n := 0
	for n < min(len(begun), mostAttempts) && begun[n].rank() > 0 {
		n++
	}
	if n == 0 && len(begun) > 0 && (len(begun[0].Moments) > 1 || len(suspicions) == 1) {
		n = 1
	}
	wanted := slices.IndexFunc(begun, func(a Attempt) bool { return a.IsSought })
	if wanted >= n {
		return append(begun[:n], begun[wanted])
	}
	return begun[:n]
}

func (a Attempt) rank() int {
	switch {
	case a.IsComplete() && a.Never: // it has failed the run
		return 4
	case a.IsComplete() && a.IsSought:
		return 3
	case a.IsComplete():
		return 2
	case a.IsSought:
		return 1
	}
	return 0
}

var keptName = regexp.MustCompile(`^\pL\w*$`)

// Mark returns the line for the stage at an index, which p has passed. For example:
//
//	passes stage 1 of 3 of votesTwice: votes(term, first) on n, with term=2 first=1
//
// It leaves out values that are hashes.
func (a Attempt) Mark(stage int, p *probe.Passage) string {
	text, types := a.Stages[stage].Text, a.Stages[stage].Types
	var values []string
	for i, name := range argumentsOf(text) {
		isName := keptName.MatchString(name) && name != "true" && name != "false"
		if isName && i < len(types) && types[i] != probe.TypeHash {
			values = append(values, fmt.Sprintf("%s=%v", name, valueOf(types[i], p.Values[i])))
		}
	}
	if values != nil {
		text += ", with " + strings.Join(values, " ")
	}
	return fmt.Sprintf("passes stage %d of %d of %s: %s", stage+1, len(a.Stages), a.Name, text)
}

// valueOf returns the number that has some bits in a passage.
func valueOf(t probe.TermType, bits uint64) any {
	switch {
	case t == probe.TypeFloat32:
		return float32(math.Float64frombits(bits))
	case t == probe.TypeFloat64:
		return math.Float64frombits(bits)
	case t.IsSigned():
		return int64(bits)
	}
	return bits
}

// argumentsOf returns the arguments of the place in the text of a stage, up to the first comma within a string.
func argumentsOf(stage string) (args []string) {
	place, rest, _ := strings.Cut(stage, "(")
	if strings.Contains(place, " ") { // the parenthesis is in a condition
		return nil
	}
	list, _, _ := strings.Cut(rest, ")")
	for arg := range strings.SplitSeq(list, ",") {
		if len(args) == probe.MaxValues || strings.Count(arg, `"`)%2 != 0 {
			break
		}
		args = append(args, strings.TrimSpace(arg))
	}
	return args
}
