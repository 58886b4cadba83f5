package target

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/project/untrusted"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
)

// Variables returns the sorted names of the environment variables that the source shows to be read. For a cluster
// that is the harness's package, because its machines get no others. Otherwise it is all packages that are not in the
// module cache.
func (t *Target) Variables(ctx context.Context) ([]string, error) {
	if t.bundled != nil || t.Package.Simulated {
		return t.clusterVariables()
	}
	l, err := t.Listing(ctx)
	if err != nil {
		return nil, err
	}
	var dirs []string
	for _, p := range l.Packages {
		if m := p.Module; m != nil && m.Path != module.Runtime && !golist.InCache(m) && !slices.Contains(dirs, p.Dir) {
			dirs = append(dirs, p.Dir)
		}
	}
	return build.Variables(dirs...)
}

// clusterVariables is like Variables for a cluster or a bundle, which need no go command.
func (t *Target) clusterVariables() ([]string, error) {
	if t.bundled != nil {
		return t.bundled.Fuzz.Variables, nil
	}
	return t.Package.Variables()
}

// RecordVariables notes which of the variables that the code reads are set. Any value may be a secret, so it records
// only the values of the listed variables.
func (t *Target) RecordVariables(ctx context.Context, listed []string) error {
	for _, name := range listed {
		if name == "" || strings.Contains(name, "=") {
			return errors.New("-env takes the name of a variable (set the variable in your shell, and write, for example: -env KV_ENGINE)")
		}
		if describesHost(name) {
			return fmt.Errorf("-env %s: it configures a tool or describes the host (choose another name, or leave out the flag)", quote.Line(name))
		}
	}
	read, err := t.Variables(ctx)
	i := &t.Info
	for _, name := range ordered.Distinct(slices.Concat(read, listed)) {
		value, set := os.LookupEnv(name)
		isListed := slices.Contains(listed, name)
		switch {
		case describesHost(name):
			if set && t.Package.Simulated {
				t.Logf("the harness reads $%s, but does not get the host's value (choose another name, or write the value in the harness)", name)
			}
		case set && isListed:
			i.Env = append(ordered.Filter(i.Env, func(v string) bool { return untrusted.VariableName(v) != name }), name+"="+value)
			i.Unset = ordered.Filter(i.Unset, func(v string) bool { return v != name })
		case t.records(name):
		case !set || t.withholdsOthers():
			i.Unset = append(slices.Clip(i.Unset), name)
		case value == "" && t.Package.Simulated: // it is no secret, and keeps the digest
			i.Env = append(slices.Clip(i.Env), name+"=")
		default:
			i.Env = append(slices.Clip(i.Env), name)
		}
	}
	return err
}

// records reports whether the settings say that a variable is set, or that it is not.
func (t *Target) records(name string) bool {
	return slices.Contains(t.Info.Unset, name) || slices.ContainsFunc(t.Info.Env, func(v string) bool { return untrusted.VariableName(v) == name })
}

// describesHost reports whether a variable means something on this host only, or may not stand in a scenario.
func describesHost(name string) bool {
	return untrusted.ConfiguresTools(name) || slices.Contains([]string{"USER", "LOGNAME", "PWD", "TMPDIR"}, name)
}

// replaysFailure reports whether the recorded variables take the place of the shell's.
func (t *Target) replaysFailure() bool { return t.Scenario != nil || t.ofFailure }

// withholdsOthers reports whether t is for the scenario of a cluster that has recorded all variables that were set.
func (t *Target) withholdsOthers() bool { return t.Scenario != nil && t.Scenario.Digest != 0 }

// withheldVariables returns the names of the shell's variables that a failure is replayed without.
func (t *Target) withheldVariables() []string {
	if !t.replaysFailure() {
		return nil
	}
	names := slices.Clone(t.Info.Unset)
	if t.withholdsOthers() {
		read, _ := t.clusterVariables() // without the directory no process starts
		names = append(names, slices.DeleteFunc(slices.Clone(read), t.records)...)
	}
	return slices.DeleteFunc(names, func(name string) bool { return !isSet(name) || describesHost(name) })
}

func isSet(name string) bool {
	_, set := os.LookupEnv(name)
	return set
}

// passedVariables returns the names of the variables that the machines of a cluster get.
func (t *Target) passedVariables() []string {
	read, _ := t.clusterVariables() // RecordVariables reports the error, and without the directory no process starts
	withheld := t.withheldVariables()
	passed := ordered.Filter(read, func(name string) bool {
		return isSet(name) && !describesHost(name) && !slices.Contains(withheld, name)
	})
	for _, v := range t.Info.Env {
		passed = append(passed, untrusted.VariableName(v))
	}
	return passed
}

// optionalVariables returns the names of the shell's variables that reach the code without a recorded value.
func (t *Target) optionalVariables() []string {
	if t.Package.Simulated {
		return rules.Unrecorded(t.Info.Env)
	}
	var names []string
	for _, v := range os.Environ() {
		if name := untrusted.VariableName(v); name != "" && !describesHost(name) && !slices.Contains(t.Info.Env, v) {
			names = append(names, name)
		}
	}
	return ordered.Distinct(names)
}

// harnessVariables returns the recorded values that the harness gets: all of a failure, and of a campaign those that
// the user has not set. No build sees them.
func (t *Target) harnessVariables() (env []string) {
	for _, v := range t.Info.Env {
		name, _, hasValue := strings.Cut(v, "=")
		if hasValue && (!isSet(name) || t.replaysFailure()) && !untrusted.ConfiguresTools(name) {
			env = append(env, v)
		}
	}
	return env
}

// NoteVariables says how the variables of a replay differ from those of the shell, or from those of its failure.
func (t *Target) NoteVariables() {
	if withheld := t.withheldVariables(); len(withheld) > 0 {
		t.Logf("the failure was recorded without $%s, and is replayed without (to pass it on, replace unset %s by env %[2]s=VALUE)",
			quote.Line(strings.Join(withheld, " and $")), quote.Line(withheld[0]))
	}
	if missing := slices.DeleteFunc(rules.Unrecorded(t.Info.Env), isSet); len(missing) > 0 {
		t.Logf("the search had $%s, which is not set now", quote.Line(strings.Join(missing, " and $")))
	}
	for _, v := range t.Info.Env {
		if value, ok := strings.CutPrefix(v, "GOEXPERIMENT="); ok && value != os.Getenv("GOEXPERIMENT") {
			t.Logf("the variables of a scenario do not reach the build (set GOEXPERIMENT=%s in your shell)", quote.Shell(value))
		}
	}
}
