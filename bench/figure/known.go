package figure

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// knownFile has a line for each bug of a released version. Its comment describes the fields.
const knownFile = "bench/systems.csv"

// A knownBug is a line of that file.
type knownBug struct {
	name       string
	harness    []string // directory, fuzz function, and variables
	modules    []string // that have the version
	has, fixed string   // versions
	failure    string
	aims       []string
}

// unfixed stands for the fixed version if there is none.
const unfixed = "open"

// readKnown returns a subject for each bug in a file, and after it one for the fixed version.
func readKnown(file string) (subjects []runner.Subject, err error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	r := csv.NewReader(f)
	r.Comment, r.TrimLeadingSpace, r.FieldsPerRecord = '#', true, 7
	errorAt := func(field int, err error) error {
		line, column := r.FieldPos(field)
		return fmt.Errorf("%s:%d:%d: %w", file, line, column, err)
	}
	for {
		fields, err := r.Read()
		if errors.Is(err, io.EOF) {
			return subjects, nil
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w (write bug, directory and function, modules, version, fixed version, what fails, functions to aim at)", file, err)
		}
		b := knownBug{fields[0], strings.Fields(fields[1]), strings.Fields(fields[2]), fields[3], fields[4], fields[5], strings.Fields(fields[6])}
		if len(b.harness) < 2 || len(b.modules) == 0 {
			return nil, errorAt(1, errors.New("no harness or no module (write directory and function, and then modules)"))
		}
		if _, err := regexp.Compile(b.failure); err != nil {
			return nil, errorAt(5, err)
		}
		subjects = append(subjects, b.subject(b.name, Released, b.has, b.fixed))
		if b.fixed != unfixed {
			subjects = append(subjects, b.subject(b.name+", fixed", Fixed, b.fixed, b.has))
		}
	}
}

// subject returns one version. Its change is the difference from the other one.
func (b *knownBug) subject(name, set, version, other string) runner.Subject {
	s := runner.Subject{Name: name, Set: set, Test: b.harness[1], Aims: b.aims, Bugs: []runner.Bug{{Name: name, Failure: b.failure}}}
	s.Build = runner.Build{Name: strings.TrimPrefix(b.harness[0], "examples/"), Dir: b.harness[0]}
	for _, m := range b.modules {
		s.Build.Name += " " + path.Base(m) + " " + version
		s.Build.With = append(s.Build.With, m+"@"+version)
	}
	if other != unfixed {
		s.Changed = b.modules[0] + "@" + other
	}
	for _, variable := range b.harness[2:] {
		switch key, value, _ := strings.Cut(variable, "="); key {
		case wire.EnvSet:
			s.Settings = append(s.Settings, value)
		case wire.EnvKnown:
			s.Known = value
		default:
			s.Env = append(s.Env, variable)
		}
	}
	return s
}

// rates has how many runs a find takes.
func (r *report) rates() []*table {
	t := r.byArm("Finds in all runs, and the CPU seconds for a find. A campaign ends at its find.", "bug", "set")
	for _, s := range r.subjects {
		t.row(r.cells(&s, func(list runner.Records) string { return rate(list, s.Bugs[0].Name) }, s.Name, s.Set)...)
	}
	return []*table{t, r.totals(), r.bugSpeedups()}
}

func rate(list runner.Records, bug string) string {
	var all runner.Cost
	for _, r := range list {
		all.CPU, all.Runs = all.CPU+r.Spent.CPU, all.Runs+r.Spent.Runs
	}
	n := finds(costs(list, ofBugs.until, bug))
	if n == 0 {
		return fmt.Sprintf("0 of %d", all.Runs)
	}
	return fmt.Sprintf("%d of %d, %.0f s", n, all.Runs, all.CPU/float64(n))
}
