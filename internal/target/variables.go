package target

import (
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/project/untrusted"
)

// secretVariable matches names of variables whose values do not belong in a file that is shared.
var secretVariable = regexp.MustCompile(`(?i)TOKEN|SECRET|PASSW|CREDENTIAL|_KEY$`)

// RecordVariables notes the variables that a cluster harness reads and that are set, so that its
// failures replay without them.
func (t *Target) RecordVariables() error {
	if !t.Package.Simulated {
		return nil
	}
	names, err := t.variables()
	for _, name := range names {
		switch value, set := os.LookupEnv(name); {
		case set && describesHost(name):
			t.Logf("the harness reads $%s, but does not get the host's value (choose another name, or write the value in the harness)", name)
		case !set || untrusted.ConfiguresTools(name):
		case t.Scenario != nil && (t.Scenario.Digest != 0 || slices.ContainsFunc(t.Info.Env, func(v string) bool { return strings.HasPrefix(v, name+"=") })):
			// The scenario decides.
		case secretVariable.MatchString(name):
			t.Logf("the harness reads $%s, which may be a secret and is not recorded (set it to replay a failure)", name)
		default:
			t.Info.Env = append(t.Info.Env, name+"="+value)
		}
	}
	return err
}

// describesHost reports whether a variable means something on this host only, or may not stand in a scenario.
func describesHost(name string) bool {
	return untrusted.ConfiguresTools(name) || slices.Contains([]string{"USER", "LOGNAME", "PWD", "TMPDIR"}, name)
}

// passedVariables returns the names of the variables that a sealed cluster gets, and those of the host that it
// would get without its scenario. A scenario with a digest has recorded all that were set, except secrets.
func (t *Target) passedVariables() (passed, withheld []string) {
	for _, v := range t.Info.Env {
		name, _, _ := strings.Cut(v, "=")
		passed = append(passed, name)
	}
	read, _ := t.variables() // RecordVariables reports the error, and without the directory no process starts
	for _, name := range read {
		switch _, set := os.LookupEnv(name); {
		case !set || describesHost(name) || slices.Contains(passed, name):
		case t.Scenario != nil && t.Scenario.Digest != 0 && !secretVariable.MatchString(name):
			withheld = append(withheld, name)
		default:
			passed = append(passed, name)
		}
	}
	return passed, withheld
}

// variables returns the names of those that the harness reads.
func (t *Target) variables() ([]string, error) {
	if t.bundled != nil {
		return t.bundled.Fuzz.Variables, nil
	}
	return t.Package.Variables()
}

// harnessVariables returns the variables that the harness gets beside those of this process: all
// of a scenario, and of a campaign those that the user has not set. No build sees them.
func (t *Target) harnessVariables() (env []string) {
	for _, v := range t.Info.Env {
		name, _, _ := strings.Cut(v, "=")
		if _, set := os.LookupEnv(name); (!set || t.Scenario != nil) && !untrusted.ConfiguresTools(name) {
			env = append(env, v)
		}
	}
	return env
}

// noteVariables says so if a scenario has a variable that only a build would read, or lacks one of the host.
func (t *Target) noteVariables() {
	if _, withheld := t.passedVariables(); len(withheld) > 0 {
		t.Logf("the scenario was recorded without $%s, and is replayed without (to pass it on, add a line: env %s=VALUE)",
			strings.Join(withheld, " and $"), withheld[0])
	}
	for _, v := range t.Info.Env {
		if value, ok := strings.CutPrefix(v, "GOEXPERIMENT="); ok && value != os.Getenv("GOEXPERIMENT") {
			t.Logf("the variables of a scenario do not reach the build (set GOEXPERIMENT=%s in your shell)", quote.Shell(value))
		}
	}
}
