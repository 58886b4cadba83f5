package main

import (
	"os"
	"regexp"
	"strings"
)

// secretVariable matches names of variables whose values do not belong in a file that is shared.
var secretVariable = regexp.MustCompile(`(?i)TOKEN|SECRET|PASSW|CREDENTIAL|_KEY$`)

// recordVariables notes the variables that a cluster harness reads and that are set, so that its
// failures replay without them.
func (t *target) recordVariables() error {
	if !t.pkg.Simulated {
		return nil
	}
	names, err := t.variables()
	for _, name := range names {
		switch value, set := os.LookupEnv(name); {
		case !set || checkScenarioVariable(name) != nil:
		case secretVariable.MatchString(name):
			t.logf("the harness reads $%s, which may be a secret and is not recorded (set it to replay a failure)", name)
		default:
			t.info.Env = append(t.info.Env, name+"="+value)
		}
	}
	return err
}

// missingVariables returns the recorded variables that the user has not set.
func (t *target) missingVariables() (env []string) {
	for _, v := range t.info.Env {
		name, _, _ := strings.Cut(v, "=")
		if _, set := os.LookupEnv(name); !set && checkScenarioVariable(name) == nil {
			env = append(env, v)
		}
	}
	return env
}
