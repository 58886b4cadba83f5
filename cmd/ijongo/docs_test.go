package main

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

var installed = flag.String("installed", "", "follow the pages with the ijongo command in `DIR`")

// TestDocs_Slow follows the pages of the reference that show commands with their exact output.
func TestDocs_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for name, commands := range map[string]int{"reference/coverage.md": 2} {
		walk{page: name, commands: commands, setup: "env GOFLAGS=$PLAINFLAGS", matches: exactly}.run(t) // vet prints paths
	}
}

// newcomer sets up a reader who keeps the seeds of a page, and can commit with git.
const newcomer = `env SEED_SHIFT= GIT_CONFIG_NOSYSTEM=1 GIT_CONFIG_GLOBAL=$WORK/gitconfig
exec git config --global user.name test
exec git config --global user.email test@example.com`

// TestTutorial_Slow follows the tutorial from an empty directory.
func TestTutorial_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	t.Parallel()
	walk{page: "tutorial.md", commands: 21, setup: newcomer, matches: resembles}.run(t)
}

// TestGuideToLibraries_Slow follows the guide from an empty directory.
func TestGuideToLibraries_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	t.Parallel()
	walk{page: "guides/libraries.md", commands: 13, setup: newcomer, matches: resembles}.run(t)
}

// TestGuideToInstrumenting_Slow also checks that the search finds the bug only with the annotation.
func TestGuideToInstrumenting_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	t.Parallel()
	edits := []string{"ijongo fuzz", "ijongo fuzz -workers 1 -seed 1"}
	walk{page: "guides/instrument.md", commands: 9, edits: edits, matches: resembles}.run(t)
}

// TestGuideToGoals_Slow follows the guide in a copy of the example, with very short searches.
func TestGuideToGoals_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	t.Parallel()
	edits := []string{
		"-time 5m", "-execs 8 -workers 1 -seed 1 -timeout 10m",
		"no server leads'", "no server leads|two servers have'", // so few runs lose no machine, which that check needs
	}
	setup := "env CGO_ENABLED=\n" + cloneOf("hashicorp-raft")
	walk{page: "guides/goals.md", commands: 8, setup: setup, edits: edits, matches: resembles}.run(t)
}

// TestGuideToSuspicions_Slow gets the three answers in a copy of the example, and replays the failure after its fix.
func TestGuideToSuspicions_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	t.Parallel()
	edits := []string{
		"-execs 1000", "-execs 1000 -workers 1 -seed 1",
		"never' .", "never' -execs 100000 -workers 1 -seed 1 -shrink 5s .",
	}
	walk{page: "guides/suspicions.md", commands: 5, setup: cloneOf("etcd-raft"), edits: edits, matches: resembles}.run(t)
}

// cloneOf returns the lines of a script that set up a repository with a copy of one example.
func cloneOf(example string) string {
	return strings.ReplaceAll(`mkdir m/examples
exec sh -c 'cp -R "$ROOT/examples/NAME" m/examples && chmod -R u+w m'
rm m/examples/NAME/.ijongo m/examples/NAME/testdata
exec go -C m/examples/NAME mod edit -replace github.com/ijongo/ijongo/runtime=$ROOT/runtime
exec git init -q m`, "NAME", example)
}

// A walk does what a page tells its reader to do, block by block. The info string of a fenced block says what it is:
//
//	LANGUAGE FILE   the text of the file
//	diff FILE       lines to add to the file or to remove from it, with any lines around them
//	console         commands after "$ ", each followed by its output
type walk struct {
	page     string
	commands int      // the least number, so that a change of the markup cannot turn the test off
	setup    string   // lines of a script
	files    string   // that the script begins with, as in an archive
	until    string   // the text at which the walk ends, if that is before the end of the page
	edits    []string // pairs of old and new text in commands, which make a search short or repeatable
	matches  func(shown, printed string) bool
}

func (w walk) run(t *testing.T) {
	if testing.Short() {
		t.Skip("builds programs")
	}
	if *installed != "" {
		w.setup += "\nenv PATH='" + *installed + "'${:}$PATH"
	}
	script := filepath.Join(t.TempDir(), strings.TrimSuffix(filepath.Base(w.page), ".md")+".txtar")
	if err := os.WriteFile(script, []byte(w.setup+"\nmkdir m\ncd m\nfollow $ROOT/docs/"+w.page+"\n"+w.files), 0o666); err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, testscript.Params{
		Files: []string{script},
		Setup: trimmedEnvironment,
		Cmds:  map[string]func(*testscript.TestScript, bool, []string){"follow": w.follow},
	})
}

