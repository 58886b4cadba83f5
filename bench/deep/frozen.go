package deep

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/mutant"
)

// A Bug is a row of a figure's table.
type Bug struct {
	Library  Library
	Name     string
	Set      string
	Random   Screening // with -x steer=off
	Swarm    Screening // with -x feedback=none
	Source   string    // the release that has the bug, or the commit that has fixed it
	Settings string    // NAME=VALUE, separated by spaces
	Failure  string    // a pattern for the text of its failures; "" matches any
	Evidence string    // a pattern for their timelines

	HasRule     bool // it is off unless Variable names it
	InSimulator bool // the specialized simulator has the bug too
}

// A Screening is what the random searches for a bug have spent and found.
type Screening struct {
	CPU   float64 // seconds
	Finds int
}

// Bugs returns the table of a figure. Root is the root of ijongo's repository.
func Bugs(root, figure string) ([]Bug, error) {
	libraries, err := Libraries(root)
	if err != nil {
		return nil, err
	}
	bugs, err := readTable(root, figure, func(b *Bug) []any {
		return []any{
			&b.Library.Name, &b.Name, &b.Set, &b.Random.CPU, &b.Random.Finds, &b.Swarm.CPU, &b.Swarm.Finds,
			&b.Source, &b.Settings, &b.Failure, &b.Evidence,
		}
	})
	for i := range bugs {
		b := &bugs[i]
		library := slices.IndexFunc(libraries, func(l Library) bool { return l.Name == b.Library.Name })
		if library < 0 {
			return nil, fmt.Errorf("%s.tsv: no library %s (add it to libraries.tsv)", figure, b.Library.Name)
		}
		b.Library = libraries[library]
		rules, err := b.Library.rules(root)
		if err != nil {
			return nil, err
		}
		rule := slices.IndexFunc(rules, func(m mutant.Mutant) bool { return m.Name == b.Name })
		b.HasRule = rule >= 0
		if !b.HasRule && b.Failure == "" {
			return nil, fmt.Errorf("%s.tsv: nothing identifies %s (give it a rule or a pattern)", figure, b.Name)
		}
		b.InSimulator = b.HasRule && b.Library.Simulator != "" && slices.ContainsFunc(rules[rule].Edits, isOutsideHarness)
	}
	return bugs, err
}

// isOutsideHarness reports whether an edit applies to the library or the simulator, and not to the example's harness.
func isOutsideHarness(e mutant.Edit) bool { return !strings.HasPrefix(e.File, "harness/") }

// readTable reads NAME.tsv into the fields that columns points to. A cell that is "-" or missing leaves its field zero.
func readTable[Row any](root, name string, columns func(*Row) []any) (rows []Row, err error) {
	file := filepath.Join(root, Dir, name+".tsv")
	text, err := os.ReadFile(file)
	for i, line := range strings.Split(string(text), "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		var row Row
		fields := columns(&row)
		for column, cell := range strings.SplitN(line, "\t", len(fields)) {
			if cell == "-" {
				continue
			}
			if field, isText := fields[column].(*string); isText {
				*field = cell
			} else if _, err := fmt.Sscanln(cell, fields[column]); err != nil {
				return nil, fmt.Errorf("%s:%d:1: column %d: %w", file, i+1, column+1, err)
			}
		}
		rows = append(rows, row)
	}
	return rows, err
}
