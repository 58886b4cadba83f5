package build

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

const (
	fuzzA     = "func FuzzA(f *testing.F) {}\n"
	simulated = "import \"github.com/ijongo/ijongo/runtime/cluster\"\n"
)

// packageWith writes a module whose one package has a test file with these declarations.
func packageWith(t *testing.T, declarations string) *Package {
	t.Helper()
	p := &Package{ImportPath: "m", Dir: t.TempDir(), TestGoFiles: []string{"m_test.go"}}
	for name, text := range map[string]string{"go.mod": "module m\n", "m_test.go": "package m\n" + declarations} {
		if err := os.WriteFile(filepath.Join(p.Dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return p
}

// result is a value, or the text of an error.
func result(value string, err error) string {
	if err != nil {
		return err.Error()
	}
	return value
}

func TestScan(t *testing.T) {
	const harness = `func f() { c.Program("a", "m/a"); c.Upgrade("a", "x/a@v1.0.0"); c.Program("b", "m/a"); c.Program("c", path) }`
	for _, c := range []struct{ source, want string }{
		{fuzzA + "func Fuzz(*F) {}", "[FuzzA Fuzz] false []"},
		{"func Fuzzy(f *testing.F) {}\nfunc FuzzT(t *testing.T) {}\nfunc (x) FuzzM(f *testing.F) {}\nfunc FuzzN(f, g *testing.F) {}", "[] false []"},
		{harness, "[] false []"},
		{simulated + harness, "[] true [m/a x/a@v1.0.0]"},
	} {
		p := packageWith(t, c.source)
		err := p.Scan()
		if got := result(fmt.Sprint(p.Targets, p.Simulated, p.Programs), err); got != c.want {
			t.Errorf("%s:\ngot %s, want %s", c.source, got, c.want)
		}
	}
}

func TestFindTargets(t *testing.T) {
	for _, c := range []struct{ source, want string }{
		{fuzzA, ""},
		{simulated + fuzzA, ""},
		{"", "func(t *testing.T, schedule []byte)"},
		{`import "pgregory.net/rapid"`, "rapid.MakeFuzz"},
		{"func {", "m_test.go:2:6"},
	} {
		err := packageWith(t, c.source).findTargets()
		if got := result("", err); !strings.Contains(got, c.want) || c.want == "" && err != nil {
			t.Errorf("%q: error %q, want %q", c.source, got, c.want)
		}
	}
}

func TestSelect(t *testing.T) {
	p := &Package{ImportPath: "m", Targets: []string{"FuzzA", "FuzzAB"}}
	for pattern, want := range map[string]string{
		"B":       "FuzzAB",
		"^FuzzA$": "FuzzA",
		"":        "m: 2 fuzz functions: FuzzA, FuzzAB (name one: -run '^FuzzA$')",
		"C":       "m: no fuzz function matches -run C (there are FuzzA, FuzzAB)",
		"(":       "-run (: error parsing regexp: missing closing ): `(`",
	} {
		if got := result(p.Select(pattern)); got != want {
			t.Errorf("Select(%q) = %s, want %s", pattern, got, want)
		}
	}
}

// TestCgo checks that only the go commands of a simulated package build without C.
func TestCgo(t *testing.T) {
	for _, c := range []struct{ source, user, want string }{{fuzzA, "", ""}, {simulated + fuzzA, "", "0"}, {simulated + fuzzA, "1", "1"}} {
		t.Setenv("CGO_ENABLED", c.user)
		p, err := Find(t.Context(), packageWith(t, c.source).Dir)
		if err != nil {
			t.Fatal(err)
		}
		if got := goenv.From(p.context(t.Context())).Get("CGO_ENABLED"); got != c.want || os.Getenv("CGO_ENABLED") != c.user {
			t.Errorf("%+v: CGO_ENABLED is %q for the build and %q in the process", c, got, os.Getenv("CGO_ENABLED"))
		}
	}
}

func TestPrograms(t *testing.T) {
	p := &Package{Programs: []string{"m", "m/cmd/a", "mm/cmd/a", "m/cmd/a@v1.0.0"}}
	p.Module.Path = "m"
	if got := p.RequiredPrograms(); !slices.Equal(got, p.Programs[:3]) {
		t.Errorf("required: %q", got)
	}
	if got := p.OwnPrograms(); !slices.Equal(got, p.Programs[:2]) {
		t.Errorf("own: %q", got)
	}
	for version, want := range map[string]bool{"v1.2.0": true, "v1.2.0-rc.1": true, "v2.0.0+incompatible": true, "0a1b2c3": true, "v1.2": false, "latest": false, "main": false, "": false} {
		if fixedVersion.MatchString(version) != want {
			t.Errorf("version %q is fixed: %v", version, !want)
		}
	}
}

func TestLinkTarget(t *testing.T) {
	for _, c := range []struct {
		goflags string
		dwarf   bool
		want    string
	}{
		{"", false, "-s=0 -w=1 "},
		{"", true, "-s=0 -w=0 "},
		{"-ldflags=-s --ldflags=-w=0", false, "-s=0 -w=1 -w=0 "}, // the user's last flag counts
		{"-ldflags=-w", true, "-w -s=0 -w=0 "},                   // but not against a debugger
	} {
		want := "-ldflags=" + c.want + "-X " + targetVariable + "=FuzzA"
		if got := linkTarget(goenv.Env{"GOFLAGS=" + c.goflags}, "FuzzA", c.dwarf); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestVariables(t *testing.T) {
	names, err := packageWith(t, `var _ = []any{os.Getenv("B"), os.LookupEnv("A"), os.Getenv("B"), os.Getenv(name), os.Unsetenv("C")}`).Variables()
	if err != nil || !slices.Equal(names, []string{"A", "B"}) {
		t.Errorf("got %q, %v", names, err)
	}
	const literals = `var _ = []any{env("NODES"), "a word", "Title"}; `
	for source, want := range map[string][]string{literals: nil, literals + `func env(name string) string { return os.Getenv(name) }`: {"NODES"}} {
		if names, err := packageWith(t, source).Variables(); err != nil || !slices.Equal(names, want) {
			t.Errorf("%s: got %q, %v", source, names, err)
		}
	}
}

func TestMentions(t *testing.T) {
	for text, want := range map[string]bool{"undefined: sqlite.Open": true, "sqlite.go:1": true, "undefined: mysqlite.Open": false, "sqlites": false} {
		if mentions(errors.New(text), "sqlite.") != want {
			t.Errorf("%q mentions the package: %v", text, !want)
		}
	}
}
