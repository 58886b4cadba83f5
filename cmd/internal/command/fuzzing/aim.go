package fuzzing

import (
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// An Aim is the code at which -changed and -aim direct a search.
type Aim struct {
	Wanted      bool     // one of the two flags is given
	Blocks      int      // 0 is no error: a pull request may change only a comment or a test
	Annotations []string // the titles of the annotations at the blocks, most of which are generated
}

func aimOf(s folder.Setting, m *manifest.Manifest) Aim {
	aim := Aim{Wanted: s.Changed != "" || len(s.Aims) > 0}
	blocks := map[string]bool{}
	for _, a := range m.Annotations {
		if aim.Wanted && a.Goal == probe.ChangeGoal {
			aim.Annotations = append(aim.Annotations, string(a.Verb)+" "+a.Name)
		}
		if a.IsProbe() {
			blocks[strings.TrimSuffix(a.Name, probe.BlockBegins)] = true
		}
	}
	aim.Blocks = len(blocks)
	return aim
}