var fencedBlock = regexp.MustCompile("(?ms)^```(\\w*) ?(\\S*)\n(.*?)^```$")

func (w walk) follow(ts *testscript.TestScript, _ bool, args []string) {
	commands, page := 0, ts.ReadFile(args[0])
	if w.until != "" {
		page, _, _ = strings.Cut(page, w.until)
	}
	for _, block := range fencedBlock.FindAllStringSubmatch(page, -1) {
		switch language, file, body := block[1], block[2], block[3]; {
		case language == "console":
			for _, example := range strings.Split("\n"+body, "\n$ ")[1:] {
				command, shown, _ := strings.Cut(strings.TrimSuffix(example, "\n"), "\n")
				w.enter(ts, strings.NewReplacer(w.edits...).Replace(command), shown)
				commands++
			}
		case file != "":
			if language == "diff" {
				body = patched(ts, ts.ReadFile(file), body)
			}
			ts.Check(os.MkdirAll(filepath.Dir(ts.MkAbs(file)), 0o777))
			ts.Check(os.WriteFile(ts.MkAbs(file), []byte(body), 0o666))
		}
	}
	if commands < w.commands {
		ts.Fatalf("%d commands, want at least %d", commands, w.commands)
	}
}

var shellAssignment = regexp.MustCompile(`^(?:export )?(\w+)=(\S+|'[^']*')$`)

// enter runs a command. It has to exit with the code of the verdict that the page shows.
func (w walk) enter(ts *testscript.TestScript, command, shown string) {
	ts.Logf("$ %s", command)
	if dir, ok := strings.CutPrefix(command, "cd "); ok {
		ts.Check(ts.Chdir(dir))
		return
	}
	if m := shellAssignment.FindStringSubmatch(command); m != nil {
		ts.Setenv(m[1], strings.Trim(m[2], "'"))
		return
	}
	code, want := exitCodeOf(ts, "sh", "-c", "{ "+command+"; } 2>&1"), 0
	if strings.Contains(shown, "--- FAIL") {
		want = 1
	} else if strings.Contains(shown, "ijongo: inconclusive") {
		want = 2
	}
	if code != want || !w.matches(shown, strings.TrimSuffix(ts.ReadFile("stdout"), "\n")) {
		ts.Fatalf("%s: exit code %d and the output above; want %d and\n%s", command, code, want, shown)
	}
}

// patched applies a diff without line numbers, which has to fit in exactly one place.
func patched(ts *testscript.TestScript, text, diff string) string {
	var before, after string
	for line := range strings.Lines(diff) {
		if line[0] != '+' {
			before += line[1:]
		}
		if line[0] != '-' {
			after += line[1:]
		}
	}
	if n := strings.Count(text, before); n != 1 {
		ts.Fatalf("this diff fits in %d places:\n%s", n, diff)
	}
	return strings.Replace(text, before, after, 1)
}

func exactly(shown, printed string) bool { return shown == printed }

var digits = regexp.MustCompile(`\d+`)

// resembles reports whether a command has printed what is shown, if numbers may differ and [...] stands for any text.
func resembles(shown, printed string) bool {
	pattern := digits.ReplaceAllLiteralString(regexp.QuoteMeta(shown), `\d+`)
	gap := regexp.QuoteMeta("[...]")
	pattern = strings.NewReplacer("\n"+gap, `(\n.*)?`, gap, `.*`).Replace(pattern)
	return regexp.MustCompile(`(?s)\A` + pattern + `\z`).MatchString(printed)
}

func TestResembles(t *testing.T) {
	const shown = "[...]\n3 runs (ok)\n[...]\nno failures"
	for printed, want := range map[string]bool{
		"building\n12 runs (ok)\nno failures":       true,
		"building\n3 runs (ok)\na\nb\nno failures":  true,
		"building\n3 runs (ok) or not\nno failures": false,
		"building\n3 runs (ok)\nno failures\nFAIL":  false,
		"building\nno failures\n3 runs (ok)":        false,
	} {
		if got := resembles(shown, printed); got != want {
			t.Errorf("%q: got %v, want %v", printed, got, want)
		}
	}
}
