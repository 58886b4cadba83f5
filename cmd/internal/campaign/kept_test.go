package campaign

import (
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// keepAndLoad keeps a run with the key "lost" as the example of a class and key, in the campaign "night".
func keepAndLoad(t *testing.T, class wire.Class, key string) *Failure {
	t.Helper()
	c := Config{Folder: &Folder{Dir: t.TempDir(), name: "night"}}
	desc := &wire.Description{Args: []string{"[]byte"}}
	s := &search{Config: c, desc: desc, triage: &triage{Config: c, desc: desc}, halt: func() {}}
	run := wire.Outcome{Fault: wire.Violated, Key: "lost", Text: "a write is lost", Input: []byte("X")}
	file := s.keep(wire.Aside{Class: class, Key: key, Example: &wire.Example{Outcome: run}})
	if s.err != nil {
		t.Fatal(s.err)
	}
	return mustLoad(t, filepath.Join(c.Folder.Dir, filepath.Dir(file)))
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
	for class := range asideWords {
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
			onlyName := f.clone()
			onlyName.kept = nil
			if got := keptClass(onlyName, test.campaign); got != test.want {
				t.Errorf("%s, %+v: the name gives %q", class, test, got)
			}
			onlyReason := f.clone()
			onlyReason.Name = "renamed"
			if got := keptClass(onlyReason, test.campaign); got != test.want {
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
		{"kept1/excused-lost-22309f45", "night", true, wire.Excused},
	} {
		f := mustLoad(t, filepath.Join("../../../testdata/stored", test.dir))
		hasReason := f.kept != nil
		if got := keptClass(f, test.campaign); got != test.want || hasReason != test.hasReason {
			t.Errorf("%+v: class %q, stored reason %+v", test, got, f.kept)
		}
	}
}
