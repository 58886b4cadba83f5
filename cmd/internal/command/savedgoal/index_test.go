package savedgoal

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

func TestStoredIndex(t *testing.T) {
	got, err := readIndex("../../../../testdata/stored/goal1/goal.json")
	want := &index{Format: 1, Goal: "lag", Scenarios: []entry{{"5c0e2b7a.scenario", []string{"back.missed = 2..3", "caughtUp = hit"}}}}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v and %v, want %+v", got, err, want)
	}
}

func TestBadIndex(t *testing.T) {
	const begin = `{"Format": 1, "Goal": "lag", "Scenarios": [`
	for text, want := range map[string]string{
		"":                               ":1:1: unexpected end",
		"{\n<<<<<<< HEAD":                ":2:1: invalid character",
		`{"Format": 2, "Scenarios": {}}`: "format 2, and this ijongo reads format 1",
		"\ufeff" + begin + `]}`:          "it lacks",
		begin + `{"File": "../a.scenario", "Bins": ["x"]}]}`: "no scenario in the same directory",
		begin + `{"File": "a.scenario"}]}`:                   "has no Bins",
	} {
		path := filepath.Join(t.TempDir(), IndexName)
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		if _, err := readIndex(path); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}
