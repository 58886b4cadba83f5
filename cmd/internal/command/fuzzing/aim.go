package fuzzing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/rewrite"
	ijon "github.com/ijongo/ijongo/runtime"
)

// An Aim is the code at which -changed and -aim direct a search.
type Aim struct {
	Wanted      bool     // one of the two flags is given
	Places      int      // 0 is no error: a pull request may change only a comment, a test or a constant
	Annotations []string // the titles of the annotations at the places, most of which are generated
}

func aimOf(s folder.Setting, m *rewrite.Manifest) Aim {
	aim := Aim{Wanted: s.Changed != "" || len(s.Aims) > 0}
	places := map[string]bool{}
	for _, a := range m.Annotations {
		if aim.Wanted && a.Goal == ijon.ChangeGoal {
			aim.Annotations = append(aim.Annotations, string(a.Verb)+" "+a.Name)
			for _, pos := range a.Pos {
				places[pos] = true
			}
		}
	}
	aim.Places = len(places)
	return aim
}

// Missed returns the places that no run has reached, in the order of the source.
func (a Aim) Missed(why *advice.Why) (list []string) {
	if why == nil { // AFL++ does not say
		return nil
	}
	reached := map[string]bool{} // a condition has several annotations
	for _, y := range why.Yields {
		if slices.Contains(a.Annotations, y.Title()) {
			reached[y.Pos] = reached[y.Pos] || y.Reached()
		}
	}
	for pos, isReached := range reached {
		if !isReached {
			list = append(list, pos)
		}
	}
	slices.SortFunc(list, func(a, b string) int {
		file, line, column := cover.SplitPos(a)
		other, n, c := cover.SplitPos(b)
		return cmp.Or(strings.Compare(file, other), line-n, column-c)
	})
	return list
}
