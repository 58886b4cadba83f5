package folder

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var oneSlice = &wire.Description{Args: []string{"[]byte"}}

// storedFailure saves a failure in a new campaign directory, in a version of the format.
func storedFailure(t *testing.T, format int, events bool) *Failure {
	t.Helper()
	f := &Failure{Name: "long", Key: "long", Events: events, Input: []byte("abcd"), Size: 4, Original: []byte("abcdef"), Found: 6, Text: "too long", Timeline: []string{"a", "b"}}
	if err := f.Save(filepath.Join(t.TempDir(), "failures"), oneSlice); err != nil {
		t.Fatal(err)
	}
	if format == 0 {
		text, err := json.Marshal(f)
		if err = errors.Join(err, os.WriteFile(filepath.Join(f.Dir, RecordFile), text, 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	return f
}

func TestDamagedFailure(t *testing.T) {
	truncate := func(path string) error { return os.Truncate(path, 2) }
	overwrite := func(path string) error { return os.WriteFile(path, []byte("wxyz"), 0o644) }
	for _, c := range []struct {
		format int
		events bool
		file   string
		damage func(path string) error
		want   string
	}{
		{1, false, inputFile, truncate, "2 bytes, not the 4 bytes that failure.json records"},
		{1, true, inputFile, overwrite, "not what failure.json records"},
		{1, false, inputFile, os.Remove, "missing"},
		{1, false, originalFile, truncate, "2 bytes, not the 6 bytes"},
		{1, false, goFile, truncate, "2 bytes, not the"},
		{1, false, textFile, truncate, "2 bytes, not the"},
		{1, false, timelineFile, os.Remove, "missing"},
		{0, false, inputFile, truncate, "2 bytes, not the 4 bytes that failure.json records"},
		{0, false, inputFile, overwrite, "not that of input.go-fuzz"},
		{0, true, inputFile, truncate, "not that of input.go-fuzz"},
		{0, false, originalFile, truncate, "2 bytes, not the 6 bytes"},
		{0, false, goFile, truncate, "not a Go corpus file"},
		{0, false, timelineFile, os.Remove, "missing"},
	} {
		dir := storedFailure(t, c.format, c.events).Dir
		if f, err := LoadFailure(dir); err != nil || len(f.Damaged) > 0 {
			t.Fatalf("format %d, intact: %+v, %v", c.format, f, err)
		}
		path := filepath.Join(dir, c.file)
		if err := c.damage(path); err != nil {
			t.Fatal(err)
		}
		all, err := LoadFailures(filepath.Dir(filepath.Dir(dir)))
		if err != nil || len(all) != 1 {
			t.Fatalf("format %d, %s: %d failures, %v", c.format, c.file, len(all), err)
		}
		if d := all[0].Damaged; len(d) != 1 || d[0].Path != path || !strings.Contains(d[0].Problem, c.want) {
			t.Errorf("format %d, %s: damage %v, want %q", c.format, c.file, d, c.want)
		}
		if err := CheckInput(path, nil); err == nil {
			t.Errorf("format %d: CheckInput accepts the damaged %s", c.format, c.file)
		}
	}
}

func TestDamagedRecord(t *testing.T) {
	for text, want := range map[string]string{
		"":                            "unexpected end",
		`{"Format": 1, "Name": "lo`:   "unexpected end",
		"null":                        "no Name",
		`{"Format": 2, "Name": [""]}`: "format 2, this ijongo reads up to 1",
	} {
		path := filepath.Join(storedFailure(t, 1, false).Dir, RecordFile)
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		if _, err := LoadFailure(filepath.Dir(path)); err == nil || !strings.HasPrefix(err.Error(), path) || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: error %v, want the path and %q", text, err, want)
		}
	}
}

// A campaign that is killed while it records the minimized input leaves no damage.
func TestInterruptedReplacement(t *testing.T) {
	for format := range failureFormat + 1 {
		dir := storedFailure(t, format, false).Dir
		err := replaceFailure(dir, func() error { return os.WriteFile(filepath.Join(dir, inputFile), []byte("a"), 0o644) })
		if err != nil {
			t.Fatal(err)
		}
		if f, err := LoadFailure(dir); err != nil || len(f.Damaged) > 0 || !bytes.Equal(f.Input, []byte("a")) {
			t.Errorf("format %d: %+v, %v", format, f, err)
		}
	}
}

func TestCheckInput(t *testing.T) {
	sum := corpus.Name([]byte("abcd"))
	for _, c := range []struct {
		path, data string
		ok         bool
	}{
		{"w0/queue/id:000001,sig:" + sum, "abcd", true},
		{"w0/queue/id:000001,sig:" + sum, "ab", false},
		{"afl0/crashes/id:000001,sig:11,src:000002", "ab", true},
		{"coverage/inputs/" + sum, "abcd", true},
		{"suspects/" + sum, "", false},
		{"corpus/mine", "", true},
		{"testdata/fuzz/FuzzX/" + sum, "go test fuzz v1\r\n[]byte(\"a\")\r\n", true},
		{"testdata/fuzz/FuzzX/a", "go test fuzz v1\n[]byte(\"a", false},
		{"testdata/fuzz/FuzzX/a", "go te", false},
		{"testdata/fuzz/FuzzX/a", "", false},
	} {
		if err := CheckInput(filepath.Join(t.TempDir(), c.path), []byte(c.data)); (err == nil) != c.ok {
			t.Errorf("%s with %q: error %v", c.path, c.data, err)
		}
	}
}
