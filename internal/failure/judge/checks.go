package judge

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/simulator/abi"
)

// StaleScenarios is the default by which a scenario is no pass if it cannot be read, or if its check is gone.
// See [wire.Description.Has].
const StaleScenarios = "stale scenarios"

var (
	// builtIn matches the keys of the failures that a harness can have without clients and checks: failures of
	// its machines, and violated annotations.
	builtIn = regexp.MustCompile(`^((no|every) machine|the harness|always|agree|never|unreachable|eventually) `)

	// checkName matches plain words at the start of a key, after the verb of an annotation. Any other text may
	// have values in it.
	checkName = regexp.MustCompile(`^(?:always |agree |eventually )?([\pL' -]+)(?:$|[,:] )`)

	// unspelled matches the checks whose names a correct program need not contain. A fix may delete the code that
	// must not be reached, the command names a hang, and package workload composes the names of anomalies.
	unspelled = regexp.MustCompile(`^(never|unreachable) |^hang$| anomaly\b`)

	// violatedCall matches a call of Cluster.Violated, and the constant start of the name in it.
	violatedCall = regexp.MustCompile(`(?m)^\s*[^/\s].*\.Violated\(\s*(?:fmt\.Sprintf\()?(?:"([^"%\\]*))?`)
)

// requireCheck makes the pass of a scenario inapplicable if nothing could have reported its recorded failure.
func (j Judge) requireCheck(ctx context.Context, s *scenario.Scenario, v *Verdict) error {
	why := "the harness has no clients and no checks, so nothing could report %q (attach its workload again, or delete the scenario)"
	if s.OfNodes {
		if found, err := j.nodesMayReport(ctx, s, v.Outcome.Played.Checks); found || err != nil {
			return err
		}
		why = "the harness has no check %q (restore the check, write its present name, or delete the scenario)"
	} else if !j.lacksAllChecks(s) {
		if found, err := j.mayReport(s, v.Outcome.Played.Checks); found || err != nil {
			return err
		}
		why = "the harness has no check %q, and the code has no such message (restore the check, write its present name, or delete the scenario)"
	}
	v.CheckIsGone = true
	v.Result, v.Pos, v.Why = Inapplicable, s.PosOf("expect", s.Expect), fmt.Sprintf(why, s.Expect)
	return nil
}

func (j Judge) lacksAllChecks(s *scenario.Scenario) bool {
	return j.Unchecked && j.Has(wire.RemovedChecks) && s.Run != 0 && s.Expect != "" && !builtIn.MatchString(s.Expect)
}

// mayReport reports whether a harness that declares some checks may still fail as a scenario expects. In doubt
// it may. A passing run cannot tell, because many checks show only when they fail, so the name is also looked for
// in the programs and in the source.
func (j Judge) mayReport(s *scenario.Scenario, declared []string) (bool, error) {
	name, hasFailed := checkName.FindStringSubmatch(s.Expect), s.Run != 0 || s.Seeds > 0
	root, hasSource := module.Root(j.Dir)
	if j.Binary == "" || !hasSource || !j.Has(StaleScenarios) || !hasFailed || name == nil || unspelled.MatchString(s.Expect) {
		return true, nil
	}
	expected := func(check string) bool { return strings.HasPrefix(s.Expect, check) || strings.Contains(check, name[1]) }
	for _, item := range j.Items {
		declared = append(declared, item.Kind+" "+item.Name)
	}
	if found := slices.ContainsFunc(declared, expected); found || name[1] == wire.ForbiddenCheck { // which every program contains
		return found, nil
	}
	for _, programs := range []string{j.Binary, filepath.Join(filepath.Dir(j.Binary), abi.ProgramLink)} {
		if found, err := anyFile(programs, "", name[1], func(data []byte) bool { return bytes.Contains(data, []byte(name[1])) }); found || err != nil {
			return found, err
		}
	}
	return anyFile(root+string(filepath.Separator), ".go", s.Expect, func(source []byte) bool { // the separator follows a link
		return bytes.Contains(source, []byte(module.Runtime+"/cluster")) &&
			slices.ContainsFunc(violatedCall.FindAllSubmatch(source, -1), func(call [][]byte) bool { return expected(string(call[1])) })
	})
}

// A lookup is the search for a check in one version of a file.
type lookup struct {
	path, check    string
	size, modified int64
}

// lookups has the result of each lookup, because many scenarios expect the same check, and programs are large.
var lookups sync.Map

// anyFile reports whether a file with an extension has a check, at or below root. It leaves out vendored files and
// those that the go command ignores. They are copies of other code, such as the runtime that ijongo init writes.
func anyFile(root, ext, check string, matches func([]byte) bool) (found bool, err error) {
	err = filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrNotExist), errors.Is(err, fs.ErrPermission): // nothing has been built from it
			return nil
		case err != nil:
			return err
		case d.IsDir() && path != root && (d.Name()[0] == '.' || d.Name()[0] == '_' || d.Name() == "vendor" || d.Name() == "testdata"):
			return fs.SkipDir
		case found || d.IsDir() || d.Name()[0] == '.' || !strings.HasSuffix(path, ext):
			return nil
		}
		info, err := os.Stat(path)
		if err != nil {
			return err
		}
		once, _ := lookups.LoadOrStore(lookup{path, check, info.Size(), info.ModTime().UnixNano()}, sync.OnceValues(func() (bool, error) {
			data, err := os.ReadFile(path)
			return matches(data), err
		}))
		found, err = once.(func() (bool, error))()
		return err
	})
	return found, err
}
