package shrink

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
)

const root = "../.."

// TestFailures checks without a build that the inputs and edits fit the examples.
func TestFailures(t *testing.T) {
	for _, f := range Failures {
		s, err := read(filepath.Join(root, f.Input()))
		if err != nil {
			t.Fatal(err)
		}
		b := f.Subject.Build
		if s.Test != f.Subject.Test || !slices.Equal(s.Build.With, b.With) || len(s.Build.Annotations) != len(b.Sidecars) {
			t.Errorf("%s: the input is of %s %+v, and the subject of %s %+v", f.Name, s.Test, s.Build, f.Subject.Test, b)
		}
		source, err := os.ReadFile(filepath.Join(root, b.Dir, f.Edit.File))
		if err != nil {
			t.Fatal(err)
		}
		edited, err := f.Edit.apply(string(source))
		if err == nil {
			_, err = parser.ParseFile(token.NewFileSet(), f.Edit.File, edited, 0)
		}
		if err != nil {
			t.Errorf("%s: %v", f.Name, err)
		}
	}
}

func TestParseReplay(t *testing.T) {
	const report = "0.1 a| torn\n0.2 end of run ab12\n--- FAIL: FuzzX: lost\n    violated: lost\n"
	bug := &runner.Bug{Failure: "lost", Evidence: "torn"}
	for _, c := range []struct {
		process
		own       bool
		objection string
	}{
		{process{code: 1, stdout: report + "fails with seed 7\n"}, true, ""},
		{process{code: 1, stdout: report + "fails in the very run that was recorded\n"}, true, ""},
		{process{code: 1, stdout: report + "fails with seed 1, after 1 that did not\n"}, false, ""},
		{process{code: 1, stdout: "--- FAIL: FuzzX: lost\nfails with seed 7\n"}, true, "the failure lacked its evidence"},
		{process{code: 1, stdout: "0.1 a| torn\n--- FAIL: FuzzX: exit\nfails with seed 7, but not with \"lost\"\n"}, false, "the failure did not replay"},
		{process{stdout: "0.1 a| torn and lost\nok: FuzzX does not fail\npasses with 2 seeds\n"}, false, "the failure did not replay"},
		{process{code: 2, stderr: "ijongo: building\ninput.scenario:3:6: no such verb\n"}, false, "the input is refused: no such verb"},
	} {
		r := parseReplay(&c.process)
		if got := r.objection(bug); r.ownSeed != c.own || got != c.objection {
			t.Errorf("%+v: own seed %v and %q, want %v and %q", c.process, r.ownSeed, got, c.own, c.objection)
		}
	}
}

// command stands for ijongo. Its minimize computes until it is interrupted. Scenarios of the
// harness FuzzNew are refused. Others fail with every seed, and after the edit with one of five,
// but seeds that end in 4 lack the evidence.
const command = `#!/bin/sh
for file; do :; done
if [ $1 = minimize ]; then
	trap 'printf "ijongo scenario 1\nat 1s: wait\nafter 1s: kill a\n" >$5; echo "{\"Data\": {\"Passes\": [{\"Runs\": 3}]}}"; exit' INT
	while :; do :; done
fi
grep -q FuzzNew $file && { echo "$file:2:6: no fuzz function" >&2; exit 2; }
seed=$(sed -n 's/^seed //p' $file) every=1
grep -q added server.go && every=5 && echo "0.1 a| an added log line"
case $seed in *4) ;; *) echo "0.1 a| torn" ;; esac
echo "0.2 end of run $every"
[ $((${seed:-0} % every)) = 0 ] || exit 0
printf -- '--- FAIL: FuzzX: lost\nfails with seed %d\n' $seed
exit 1
`

func TestJob(t *testing.T) {
	if _, err := os.Stat("/proc/self/stat"); err != nil {
		t.Skip("needs /proc")
	}
	const server = "func main() {\n}\n"
	dir := t.TempDir()
	at := func(name string) string { return filepath.Join(dir, name) }
	for name, text := range map[string]string{
		"ijongo": command, "server.go": server,
		"refused": "ijongo scenario 1\ntest FuzzNew\n",
		"found":   "ijongo scenario 1\nat 1s: kill a\nat 2s: kill a\nat 3s: kill a\n",
	} {
		if err := os.WriteFile(at(name), []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	j := Job{
		Failure: Failure{Bug: runner.Bug{Failure: "lost", Evidence: "torn"}, Edit: Edit{"server.go", "main() {", logLine}},
		Command: at("ijongo"), Dir: dir, Input: at("found"), Limit: grace + 300*time.Millisecond, Out: at("out"),
	}
	got, err := j.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	want := Result{
		Limit: 2.3, CPU: got.CPU, Interrupted: true, Passes: []shrink.Pass{{Runs: 3}},
		Before: Size{3, 0}, After: Size{2, 1}, Rate: Rate{Same: 18, Alike: 20}, Edited: got.Edited,
	}
	if !reflect.DeepEqual(got, want) || got.CPU < 0.2 || got.Edited == nil || *got.Edited != (Rate{4, 4}) {
		t.Errorf("got %#v, want %#v, 0.3 s and 4 seeds after the edit", got, want)
	}
	if text, err := os.ReadFile(at("server.go")); string(text) != server {
		t.Errorf("the server is left as %q (error: %v)", text, err)
	}

	j.Input = at("refused")
	if got, err := j.Run(t.Context()); err != nil || got.Unmeasured != "the input is refused: no fuzz function" {
		t.Errorf("with a refused input: %+v, %v", got, err)
	}
}

func TestTable(t *testing.T) {
	good := Result{Commit: "abc", Machine: "m", Limit: 90, CPU: 90, Before: Size{40, 9}, After: Size{6, 0}, Rate: Rate{10, 12}, Edited: &Rate{10, 10}}
	long, rare, fragile, slow := good, good, good, good
	long.After.Steps, rare.Rate.Same, fragile.Edited, slow.CPU = 7, 9, &Rate{9, 9}, 90.1
	c := Column{"new", map[string]*Result{"a": &good, "b": &long, "c": &rare, "d": &fragile, "e": &slow, "f": {Unmeasured: "it passes"}}}
	var failures []Failure
	for _, name := range strings.Fields("a b c d e f g") {
		failures = append(failures, Failure{Name: name})
	}
	got := Table(failures, []Column{c})
	for _, want := range []string{
		"| a | **40 (9) to 6** | 10 (12), 10 | 90 |\n", "| b | 40 (9) to 7 |", "| g | - | - | - |\n",
		"new: 1 of 5 measured", "(abc, m, limit 90 s)", "- f: not measured, as it passes.\n- g: not run.\n",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}
