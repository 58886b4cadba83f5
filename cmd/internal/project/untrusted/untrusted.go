// Package untrusted checks build settings that were read from a file.
//
// Scenarios and campaign directories come attached to bug reports. Their settings become
// arguments of the go command and of git, so each has to be of the form that its flag
// documents: none can be taken for another flag. Flags that the user types are not checked.
package untrusted

import (
	"fmt"
	"regexp"
	"strings"

	"golang.org/x/mod/module"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Refusal is a setting that may not be used.
type Refusal struct {
	Key, Value string // as in a line of a scenario
	why        string
}

func (r *Refusal) Error() string {
	if r.Key == "env" { // whose value may be a secret
		return fmt.Sprintf("env %s: %s", VariableName(r.Value), r.why)
	}
	return fmt.Sprintf("%s %.80q: %s", r.Key, r.Value, r.why)
}

// VariableName returns the name in NAME=VALUE, or in NAME alone.
func VariableName(variable string) string {
	name, _, _ := strings.Cut(variable, "=")
	return name
}

// A rule is the form of one setting.
type rule struct {
	key    string
	values []string
	valid  func(value string) bool
	why    string
}

// rulesOf returns the settings of b with their forms. It leaves out skip and known, which no other program sees,
// and annotations, which names files.
func rulesOf(b scenario.Build) []rule {
	return []rule{
		{"tags", []string{b.Tags}, tags.MatchString,
			"a tag has only letters, digits, _ and . (write, for example: tags purego,netgo)"},
		{"with", b.With, isVersion,
			"not a version of a module (write, for example: with example.com/kv@v1.2.3)"},
		{"instrument", []string{b.Instrument}, arePatterns,
			"not a list of package patterns (write, for example: instrument example.com/kv/...)"},
		{"aim", b.Aims, isFunction,
			"not a function (write, for example: aim example.com/kv.(*Log).Append)"},
		{"changed", []string{b.Changed}, isChange,
			"not a revision, a patch or MODULE@VERSION (write, for example: changed v1.2.0)"},
		{"env", b.Env, func(v string) bool { return !ConfiguresTools(VariableName(v)) },
			"a scenario cannot configure the tools (set it in your shell)"},
	}
}

// Check returns the first setting that may not be used, or nil.
func Check(b scenario.Build) *Refusal {
	for _, r := range rulesOf(b) {
		for _, value := range r.values {
			if value != "" && !r.valid(value) {
				return &Refusal{r.key, value, r.why}
			}
		}
	}
	return nil
}

var (
	tags     = regexp.MustCompile(`^[\pL\p{Nd}_.,]*$`)
	query    = regexp.MustCompile(`^[<>]?=?\w[\w.+/-]*$`) // a version, commit, branch or comparison
	argument = regexp.MustCompile(`^[^-\pC][^\pC]*$`)

	// tools has the variables of Go, of ijongo, and those by which a process finds programs and libraries.
	tools = regexp.MustCompile(`^(PATH|HOME|CC|CXX|AR|FC|PKG_CONFIG|BASH_ENV|ENV|GCONV_PATH|GLIBC_TUNABLES|GO[A-Z0-9]+|(CGO|LD|DYLD|GIT|SSH|XDG|IJONGO)_.*)$`)
)

func isVersion(s string) bool {
	path, version, _ := strings.Cut(s, "@")
	return module.CheckImportPath(path) == nil && query.MatchString(version)
}

// arePatterns also refuses the queries of go/packages, such as file=x.go.
func arePatterns(s string) bool {
	for pattern := range strings.SplitSeq(s, ",") {
		if !argument.MatchString(pattern) || strings.Contains(pattern, "=") {
			return false
		}
	}
	return true
}

func isFunction(s string) bool {
	_, _, ok := annot.SplitFunc(s)
	return ok
}

func isChange(s string) bool {
	if change.Module(s) != "" {
		return isVersion(s)
	}
	return argument.MatchString(s)
}

// ConfiguresTools reports whether a variable is one that no file may set, even for the harness:
// it could make that load or start another program, or change the simulation.
func ConfiguresTools(name string) bool {
	return tools.MatchString(name) && name != "GODEBUG" && name != "GOEXPERIMENT"
}
