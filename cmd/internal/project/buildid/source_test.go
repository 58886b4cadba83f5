package buildid

import (
	"maps"
	"os"
	"path/filepath"
	"testing"
)

func TestSum(t *testing.T) {
	base := map[string]string{
		"go.mod":     "module example.com/m\n\ngo 1.21\n",
		"m.go":       "package m\n\nimport _ \"example.com/m/dep\"\n",
		"m_test.go":  "package m_test\n",
		"m.ijon":     "package .\n",
		"dep/dep.go": "package dep\n\nconst N = 1\n",
	}
	sum := func(name, text string, flags ...string) string {
		dir, files := t.TempDir(), maps.Clone(base)
		files[name] = text
		for name, text := range files {
			path := filepath.Join(dir, name)
			if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		sum, err := Sum(t.Context(), dir, flags, []string{"."}, []string{filepath.Join(dir, "m.ijon")})
		if err != nil {
			t.Fatal(err)
		}
		return sum
	}
	want := sum("README", "")
	if got := sum("other/other.go", "package other\n", "-p=1"); got != want {
		t.Errorf("the same code in another directory is %s, want %s", got, want)
	}
	for what, got := range map[string]string{
		"a constant of a dependency": sum("dep/dep.go", "package dep\n\nconst N = 2\n"),
		"a test":                     sum("m_test.go", "package m_test\n\nvar _ int\n"),
		"a sidecar":                  sum("m.ijon", "package ./dep\n"),
		"the language version":       sum("go.mod", "module example.com/m\n\ngo 1.22\n"),
		"a tag":                      sum("README", "", "-tags=x"),
	} {
		if got == want {
			t.Errorf("%s does not change the sum", what)
		}
	}
}
