package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"ijongo": main})
}

// quick names the scripts that build nothing.
var quick = []string{"cover_diff", "cover_export", "cover_merge", "cover_rank", "cover_summary", "expand", "group_commands", "list", "strip", "vet"}

// TestScript runs the scripts of testdata/script on the real program.
func TestScript(t *testing.T) {
	const dir = "../../testdata/script/"
	files, err := filepath.Glob(dir + "*.txtar")
	if err != nil {
		t.Fatal(err)
	}
	if testing.Short() {
		files = nil
		for _, name := range quick {
			files = append(files, dir+name+".txtar")
		}
	}
	testscript.Run(t, testscript.Params{
		Files:               files,
		RequireExplicitExec: true,
		Setup:               goEnvironment,
		Condition:           condition,
		Cmds:                map[string]func(ts *testscript.TestScript, neg bool, args []string){"exits": exits, "bins": bins, "release": release, "drawsearches": drawSearches},
	})
}

// goEnvironment lets the go command of a script use the caches and settings
// of the one that runs the test. With -trimpath it finds packages that were
// compiled in the directory of another script, and what vet said there: a script that
// looks at paths goes back to PLAINFLAGS. ROOT is the directory of this module.
func goEnvironment(env *testscript.Env) error {
	root, err := filepath.Abs("../..")
	if err != nil {
		return err
	}
	env.Setenv("ROOT", root)
	names := []string{"GOCACHE", "GOMODCACHE", "GOPROXY", "GOSUMDB", "GOFLAGS", "GOTOOLCHAIN", "CGO_ENABLED"}
	out, err := exec.Command("go", append([]string{"env"}, names...)...).Output()
	if err != nil {
		return err
	}
	values := strings.Split(string(out), "\n")
	for i, name := range names {
		env.Setenv(name, values[i])
	}
	plain := slices.DeleteFunc(strings.Fields(env.Getenv("GOFLAGS")), func(flag string) bool { return flag == trimpath })
	env.Setenv("PLAINFLAGS", strings.Join(plain, " "))
	env.Setenv("GOFLAGS", strings.Join(append(plain, trimpath), " "))
	caches, err := os.UserCacheDir()
	if err != nil {
		return err
	}
	env.Setenv("XDG_CACHE_HOME", caches)
	env.Setenv("TOOLS502", os.Getenv(envAFL502)) // afl-fuzz takes its own name for a mistake
	for _, name := range []string{"HTTPS_PROXY", "https_proxy", "NO_PROXY", "no_proxy", "SSL_CERT_FILE"} {
		if v, ok := os.LookupEnv(name); ok {
			env.Setenv(name, v)
		}
	}
	return nil
}

const trimpath = "-trimpath"

// envAFL502 names the directory with the commands of AFL++ 5.02c.
const envAFL502 = "AFL_TOOLS_502"

// condition reports whether a script may use cgo, and with it the race detector,
// PID and network namespaces, the Landlock of Linux 6.12, the afl-fuzz in PATH, and that of 5.02c.
func condition(name string) (bool, error) {
	switch name {
	case "cgo":
		out, err := exec.Command("go", "env", "CGO_ENABLED").Output()
		return strings.TrimSpace(string(out)) == "1", err
	case "namespaces":
		return exec.Command("unshare", "-Urpnf", "--mount-proc", "true").Run() == nil, nil
	case "landlock":
		const createRuleset, askVersion, scopes = 444, 1, 6
		version, _, errno := syscall.Syscall(createRuleset, 0, 0, askVersion)
		return errno == 0 && version >= scopes, nil
	case "afl":
		_, err := exec.LookPath("afl-fuzz")
		if err != nil && os.Getenv("IJONGO_AFL") == "required" {
			return false, err
		}
		return err == nil, nil
	case "afl502":
		return os.Getenv(envAFL502) != "", nil
	}
	return false, fmt.Errorf("unknown condition %q", name)
}

// exits runs a program that must end with an exit code: exits CODE PROGRAM ARG...
func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE PROGRAM ARG...")
	}
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	if got := exitCodeOf(ts, args[1], args[2:]...); got != want {
		ts.Fatalf("exit code %d, want %d", got, want)
	}
}
