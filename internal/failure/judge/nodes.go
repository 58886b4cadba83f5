package judge

import (
	"bytes"
	"context"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// endsProcess matches the keys of the ways in which a process ends.
var endsProcess = regexp.MustCompile(`^(fatal error|runtime|exit|signal|SIG[A-Z]+|hang|out of memory)\b| at \S+\.\S+$`)

// needsNoCheck matches the keys of panics and of the ways in which a process ends. It also matches the annotations
// that a fix may delete with their code.
var needsNoCheck = regexp.MustCompile(`^(panic|failed|never|unreachable)\b|` + endsProcess.String())

// isExpected returns a function that reports whether a scenario of nodes expects a check to fail.
func isExpected(s *scenario.Scenario) func(check string) bool {
	return func(check string) bool {
		return s.Expect != "" && (strings.HasPrefix(s.Expect, check) || strings.Contains(check, s.Expect))
	}
}

// nodesMayReport reports whether a harness of nodes can still fail as a scenario expects. Made has the checks of the
// scenario's own run. The binary tells nothing, because it always contains the names of the stock checks.
func (j Judge) nodesMayReport(ctx context.Context, s *scenario.Scenario, made []string) (bool, error) {
	expected := isExpected(s)
	for _, item := range j.Items {
		made = append(made, item.Kind+" "+item.Name)
	}
	if j.Binary == "" || s.Expect == "" || needsNoCheck.MatchString(s.Expect) || slices.ContainsFunc(made, expected) {
		return true, nil
	}
	// Env.Answer and its like need no declaration, and a fix may keep this scenario from calling them.
	for checks, err := range j.RandomChecks(ctx, s, repro.Others(j.Description)) {
		if err != nil || slices.ContainsFunc(checks, expected) {
			return err == nil, err
		}
	}
	root, hasSource := module.Root(j.Dir)
	if !hasSource {
		return false, nil
	}
	oracle, _, _ := strings.Cut(s.Expect, ", ")
	return anyFile(root+string(filepath.Separator), ".go", s.Expect, func(source []byte) bool { // it may call ijon.Violated
		return bytes.Contains(source, []byte(".Violated")) && bytes.Contains(source, []byte(`"`+oracle+`"`))
	})
}
