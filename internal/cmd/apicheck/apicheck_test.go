package main

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"apicheck": main})
}

func TestScript(t *testing.T) {
	cache, err := exec.Command("go", "env", "GOCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, testscript.Params{Dir: "testdata", RequireExplicitExec: true, Setup: func(env *testscript.Env) error {
		env.Setenv("GOCACHE", strings.TrimSpace(string(cache)))
		env.Setenv("GOFLAGS", os.Getenv("GOFLAGS")) // with other flags the standard library is compiled again
		return nil
	}})
}

func TestExposesExecutor(t *testing.T) {
	const hook = `func Runtime_fuzz__HookExecutor(f *testing.F, e runtime_internal_run__Executor)
type runtime_internal_run__Executor interface {
	Run(*runtime_internal_run__Request)
}
`
	for other, want := range map[string]bool{
		"": false,
		"func Runtime_fuzz__Last() runtime_internal_run__Outcome\n":                     true,
		"type Runtime_fuzz__Result struct {\n\tRun *runtime_internal_run__Outcome\n}\n": true,
	} {
		if got := exposesExecutor([]byte(hook + other)); got != want {
			t.Errorf("with %q: got %v, want %v", other, got, want)
		}
	}
}
