//go:build go1.27

package compiled

import (
	"strconv"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// StageName returns the name of the state at which a run passes the stage with an index, such as "votesTwice/2".
func StageName(s *probe.Suspicion, stage int) string { return s.Name + "/" + strconv.Itoa(1+stage) }

// NearName returns the name of the state whose records are the near misses of a stage.
func NearName(s *probe.Suspicion, stage int) string { return "near(" + StageName(s, stage) + ")" }

// GroupOf returns the Group of the triggers that wait for a stage at some place. It is never 0.
func GroupOf(place probe.ID) uint64 { return 1<<63 | uint64(uint32(place)) }

// stagesOf returns the states of a suspicion.
func stagesOf(s *probe.Suspicion, annotations []probe.Annotation) (all []declaredState) {
	for i, stage := range s.Stages {
		all = append(all, declaredState{
			Name: StageName(s, i), Group: GroupOf(stage.Place), Suspicion: s, Passed: 1 + i, Stage: &s.Stages[i], Clauses: s.Clauses,
		})
		hasGuard := stage.Place >= 0 && len(annotations[stage.Place].Guard) > 0
		if hasGuard || len(stage.Where)+len(stage.Parts) > 0 {
			all = append(all, declaredState{
				Name: NearName(s, i), AnyValue: true, Holds: true, Ranked: true, Near: true, Suspicion: s, Passed: i, Clauses: s.Clauses,
			})
		}
	}
	return all
}

// scoredStage returns the suspicion whose max or min an annotation records, and the number of that stage. It returns nil
// for any other annotation.
func scoredStage(suspicions []*probe.Suspicion, id probe.ID) (*probe.Suspicion, int) {
	for _, s := range suspicions {
		for i, stage := range s.Stages {
			if len(stage.Score) > 0 && stage.Record == id {
				return s, 1 + i
			}
		}
	}
	return nil, 0
}
