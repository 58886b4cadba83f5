package figure

import (
	"fmt"
	"path/filepath"
	"regexp"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/internal/failure/judge"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// SmallDir has the small servers, and in its directory apart those that are set apart.
const SmallDir = "bench/small"

// Small returns the servers in a directory like [SmallDir]: each with its bug, and in the set Fixed
// without it. A server is a directory with a file fuzz_test.go.
func Small(dir string) (subjects []runner.Subject, err error) {
	var controls []runner.Subject
	for _, set := range []struct{ name, dir string }{{Tuning, dir}, {Apart, filepath.Join(dir, Apart)}} {
		tests, _ := filepath.Glob(filepath.Join(set.dir, "*", "fuzz_test.go")) // the pattern is well-formed
		for _, test := range tests {
			s, err := smallServer(filepath.Dir(test), set.name)
			if err != nil {
				return nil, err
			}
			subjects, controls = append(subjects, s), append(controls, fixedVariant(s))
		}
	}
	if len(subjects) == 0 {
		return nil, fmt.Errorf("%s has no server (run the command in the root of the repository)", dir)
	}
	return append(subjects, controls...), nil
}

func smallServer(dir, set string) (runner.Subject, error) {
	name := filepath.Base(dir)
	if set == Apart {
		name = Apart + "/" + name
	}
	bug := runner.Bug{Name: name, Stages: filepath.Join(dir, "testdata", "stages.ijon"), Scenario: filepath.Join(dir, "testdata", "bug.scenario")}
	s, err := judge.ReadScenario(bug.Scenario)
	if err != nil {
		return runner.Subject{}, err
	}
	if s.Expect == "" {
		return runner.Subject{}, s.Errorf(scenario.Pos{}, "the scenario does not say how the bug fails (add a line: expect \"TEXT\")")
	}
	bug.Failure = regexp.QuoteMeta(s.Expect)
	return runner.Subject{
		Name: name, Set: set, Build: runner.Build{Name: "small-" + name, Dir: dir}, Test: "FuzzServer",
		Bugs: []runner.Bug{bug}, Others: true, Hidden: set == Apart,
	}, nil
}

// fixedVariant returns the control of a small server. It keeps the bug, whose failure would be a find.
func fixedVariant(s runner.Subject) runner.Subject {
	s.Name, s.Set, s.Settings = s.Name+", fixed", Fixed, []string{"variant=fixed"}
	return s
}
