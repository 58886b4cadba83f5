package target

import (
	"os"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/secret"
)

// secrets returns what keeps the shell's variables out of the results of a binary, unless their values are recorded.
func (t *Target) secrets(binary string) *secret.Hider {
	h := secret.NewHider(secret.Public(binary, slices.Concat(t.Info.Env, t.Info.Set, []string{binary, t.Package.Dir})...))
	// A cluster gets a variable that its source reads even if the scenario has no line for it.
	given := t.optionalVariables()
	if t.Package.Simulated {
		given = slices.Concat(given, t.passedVariables())
	}
	for _, v := range os.Environ() {
		switch name, value, _ := strings.Cut(v, "="); {
		case slices.Contains(t.Info.Env, v):
		case slices.Contains(given, name):
			h.Add(name, value)
		default: // such as the password in GOPROXY
			h.AddCredentials(name, value)
		}
	}
	return h
}
