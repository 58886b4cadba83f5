package target

import (
	"os"
	"regexp"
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
		case !set || untrusted.ConfiguresTools(name):
		case secretVariable.MatchString(name):
			t.Logf("the harness reads $%s, which may be a secret and is not recorded (set it to replay a failure)", name)
		default:
			t.Info.Env = append(t.Info.Env, name+"="+value)
		}
	}
	return err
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

// noteBuildVariables says so if a scenario has a variable that only a build would read.
func (t *Target) noteBuildVariables() {
	for _, v := range t.Info.Env {
		if value, ok := strings.CutPrefix(v, "GOEXPERIMENT="); ok && value != os.Getenv("GOEXPERIMENT") {
			t.Logf("the variables of a scenario do not reach the build (set GOEXPERIMENT=%s in your shell)", quote.Shell(value))
		}
	}
}
