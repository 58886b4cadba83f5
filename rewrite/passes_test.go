package rewrite

import (
	"context"
	"flag"
	"fmt"
	"github.com/rogpeppe/go-internal/testscript"
	"os/exec"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/testhost"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/internal/cover/covertest"
	ijon "github.com/ijongo/ijongo/runtime"
)

// TestPasses_Slow runs the scripts of testdata/passes. Each makes a copy of a small program, and compiles and runs it.
func TestPasses_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	testscript.Run(t, testscript.Params{
		Dir:                 "testdata/passes",
		RequireExplicitExec: true,
		Cmds:                map[string]func(*testscript.TestScript, bool, []string){"instrument": instrument, "bins": covertest.Bins},
		Setup:               shareGoCaches,
		Condition:           hasCgo,
	})
}

// instrument writes a copy, and prints what it has. A warning is an error.
//
//	instrument [-operands] [-annotations FILE] -o DIR PATTERN...
func instrument(ts *testscript.TestScript, neg bool, args []string) {
	c := Config{Dir: ts.MkAbs("."), Target: ijon.Files, Strict: true}
	flags := flag.NewFlagSet("instrument", flag.ContinueOnError)
	flags.BoolVar(&c.Operands, "operands", false, "")
	flags.Func("o", "", func(dir string) error { c.Out = ts.MkAbs(dir); return nil })
	flags.Func("annotations", "", func(file string) error { c.Sidecars = append(c.Sidecars, ts.MkAbs(file)); return nil })
	ts.Check(flags.Parse(args))
	if c.Patterns = flags.Args(); neg {
		ts.Fatalf("the errors of annotations are tested by the scripts of the command")
	}
	p, err := Instrument(context.Background(), c)
	ts.Check(err)
	fmt.Fprintf(ts.Stdout(), "%s, %d counters, %d annotations, %s skipped\n",
		plural.Of(len(p.Packages), "package"), len(p.Counters), p.Annotated(), plural.Of(p.SkippedFiles(), "file"))
}

// shareGoCaches lets the go command of a script reuse what the test and the other scripts have compiled.
func shareGoCaches(env *testscript.Env) error {
	names := []string{"GOCACHE", "GOMODCACHE", "GOPROXY", "GOTOOLCHAIN", "CGO_ENABLED", "GOFLAGS"}
	out, err := exec.Command("go", append([]string{"env"}, names...)...).Output()
	if err != nil {
		return err
	}
	for i, value := range strings.Split(string(out), "\n")[:len(names)] {
		env.Setenv(names[i], value)
	}
	plain := strings.ReplaceAll(env.Getenv("GOFLAGS"), "-trimpath", "")
	env.Setenv("PLAINFLAGS", plain) // for a script that looks at paths
	env.Setenv("GOFLAGS", plain+" -trimpath")
	return nil
}

// hasCgo answers the only condition of these scripts. In CI, a host without cgo fails them.
func hasCgo(name string) (bool, error) {
	if name != "cgo" {
		return false, fmt.Errorf("unknown condition %q", name)
	}
	out, err := exec.Command("go", "env", "CGO_ENABLED").Output()
	if err != nil || strings.TrimSpace(string(out)) == "1" {
		return err == nil, err
	}
	return false, testhost.Require("the host lacks cgo")
}
