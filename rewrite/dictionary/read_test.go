package dictionary

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestReadAsAFLDoes(t *testing.T) {
	long := strings.Repeat("x", maxFileWord)
	const levels = "a=\"a\"\nb@1=\"b\"\nc@2=\"c\"\n"
	for _, c := range []struct {
		text, level string
		words       []string
		warnings    int
	}{
		{text: "a = \"a\"\nb \"b\"\nc[3]=\"c\"\n=\"d\"\nkebab-case=\"e\"", words: []string{"a", "b", "c", "d", "e"}},
		{text: `tag="<a href="x@1">"`, level: "@0", words: []string{`<a href="x@1">`}},
		{text: "\ufeff# saved on Windows\r\n\"a\"\r\n", words: []string{"a"}},
		{text: "\xff\xfe\"\x00a\x00\"\x00\r\x00\n\x00", words: []string{"a"}},
		{text: "\"\xe9\"", words: []string{"\xe9"}},
		{text: `"` + long + "\"\n\"x" + long + `"`, words: []string{long}, warnings: 1},
		{text: "\"a\\r\"\n\"open\n\"\"\n", words: []string{"ar"}, warnings: 3},
		{text: levels, words: []string{"a", "b", "c"}},
		{text: levels, level: "@1", words: []string{"a", "b"}},
		{text: ""},
	} {
		path := filepath.Join(t.TempDir(), "a@2")
		if err := os.WriteFile(path, []byte(c.text), 0o666); err != nil {
			t.Fatal(err)
		}
		var d Dictionary
		if err := d.Read(path + c.level); err != nil || !slices.Equal(d.Words, c.words) || len(d.Warnings) != c.warnings {
			t.Errorf("%q%s: words %q, warnings %v, error %v; want %q and %d warnings", c.text, c.level, d.Words, d.Warnings, err, c.words, c.warnings)
		}
	}
}

func TestReadDirectory(t *testing.T) {
	dir := t.TempDir()
	for name, word := range map[string]string{"a": "\"raw\"\n", "b": "\x00", "empty": ""} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(word), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	var d Dictionary
	if err := d.Read(dir); err != nil || !slices.Equal(d.Words, []string{"\"raw\"\n", "\x00"}) || len(d.Warnings) > 0 {
		t.Errorf("words %q, warnings %v, error %v", d.Words, d.Warnings, err)
	}
}
