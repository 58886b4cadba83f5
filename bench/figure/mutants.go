package figure

import (
	"os"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/runner"
)

// CaughtFile has the mutants of hashicorp/raft that its harness catches, but only with faults: on each line a
// name, a tab, and the changed code.
const CaughtFile = "bench/testdata/caught.tsv"

// MutantChecks is the value of the harness's setting checks with which they were caught, and are sought.
const MutantChecks = "data"

// mutated is the build. It leaves out the files of raft that only its own tests use.
var mutated = runner.Build{Name: "hashicorp-mutants", Dir: "examples/hashicorp-raft", Skip: []string{"testing.go", "inmem_*.go"}}

// mutantSettings hide the known bugs of raft that need orders of an operator, and keep to one kind of log.
func mutantSettings(checks string) []string {
	return []string{"log=bbolt", "operator=off", "orders=scenarios", "checks=" + checks}
}

// MutantFlags returns the arguments of ijongo mutants for that harness.
func MutantFlags(checks string) []string {
	args := []string{"./" + mutated.Dir, "-only", "^github.com/hashicorp/raft@"}
	for _, pattern := range mutated.Skip {
		args = append(args, "-skip", pattern)
	}
	for _, setting := range mutantSettings(checks) {
		args = append(args, "-set", setting)
	}
	return args
}

// caughtSubjects returns one for each line of CaughtFile. Any failure is a find if its input passes without the mutant.
func caughtSubjects() (list []runner.Subject, err error) {
	text, err := os.ReadFile(CaughtFile)
	for line := range strings.Lines(string(text)) {
		name, _, _ := strings.Cut(line, "\t")
		list = append(list, runner.Subject{
			Name: name, Set: Mutants, Build: mutated, Test: "FuzzServers", Settings: mutantSettings(MutantChecks),
			Mutant: name, Bugs: []runner.Bug{{Name: name, Failure: "."}},
		})
	}
	return list, err
}
