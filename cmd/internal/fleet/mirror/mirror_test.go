package mirror

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard/shardtest"
)

// mirrorOf returns an empty mirror of one shard, with a report and a failure named bug.
func mirrorOf(t *testing.T, report, failure shard.Files) *Mirror {
	f := shardtest.New(1)
	f.Edit = func(c *shard.Config) { c.Report = func() (shard.Files, error) { return report, nil } }
	n, err := f.Start(t.Context(), 1)
	if err != nil {
		t.Fatal(err)
	}
	n.Found(shard.Finding{Name: "bug"}, failure)
	if err := n.Close(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	r, err := shard.Read(t.Context(), &f.Store, "", f.Now)
	if err != nil {
		t.Fatal(err)
	}
	return &Mirror{Dir: t.TempDir(), Result: r}
}

func reportOf(t *testing.T, info folder.Info) shard.Files {
	info.Package = shardtest.Target.Package
	report, err := Report(t.TempDir(), info)
	if err != nil {
		t.Fatal(err)
	}
	return report
}

func TestPathsMoveWithThePackage(t *testing.T) {
	there := folder.Info{Target: "FuzzX", Dir: "/node/m/p", Annotations: []string{"/node/m/a.ijon"}, Dictionary: "/node/m/p/words"}
	m := mirrorOf(t, reportOf(t, there), nil)
	if err := m.Describe(t.Context(), "/here/p"); err != nil {
		t.Fatal(err)
	}
	here, err := folder.ReadInfo(m.Dir)
	if err != nil || here.Dir != "/here/p" || !slices.Equal(here.Annotations, []string{"/here/a.ijon"}) || here.Dictionary != "/here/p/words" {
		t.Errorf("%+v, %v", here, err)
	}
}

func TestBadSettings(t *testing.T) {
	for _, info := range []folder.Info{
		{Target: "FuzzY"},
		{Target: "FuzzX", Tags: "a -race"},
		{Target: "FuzzX", With: []string{"-x"}},
		{Target: "FuzzX", Changed: "--help"},
	} {
		if err := mirrorOf(t, reportOf(t, info), nil).Describe(t.Context(), "."); !strings.Contains(fmt.Sprint(err), "campaign.json of shard 1") {
			t.Errorf("%+v: %v", info, err)
		}
	}
}

func TestBadFilesAreLeftOut(t *testing.T) {
	for _, failure := range []shard.Files{
		{"input": []byte("x")},
		{"failure.json": []byte(`{"Format":1,"Name":"bug"}`)},
		{"failure.json": []byte(`{"Format":1,"Name":"../x"}`), "input": nil, "original": nil, "input.go-fuzz": nil, "text": nil, "timeline": nil},
	} {
		m := mirrorOf(t, shard.Files{"coverage.json": []byte("{")}, failure)
		homes, err := m.Coverage(t.Context())
		if err == nil {
			err = m.Failures(t.Context(), m.Result.Failures)
		}
		left, _ := os.ReadDir(filepath.Join(m.Dir, failuresDir))
		if err != nil || len(m.Bad) != 2 || len(homes)+len(left) > 0 {
			t.Errorf("%s: %v; left out %v, kept %v and %v", failure["failure.json"], err, m.Bad, homes, left)
		}
	}
}

func TestRestoreWritesOnlyCoverage(t *testing.T) {
	dir := t.TempDir()
	err := Restore(dir, folder.Info{}, shard.Files{"build/key": nil, infoFile: nil, "coverage/inputs/0123456789abcdef": []byte("other")}, true)
	for _, pattern := range []string{"*.json", "build", "coverage/inputs/*"} {
		if found, _ := filepath.Glob(filepath.Join(dir, pattern)); err != nil || found != nil {
			t.Errorf("%v, and %v is written", err, found)
		}
	}
}
