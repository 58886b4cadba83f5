package folder

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestEditedScenariosAreKept(t *testing.T) {
	root := t.TempDir()
	failures, inputs := filepath.Join(root, "failures"), filepath.Join(root, "testdata/fuzz/FuzzX")
	published, stored := filepath.Join(ScenariosBeside(inputs), "lost"), filepath.Join(failures, "lost")
	write := func(text string) {
		f := &Failure{Name: "lost", Scenario: text}
		last := (&Folder{Dir: root}).LastVersionOf(f.Name)
		if err := f.Save(failures, new(wire.Description)); err != nil {
			t.Fatal(err)
		}
		if err := f.PublishScenario(inputs, last); err != nil {
			t.Fatal(err)
		}
	}
	write("found")
	write("shrunk")
	for _, name := range []string{published + judge.ScenarioExt, filepath.Join(stored, scenarioFile)} {
		if err := os.WriteFile(name, []byte("mine: "+filepath.Base(name)), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	write("found again")
	write("shrunk again")
	for base, want := range map[string]string{
		published: "mine: lost.scenario", published + "-2": "shrunk again", published + "-3": "", stored + "/edited": "mine: " + scenarioFile,
	} {
		if got, err := os.ReadFile(base + judge.ScenarioExt); string(got) != want {
			t.Errorf("%s: got %q and %v, want %q", base, got, err, want)
		}
	}
}
