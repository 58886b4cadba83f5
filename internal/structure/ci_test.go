package structure

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// alwaysRun matches the slow tests that every change has to pass: the properties of verdicts, the installation,
// stored data and the manual.
var alwaysRun = regexp.MustCompile(`^Test(Verdicts|NothingHidesABug|HalfFixes|Docs|Tutorial|GuideTo\w+)_Slow$|/(install|judge|stored_\w+)$`)

func readFile(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile("../../" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// TestExtendedList checks that each line of the list names a slow test that .ci/run may leave out.
func TestExtendedList(t *testing.T) {
	declared := map[string]int{}
	for _, functions := range testFunctions(t) {
		for _, fn := range functions {
			declared[fn.Name.Name]++
		}
	}
	const list = "testdata/extended.txt"
	for i, name := range strings.Split(readFile(t, list), "\n") {
		script, isScript := strings.CutPrefix(name, "TestScript_Slow/")
		switch {
		case name == "" || name[0] == '#':
		case alwaysRun.MatchString(name):
			t.Errorf("%s:%d: every change has to pass %s (remove the line)", list, i+1, name)
		case isScript:
			if strings.Contains(readFile(t, "testdata/script/"+script+".txtar"), "\n# Quick: ") {
				t.Errorf("%s:%d: %s is a quick script (remove the line)", list, i+1, script)
			}
		case !strings.HasSuffix(name, "_Slow") || name == "TestScript_Slow" || declared[name] != 1:
			t.Errorf("%s:%d: %s is not the name of exactly one slow test", list, i+1, name)
		}
	}
}

// TestWorkflowRunsEveryStage checks that the jobs have all parts of all stages of .ci/run, and of those that it leaves out.
func TestWorkflowRunsEveryStage(t *testing.T) {
	parts := map[string][]string{}
	for _, job := range regexp.MustCompile(`\{ stages: ([a-z ]+), part: (\S+) \}`).FindAllStringSubmatch(readFile(t, ".github/workflows/ci.yml"), -1) {
		for stage := range strings.FieldsSeq(job[1]) {
			parts[stage] = append(parts[stage], job[2])
		}
	}
	lists := regexp.MustCompile(`(?m)^stages=\((.+)\)\nrest=\((.+)\)$`).FindStringSubmatch(readFile(t, "test.sh"))
	if lists == nil {
		t.Fatal("test.sh has no lists of stages")
	}
	for stage := range strings.FieldsSeq(lists[1] + " " + lists[2] + " extended docker") {
		n := max(1, len(parts[stage]))
		var want []string
		for i := range n {
			want = append(want, fmt.Sprintf("%d/%d", i+1, n))
		}
		if !slices.Equal(parts[stage], want) {
			t.Errorf("the workflow runs the parts %v of the stage %s, want %v", parts[stage], stage, want)
		}
	}
}

// TestPinnedSeedsHaveReasons checks the scripts that SEED_SHIFT cannot shift, since they may pass by luck.
func TestPinnedSeedsHaveReasons(t *testing.T) {
	const dir = "testdata/script/"
	scripts, err := os.ReadDir("../../" + dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, script := range scripts {
		for i, line := range strings.Split(readFile(t, dir+script.Name()), "\n") {
			if strings.Contains(line, "SEED_SHIFT=") && !strings.Contains(line, " # ") {
				t.Errorf("%s%s:%d: the seed is pinned without a reason (add one after #)", dir, script.Name(), i+1)
			}
		}
	}
}
