package stored

import (
	"os"
	"path/filepath"
	"testing"
)

func TestKinds(t *testing.T) {
	const (
		steps = "ijongo scenario 3 for a cluster\nat 1s: kill a\n"
		named = steps + "test FuzzA\n"
		bytes = "go test fuzz v1\n[]byte(\"x\")\n"
	)
	files := []struct {
		name, text string
		kind       Kind
		scenario   string // the file of its scenario
	}{
		{"c/campaign.json", `{"Format": 2}`, Bytes, ""},
		{"c/corpus/bytes", "x", Bytes, ""},
		{"c/corpus/drawn", steps, CampaignScenario, "c/corpus/drawn"},
		{"c/corpus/own", named, Scenario, "c/corpus/own"},
		{"c/a.scenario", steps, Scenario, "c/a.scenario"},
		{"elsewhere", steps, Scenario, "elsewhere"},
		{"testdata/fuzz/FuzzA/alone", bytes, Bytes, ""},
		{"testdata/fuzz/FuzzA/pair", bytes, Bytes, "testdata/scenarios/FuzzA/pair.scenario"},
		{"testdata/scenarios/FuzzA/pair.scenario", steps, Scenario, "testdata/scenarios/FuzzA/pair.scenario"},
		{"testdata/fuzz/FuzzA/wrapped", "go test fuzz v1\n[]byte(\"ijongo scenario 3 for a cluster\\n\")\n", Scenario, "testdata/fuzz/FuzzA/wrapped"},
	}
	dir := t.TempDir()
	for _, c := range files {
		path := filepath.Join(dir, c.name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(c.text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range files {
		f, err := Read(filepath.Join(dir, c.name))
		if err != nil {
			t.Fatal(err)
		}
		s, err := f.scenario()
		if err != nil || f.Kind != c.kind || (s == nil) != (c.scenario == "") || s != nil && s.Path != filepath.Join(dir, c.scenario) {
			t.Errorf("%s: kind %d, scenario %v, error %v; want kind %d and scenario %q", c.name, f.Kind, s, err, c.kind, c.scenario)
		}
	}
}

func TestSelects(t *testing.T) {
	for pattern, want := range map[string]bool{
		"": true, "Ring": true, "Other": false, "Other|Ring": true, "/lost": true, "Ring/other": false, "Ring/other|Ring/lost": true, "(": false,
	} {
		if got := selects(pattern, []string{"FuzzRing", "lost-write"}); got != want {
			t.Errorf("selects(%q) = %v, want %v", pattern, got, want)
		}
	}
}
