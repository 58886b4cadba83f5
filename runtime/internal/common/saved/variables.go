//go:build go1.27

package saved

import (
	"errors"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// envChild is set in a process that RunWithout has started.
const envChild = "IJONGO_WITHOUT"

// shell is the environment before the tests have changed it.
var shell = os.Environ()

// Lacking returns the name of the first variable that the shell does not have, or "". Env has NAME=VALUE, or NAME
// alone for any value.
func Lacking(env []string) string {
	names := ordered.Map(shell, nameOf)
	for _, v := range env {
		if !slices.Contains(shell, v) && !slices.Contains(names, v) {
			return nameOf(v)
		}
	}
	return ""
}

// RunWithout repeats a test in a process without some variables, if the shell has any of them. A package may have read
// them during its initialization, so it is too late to unset them here. It reports whether it has done so. The error
// has the output of a test that has failed.
func RunWithout(t *testing.T, names []string) (ran bool, err error) {
	env := slices.DeleteFunc(slices.Clone(shell), func(v string) bool { return slices.Contains(names, nameOf(v)) })
	if len(env) == len(shell) || os.Getenv(envChild) != "" {
		return false, nil
	}
	if Skips() {
		t.Skip("the failure was saved without $" + strings.Join(names, " and $"))
	}
	program, err := os.Executable()
	if err != nil {
		return true, err
	}
	cmd := exec.Command(program, "-test.run=^"+strings.ReplaceAll(regexp.QuoteMeta(t.Name()), "/", "$/^")+"$", "-test.v")
	cmd.Env = append(env, envChild+"=1")
	printed, err := cmd.CombinedOutput()
	if err == nil && strings.Contains(string(printed), "--- PASS: "+t.Name()+" ") {
		return true, nil
	}
	return true, errors.New("the failure was saved without $" + strings.Join(names, " and $") + ", and so its test does not pass:\n" + string(printed))
}

func nameOf(variable string) string { return strings.SplitN(variable, "=", 2)[0] }
