package folder

import (
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// keepAndLoad keeps a run with the key "lost" as the example of a class and key, in the campaign "night".
func keepAndLoad(t *testing.T, class wire.Class, key string) *Failure {
	t.Helper()
	run := &Failure{Ending: wire.Violated, Key: "lost", Text: "a write is lost", Input: []byte("X")}
	if err := (&Folder{Dir: t.TempDir(), Name: "night"}).Keep(run, class, key, oneSlice); err != nil {
		t.Fatal(err)
	}
	return mustLoad(t, run.Dir)
}

func mustLoad(t *testing.T, dir string) *Failure {
	t.Helper()
	f, err := LoadFailure(dir)
	if err != nil {
		t.Fatal(err)
	}
	if len(f.Damaged) > 0 {
		t.Fatal(f.Damaged)
	}
	return f
}

// The stored reason gives the same class as the name, which is all that earlier releases have stored.
func TestKeptClass(t *testing.T) {
	for _, class := range progress.AsideClasses {
		for _, test := range []struct {
			campaign, key string
			want          wire.Class
		}{
			{"night", "lost", class},
			{"day", "lost", ""},
			{"", "lost", ""},
			{"night", wire.OtherKeys, class},
		} {
			f := keepAndLoad(t, class, test.key)
			onlyName := f.Clone()
			onlyName.kept = nil
			if got := (&Folder{Name: test.campaign}).KeptClass(onlyName); got != test.want {
				t.Errorf("%s, %+v: the name gives %q", class, test, got)
			}
			onlyReason := f.Clone()
			onlyReason.Name = "renamed"
			if got := (&Folder{Name: test.campaign}).KeptClass(onlyReason); got != test.want {
				t.Errorf("%s, %+v: the stored reason gives %q", class, test, got)
			}
		}
	}
}

func TestKeptClassOfStoredRuns(t *testing.T) {
	for _, test := range []struct {
		dir, campaign string
		hasReason     bool
		want          wire.Class
	}{
		{"cluster5/campaigns/FuzzTables/kept/known-reads-never-go-back-6ecb5db7", "", false, wire.Known},
		{"cluster6/campaigns/FuzzSample/kept/unsought-a-restart-changes-no-answer-rea-422c3401", "", false, wire.Unsought},
		{"kept1/excused-lost-22309f45", "night", true, wire.AfterOutage},
	} {
		f := mustLoad(t, filepath.Join("../../../../testdata/stored", test.dir))
		hasReason := f.kept != nil
		if got := (&Folder{Name: test.campaign}).KeptClass(f); got != test.want || hasReason != test.hasReason {
			t.Errorf("%+v: class %q, stored reason %+v", test, got, f.kept)
		}
	}
}
