package runner

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/rewrite/manifest"
)

func writeStages(t *testing.T, lines string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "stages.ijon")
	if err := os.WriteFile(file, []byte("ijon 1\n"+lines+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestStagesKeepTheirOrder(t *testing.T) {
	stages, err := ReadStages(ledger.Bugs[0].Stages)
	if err != nil {
		t.Fatal(err)
	}
	if got := namesOf(stages); got != "starts fourthDeposit restartsWithThree" || stages[0].Doc != "the server starts" {
		t.Errorf("got %s, and first %q", got, stages[0].Doc)
	}
}

func namesOf(stages []Stage) string {
	var names []string
	for _, s := range stages {
		names = append(names, s.Name)
	}
	return strings.Join(names, " ")
}

func TestOnlyObservingCoversAreStages(t *testing.T) {
	const good = "at F entry : cover a ; observe\n"
	for lines, want := range map[string]string{
		"":                             "stages.ijon:1:1: no stage",
		"at F entry : cover a":         "stages.ijon:3:14: the stage a would guide the search",
		"at F entry : max x ; observe": "stages.ijon:3:14: max is no stage",
		"at F entry : cover a ; observe ; goal g":  "stages.ijon:3:14: the stage a has a goal",
		"at F entry : cover ; observe":             "stages.ijon:3:",
		good + good:                                "stages.ijon:4:14: a is also the stage at",
		good + "skip F":                            "stages.ijon:4:",
		good + "quiet T.M":                         "this line changes the program",
		good + "add more.go":                       "this line changes the program",
		good + "replace rand.Int in F : rand":      "this line changes the program",
		good + "watch T.f : always it.f > 0":       "always is no stage",
		good + "after `x++` in F : unreachable no": "unreachable is no stage",
	} {
		if _, err := ReadStages(writeStages(t, "package example.com/p\n"+lines)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", lines, err, want)
		}
	}
}

func TestStagesMustNotChangeTheBuild(t *testing.T) {
	file := writeStages(t, "module example.com/dep\npackage example.com/dep\nat F entry : cover a ; observe")
	s, err := readStages(file)
	if err != nil {
		t.Fatal(err)
	}
	m := &manifest.Manifest{Module: "example.com/main"}
	if err := s.checkBuild(m, nil); err == nil || !strings.Contains(err.Error(), "only the stages instrument example.com/dep") {
		t.Errorf("a module of their own: %v", err)
	}
	if err := s.checkBuild(m, []string{file}); err != nil {
		t.Errorf("a module that another sidecar names: %v", err)
	}
	m.Annotations = []manifest.Annotation{{Name: "a"}}
	if err := s.checkBuild(m, []string{file}); err == nil || !strings.Contains(err.Error(), "another annotation is called a") {
		t.Errorf("a name that guides: %v", err)
	}
}

var ledger = Subject{
	Name: "ledger", Build: Build{Name: "ledger", Dir: "testdata/ledger"}, Test: "FuzzServer", Others: true,
	Bugs: []Bug{{Name: "lost", Failure: "no deposit is lost", Stages: "testdata/ledger/testdata/stages.ijon"}},
}
