package figure

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/ijongo/ijongo/cmd/bench/deep"
	"github.com/ijongo/ijongo/cmd/bench/runner"
)

func TestBugsShareCampaigns(t *testing.T) {
	t.Chdir(root)
	subjects, err := suspectedSubjects()
	if err != nil {
		t.Fatal(err)
	}
	campaigns := map[string]bool{}
	for _, s := range subjects {
		shared, name := s.Shared, s.Bugs[0].Name
		campaigns[shared.Name] = true
		if shared.Set != s.Set || shared.Build.Name != s.Build.Name || !slices.Equal(shared.Settings, s.Settings) {
			t.Errorf("%s shares the campaigns of %s, which has another set, build or settings", s.Name, shared.Name)
		}
		on := strings.Fields(strings.TrimPrefix(shared.Env[0], deep.Variable+"="))
		i := slices.IndexFunc(shared.Bugs, func(b runner.Bug) bool { return b.Name == name })
		if !slices.Contains(on, name) || i < 0 || !slices.Equal(shared.Bugs[i].Env, []string{deep.Variable + "=" + name}) {
			t.Errorf("%s is not on in %+v, or is not replayed alone", name, shared)
		}
		if !s.Has(&runner.Record{Subject: shared.Name}) {
			t.Errorf("%s does not count the records of %s", s.Name, shared.Name)
		}
	}
	if len(campaigns) >= len(subjects) {
		t.Errorf("%d bugs have %d campaigns, want fewer", len(subjects), len(campaigns))
	}
}

func TestRefinementsAreCharged(t *testing.T) {
	t.Chdir(t.TempDir())
	subject := runner.Subject{Bugs: []runner.Bug{{Name: "lost"}}}
	if aimed, err := aimedAt(subject, libraryTrial); aimed != nil || err != nil {
		t.Fatalf("without a wording: %+v, %v", aimed, err)
	}
	dir := filepath.Join(deep.Dir, "suspicions", "lost")
	if err := os.CopyFS(dir, fstest.MapFS{"1.ijon": {}, "2.ijon": {}, "3.ijon": {}, "report.txt": {}}); err != nil {
		t.Fatal(err)
	}
	aimed, err := aimedAt(subject, libraryTrial)
	if err != nil || aimed.Refining != 2*libraryTrial || !slices.Equal(aimed.Build.Further, []string{filepath.Join(dir, "3.ijon")}) {
		t.Errorf("with three wordings: %+v, %v", aimed, err)
	}
}
