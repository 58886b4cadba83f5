package gotest

import (
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
)

// Args are the arguments of go test.
type Args struct {
	Flags    []string // each is one word: -name or -name=value
	Packages []string // patterns; at least "."
	Rest     []string // -args, the flags that go test does not know, and what follows -args

	JSON bool
	Tags string
}

// switches are the flags of go test and go build that take no value.
var switches = []string{
	"a", "n", "x", "v", "race", "msan", "asan", "cover", "work", "linkshared", "modcacherw", "trimpath", "buildvcs",
	"short", "failfast", "benchmem", "json", "fullpath", "artifacts", "paniconexit0",
}

// valued are those that take one, but for outputs.
var valued = []string{
	"p", "asmflags", "buildmode", "compiler", "gccgoflags", "gcflags", "installsuffix", "ldflags", "mod", "pgo", "pkgdir", "tags", "toolexec",
	"debug-actiongraph", "debug-runtime-trace", "debug-trace", "covermode", "coverpkg", "exec", "vet",
	"bench", "benchtime", "blockprofilerate", "count", "cpu", "fuzzminimizetime", "fuzztime", "list", "memprofilerate",
	"mutexprofilefraction", "parallel", "run", "shuffle", "skip", "timeout",
}

// isKnown reports whether go test has a flag. It passes the others to the test binary.
func isKnown(name string) bool {
	return refused[name] != "" || slices.Contains(switches, name) || slices.Contains(valued, name) || slices.Contains(outputs, name)
}

// outputs are the flags that name a file or directory to write to. The files are relative to -outputdir.
var outputs = append([]string{"coverprofile", "trace", "outputdir"}, profiles...)

// buildPaths are the flags of the build that name a file or a directory.
var buildPaths = []string{"pgo", "pkgdir", "debug-actiongraph", "debug-runtime-trace", "debug-trace"}

// profiles are the outputs that pprof reads.
var profiles = []string{"cpuprofile", "memprofile", "blockprofile", "mutexprofile"}

// refused are flags that ijongo test cannot pass on, each with what to do.
var refused = map[string]string{
	"C":       "change to the directory first",
	"c":       "write ijongo instrument, and go test -c in the copy",
	"o":       "write ijongo instrument, and go test -o in the copy",
	"i":       "leave it out",
	"fuzz":    "write ijongo fuzz",
	"overlay": "the copy has other files",
	"modfile": "the copy has a go.mod of its own",
	"n":       "write ijongo instrument -n",
}

// ParseArgs separates flags, packages and the rest. It returns the flags for which
// own reports true separately: they are not for go test.
func ParseArgs(args []string, own *flag.FlagSet) (a *Args, mine []string, err error) {
	a = new(Args)
	var custom []string // flags of the tests themselves
	for len(args) > 0 {
		arg := args[0]
		name, value, hasValue, isFlag := cutFlag(arg)
		if !isFlag {
			a.Packages = append(a.Packages, arg)
			args = args[1:]
			continue
		}
		if name == "args" {
			custom = append(custom, args[1:]...)
			break
		}
		words := args[:1]
		if own.Lookup(name) == nil && !isKnown(name) {
			if !hasValue && len(args) > 1 && !strings.HasPrefix(args[1], "-") {
				words = args[:2] // go test too takes it for the value
			}
			custom, args = append(custom, words...), args[len(words):]
			continue
		}
		if !hasValue && !isSwitch(name, own) {
			if len(args) < 2 {
				return nil, nil, fmt.Errorf("flag needs an argument: %s", arg)
			}
			value, words = args[1], args[:2]
		}
		args = args[len(words):]
		if own.Lookup(name) != nil {
			mine = append(mine, words...)
			continue
		}
		if err := a.add(name, value, words); err != nil {
			return nil, nil, err
		}
	}
	if custom != nil {
		a.Rest = append([]string{"-args"}, custom...)
	}
	if a.Packages == nil {
		a.Packages = []string{"."}
	}
	return a, mine, nil
}

// isSwitch reports whether a flag takes no value.
func isSwitch(name string, own *flag.FlagSet) bool {
	if f := own.Lookup(name); f != nil {
		b, ok := f.Value.(interface{ IsBoolFlag() bool })
		return ok && b.IsBoolFlag()
	}
	return slices.Contains(switches, name)
}

// cutFlag splits -name, --name, -name=value and -test.name.
func cutFlag(arg string) (name, value string, hasValue, ok bool) {
	name, ok = strings.CutPrefix(arg, "-")
	if !ok || name == "" {
		return "", "", false, false
	}
	name = strings.TrimPrefix(name, "-")
	name, value, hasValue = strings.Cut(name, "=")
	return strings.TrimPrefix(name, "test."), value, hasValue, true
}

// add adds a flag of go test, given as words.
func (a *Args) add(name, value string, words []string) error {
	if hint, ok := refused[name]; ok {
		return fmt.Errorf("%s is not possible here (%s)", words[0], hint)
	}
	switch name {
	case "json":
		a.JSON = value != "false" && value != "0"
	case "tags":
		a.Tags = value
	}
	word := strings.Join(words, "=")
	if isPath := value != "" && (name != "pgo" || value != "auto" && value != "off"); isPath && slices.Contains(buildPaths, name) {
		abs, err := filepath.Abs(value) // the go command runs elsewhere
		if err != nil {
			return err
		}
		word = "-" + name + "=" + abs
	}
	a.Flags = append(a.Flags, word)
	return nil
}

// Has reports whether the flag is set.
func (a *Args) Has(name string) bool {
	return slices.ContainsFunc(a.Flags, func(word string) bool {
		n, _, _, _ := cutFlag(word)
		return n == name
	})
}
