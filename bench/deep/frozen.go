package deep

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/bench/mutant"
)

// Figure8 is the bug of Figure 8 in the Raft paper.
const Figure8 = "commit-counts-earlier-term"

// A Bug is a row of the table LIBRARY.tsv, which was frozen before the search was tuned.
type Bug struct {
	Name  string
	Set   string    // reported, tuning, shallow, or spare for a bug that is not measured
	Steps Screening // the random searches over steps, with -x steer=off
	Bytes Screening // the random searches over bytes, with -x feedback=none

	InSimulator bool // the specialized simulator has the bug too
}

// A Screening is what the random searches for a bug have spent and found.
type Screening struct {
	CPU   float64 // seconds
	Finds int
}

// Bugs returns the frozen table of the library. Root is the root of ijongo's repository.
func (l Library) Bugs(root string) ([]Bug, error) {
	rules, err := l.rules(root)
	if err != nil {
		return nil, err
	}
	file := filepath.Join(root, Dir, l.Name+".tsv")
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var bugs []Bug
	for i, line := range strings.Split(string(text), "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		var b Bug
		if _, err := fmt.Sscanln(line, &b.Name, &b.Set, &b.Steps.CPU, &b.Steps.Finds, &b.Bytes.CPU, &b.Bytes.Finds); err != nil {
			return nil, fmt.Errorf("%s:%d:1: %w (write a name, a set and four numbers)", file, i+1, err)
		}
		rule := slices.IndexFunc(rules, func(m mutant.Mutant) bool { return m.Name == b.Name })
		if rule < 0 {
			return nil, fmt.Errorf("%s:%d:1: no rule %s (add it to %s.rules)", file, i+1, b.Name, l.Name)
		}
		b.InSimulator = l.Simulator != "" && slices.ContainsFunc(rules[rule].Edits, isOutsideHarness)
		bugs = append(bugs, b)
	}
	return bugs, nil
}

// isOutsideHarness reports whether an edit applies to the library or the simulator, and not to the example's harness.
func isOutsideHarness(e mutant.Edit) bool { return !strings.HasPrefix(e.File, "harness/") }
