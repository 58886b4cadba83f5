package main

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"golang.org/x/tools/txtar"

	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/internal/cover/covertest"
	"github.com/ijongo/ijongo/internal/simulator/abi"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"ijongo": shiftedMain})
}

var update = flag.Bool("update", false, "rewrite the files with which scripts compare output")

const scriptDir = "../../testdata/script/"

// quickMark is the line by which a script asks to be run by TestScript. The others are slow by default,
// because nearly every script builds programs, which takes seconds.
const quickMark = "# Quick: ./test.sh runs this script."

// buildless names the scripts that build nothing. Only they run with -short.
var buildless = []string{"cover_diff", "cover_export", "cover_merge", "cover_rank", "cover_summary", "expand", "group_commands", "help", "list", "strip", "vet", "wording"}

// TestScript runs the quick scripts of testdata/script on the real program.
// The flag -run TestScript/NAME selects a script whether it is quick or slow.
func TestScript(t *testing.T) {
	files, _ := scripts(t)
	if testing.Short() {
		files = nil
		for _, name := range buildless {
			files = append(files, scriptDir+name+".txtar")
		}
	}
	runScripts(t, files, goEnvironment)
}

// TestScript_Slow runs all other scripts.
func TestScript_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	_, files := scripts(t)
	runScripts(t, files, trimmedEnvironment)
}

// TestQuickScriptsRunEveryCommand counts only the lines on which a command does its work,
// and not those on which it refuses its arguments or prints its usage.
func TestQuickScriptsRunEveryCommand(t *testing.T) {
	var lines []string
	files, _ := scripts(t)
	for _, file := range files {
		lines = append(lines, scriptLines(t, file)...)
	}
	lines = slices.DeleteFunc(lines, regexp.MustCompile(` -h\b`).MatchString)
	for _, name := range commandNames() {
		runs := regexp.MustCompile(`^(exec|exits [01]) (sh -c ')?ijongo ` + name + `( |$)`)
		if !slices.ContainsFunc(lines, runs.MatchString) {
			t.Errorf("no quick script runs ijongo %s (add the line %q to one that does)", name, quickMark)
		}
	}
}

// scripts returns the files of the scripts with quickMark, and of those without it.
func scripts(t *testing.T) (quick, slow []string) {
	t.Helper()
	files, err := filepath.Glob(scriptDir + "*.txtar")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		if slices.Contains(scriptLines(t, file), quickMark) {
			quick = append(quick, file)
		} else {
			slow = append(slow, file)
		}
	}
	return quick, slow
}

// scriptLines returns the lines of a script, without the files that it contains.
func scriptLines(t *testing.T, file string) []string {
	t.Helper()
	archive, err := txtar.ParseFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(string(archive.Comment), "\n")
}

func runScripts(t *testing.T, files []string, setup func(*testscript.Env) error) {
	testscript.Run(t, testscript.Params{
		Files:               files,
		RequireExplicitExec: true,
		UpdateScripts:       *update,
		Setup:               setup,
		Condition:           condition,
		Cmds: map[string]func(ts *testscript.TestScript, neg bool, args []string){
			"exits": exits, "harness": harness, "bins": covertest.Bins, "release": release, "drawsearches": drawSearches,
		},
	})
}

// trimmedEnvironment adds -trimpath to goEnvironment, so that the go command finds packages that were
// compiled in the directory of another script. The flag costs another compilation of the standard
// library, which is more than the few quick scripts would save.
func trimmedEnvironment(env *testscript.Env) error {
	if err := goEnvironment(env); err != nil {
		return err
	}
	env.Setenv("GOFLAGS", strings.TrimSpace(env.Getenv("PLAINFLAGS")+" "+trimpath))
	return nil
}

// goEnvironment lets the go command of a script use the caches and settings of the one that runs
// the test. PLAINFLAGS is GOFLAGS without -trimpath, for a script that looks at paths. ROOT is the
// directory of this module.
func goEnvironment(env *testscript.Env) error {
	root, err := filepath.Abs("../..")
	if err != nil {
		return err
	}
	env.Setenv("ROOT", root)
	env.Setenv(abi.EnvDate, scriptDate)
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
	caches, err := os.UserCacheDir()
	if err != nil {
		return err
	}
	env.Setenv("XDG_CACHE_HOME", caches)
	env.Setenv("TOOLS502", os.Getenv(envAFL502)) // afl-fuzz takes its own name for a mistake
	for _, name := range []string{"GOGC", "SEED_SHIFT", "HTTPS_PROXY", "https_proxy", "NO_PROXY", "no_proxy", "SSL_CERT_FILE"} {
		if v, ok := os.LookupEnv(name); ok {
			env.Setenv(name, v)
		}
	}
	return nil
}

// scriptDate is when the simulated clock starts in every script, so that a seed makes the same run on every day.
const scriptDate = "2026-12-31T12:00:00Z"

const trimpath = "-trimpath"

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

// harness copies a module of testdata/harness into the current directory, for this runtime: harness NAME
func harness(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: harness NAME")
	}
	root := ts.Getenv("ROOT")
	ts.Check(os.CopyFS(ts.MkAbs("."), os.DirFS(filepath.Join(root, "testdata", "harness", args[0]))))
	ts.Check(ts.Exec("go", "mod", "edit", "-replace", "github.com/ijongo/ijongo/runtime="+filepath.Join(root, "runtime")))
}
