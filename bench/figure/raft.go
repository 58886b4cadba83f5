package figure

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/mutant"
	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// rulesFile has the faults that are injected into etcd/raft.
const rulesFile = "bench/mutants.rules"

// unmodifiedRaft is the name of the build without a fault.
const unmodifiedRaft = "unmodified"

// ofExample begins the name of a build whose harness is the example. All other builds have the simulator.
const ofExample = "example-"

// quiet makes the simulator pass the known violations of unmodified raft.
const quiet = "RAFT_KNOWN=pass"

// withBug returns a subject in which any failure is the bug.
func withBug(name, build string, env ...string) runner.Subject {
	anyFailure := []runner.Bug{{Name: name, Failure: "."}}
	return runner.Subject{Name: name, Build: runner.Build{Name: build}, Test: "FuzzRaft", Env: env, Bugs: anyFailure}
}

// harnessSubjects returns each fault of mutants.rules in the example and in the simulator.
func harnessSubjects() (list []runner.Subject, err error) {
	mutants, err := mutant.ReadFile(rulesFile)
	for _, m := range mutants {
		example := withBug(m.Name, ofExample+m.Name)
		example.Name += ", example"
		example.Set = Example
		example.Settings = []string{"stepdown=on"}
		example.Control = &runner.Build{Name: ofExample + unmodifiedRaft}

		simulator := withBug(m.Name, m.Name, quiet)
		simulator.Name += ", simulator"
		simulator.Set = Simulator
		simulator.Control = &runner.Build{Name: unmodifiedRaft}
		list = append(list, example, simulator)
	}
	return list, err
}

// copyRaft makes a new copy of the module and its harness below dir for each build that has no directory.
func copyRaft(ctx context.Context, dir string, subjects []runner.Subject) error {
	var builds []*runner.Build
	for i := range subjects {
		builds = append(builds, &subjects[i].Build, subjects[i].Control)
	}
	copies := map[string]string{} // by name
	for _, b := range builds {
		if b == nil || b.Dir != "" {
			continue
		}
		if copies[b.Name] == "" {
			example, err := copyMutant(ctx, filepath.Join(dir, "copies", b.Name), b.Name)
			if err != nil {
				return fmt.Errorf("copying %s: %w", b.Name, err)
			}
			copies[b.Name] = example
		}
		b.Dir = copies[b.Name]
	}
	return nil
}

// copyMutant returns the directory of the harness. A name that no fault has is the unmodified module.
func copyMutant(ctx context.Context, dir, name string) (example string, err error) {
	mutants, err := mutant.ReadFile(rulesFile)
	if err != nil {
		return "", err
	}
	harness := mutant.Simulator
	name, isExample := strings.CutPrefix(name, ofExample)
	if isExample {
		harness = mutant.Example
	}
	m := ordered.Find(mutants, func(m mutant.Mutant) bool { return m.Name == name })
	if err := os.RemoveAll(dir); err != nil {
		return "", err
	}
	return m.Copy(ctx, ".", harness, dir)
}
