package target

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/flake/suite"
	"github.com/ijongo/ijongo/cmd/internal/target/bundle"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// No test here builds anything.

// checkout writes a module, makes it the current directory, and returns that.
func checkout(t *testing.T) (Source, string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for _, name := range []string{"GOFLAGS", "GOWORK", "CGO_ENABLED"} {
		t.Setenv(name, "")
	}
	t.Setenv("GOENV", "off") // an empty GOFLAGS stands for what go env -w has written
	for name, text := range map[string]string{
		"go.mod":             "module m\n",
		"plain/a_test.go":    "package p\nfunc FuzzA(f *testing.F) {}",
		"plain/b_test.go":    "//go:build b\n\npackage p\nfunc FuzzB(f *testing.F) {}",
		"cluster/c_test.go":  "package p\nimport \"github.com/ijongo/ijongo/runtime/cluster\"\nfunc FuzzC(f *testing.F) { os.Getenv(`LIMIT`); os.Getenv(`API_KEY`); os.Getenv(`UNSET`) }",
		"kept/campaign.json": `{"Format": 2, "Target": "FuzzB", "Package": "m/plain", "Dir": "/another/machine", "Tags": "b"}`,
		"gone/campaign.json": `{"Format": 2, "Target": "FuzzB", "Package": "m/plain", "Dir": "../plain"}`,
		"bad/campaign.json":  `{"Format": 2, "Target": "FuzzA", "Package": "m/plain", "Dir": "../plain", "Tags": "b -v"}`,
	} {
		if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	root, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	return Source{Logf: t.Logf}, root
}

// fixture returns a bundle, and hides the go command.
func fixture(t *testing.T, name string) Source {
	t.Helper()
	b, err := bundle.Open(filepath.Join("bundle", "testdata", "format1", name))
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", "")
	return Source{Bundle: b, Logf: t.Logf}
}

// describe returns the function of a target, its directory and its environment, or the error.
func describe(t *Target, err error) string {
	if err != nil {
		return err.Error()
	}
	wd, _ := os.Getwd() // without it the paths do not match
	return strings.ReplaceAll(fmt.Sprint(t.Name, " ", t.Dir, " ", t.env), wd+"/", "")
}

// TestOpen opens targets one after another: none has the settings of an earlier one.
func TestOpen(t *testing.T) {
	s, _ := checkout(t)
	before := os.Environ()
	for _, c := range []struct {
		spec Spec
		want string
	}{
		{Spec{Package: "./cluster"}, "FuzzC cluster/.ijongo/FuzzC [CGO_ENABLED=0]"},
		{Spec{Package: "m/plain", Run: "B", Info: folder.Info{Tags: "b"}}, "FuzzB plain/.ijongo/FuzzB [GOFLAGS=-tags=b]"},
		{Spec{Package: "./plain"}, "FuzzA plain/.ijongo/FuzzA []"},
		{Spec{Package: "./plain", Suffix: "+shard-1"}, "FuzzA plain/.ijongo/FuzzA+shard-1 []"},
		{Spec{Package: "./plain", Suffix: "+shard-1", Dir: "out"}, "FuzzA out []"},
		{Spec{Package: "./plain", Run: "B"}, "m/plain: no fuzz function matches -run B"},
		{Spec{Package: "./plain", Info: folder.Info{With: []string{"x"}}}, "-with x: no version"},
		{Spec{Package: "./none"}, "there is no directory ./none"},
	} {
		if got := describe(s.Open(t.Context(), c.spec)); !strings.HasPrefix(got, c.want) {
			t.Errorf("%+v:\ngot  %s\nwant %s", c.spec, got, c.want)
		}
	}
	if !slices.Equal(os.Environ(), before) {
		t.Error("the environment of the process has changed")
	}
}

func TestOpenCompletesInfo(t *testing.T) {
	s, root := checkout(t)
	spec := Spec{Package: "./plain", Info: folder.Info{Annotations: []string{"a.ijon"}, Dictionary: "words", Setting: folder.Setting{Date: "2030-01-01"}}}
	plain, err := s.Open(t.Context(), spec)
	if err != nil {
		t.Fatal(err)
	}
	i := plain.Info
	if got, want := fmt.Sprint(i.Target, i.Package, i.Annotations, i.Dictionary, i.Date), fmt.Sprint("FuzzA", "m/plain", []string{root + "/a.ijon"}, root+"/words"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if spec.Info.Annotations[0] != "a.ijon" {
		t.Errorf("the spec has changed: %q", spec.Info.Annotations)
	}
	spec.Package = "./cluster"
	if cluster, err := s.Open(t.Context(), spec); err != nil || cluster.Info.Date != "2030-01-01" {
		t.Errorf("a cluster lacks its date: %+v, %v", cluster, err)
	}
}

func TestOpenInput(t *testing.T) {
	s, root := checkout(t)
	for path, want := range map[string]string{
		"kept/failures/x/input":       "FuzzB kept [GOFLAGS=-tags=b]",
		"plain/testdata/fuzz/FuzzA/x": "FuzzA plain/.ijongo/FuzzA []",
		"plain/testdata/fuzz/FuzzB/x": "m/plain: no fuzz function FuzzB",
		"gone/corpus/x":               "m/plain: there is no FuzzB any more",
		"bad/corpus/x":                "bad: the recorded tags",
		"plain/x":                     "FuzzA plain/.ijongo/FuzzA []",
		"plain/x.go":                  "a source file",
		"cluster/x":                   "no scenario",
		"x":                           "run the command in the directory of its harness",
	} {
		if got := describe(s.OpenInput(t.Context(), filepath.Join(root, path))); !strings.Contains(got, want) {
			t.Errorf("%s:\ngot  %s\nwant %s", path, got, want)
		}
	}
}

func TestOpenScenario(t *testing.T) {
	s, root := checkout(t)
	for _, c := range []struct{ path, lines, want string }{
		{"cluster/s.scenario", "", "FuzzC cluster/.ijongo/FuzzC+scenario [CGO_ENABLED=0]"},
		{"plain/testdata/scenarios/FuzzB/s.scenario", "tags b", "FuzzB plain/.ijongo/FuzzB+scenario [GOFLAGS=-tags=b]"},
		{"cluster/s.scenario", "test FuzzD", `no fuzz function "FuzzD" in m/cluster`},
		{"cluster/s.scenario", "annotations a.ijon", `annotations "a.ijon": no such regular file`},
	} {
		f, err := judge.ParseScenario(filepath.Join(root, c.path), []byte("ijongo scenario 3 for a cluster\n"+c.lines+"\n"))
		if err != nil {
			t.Fatal(err)
		}
		if got := describe(s.OpenScenario(t.Context(), f)); !strings.Contains(got, c.want) {
			t.Errorf("%s with %q:\ngot  %s\nwant %s", c.path, c.lines, got, c.want)
		}
	}
}

func TestFunctions(t *testing.T) {
	s, _ := checkout(t)
	for _, c := range []struct{ run, tags, want string }{
		{"", "", "FuzzC FuzzA "},
		{"", "b", "FuzzC FuzzA FuzzB "},
		{"A", "b", "FuzzA "},
		{"B", "", "./...: no fuzz function matches -run B (go test -list Fuzz lists them)"},
	} {
		list, err := s.Functions(t.Context(), Spec{Run: c.run, Info: folder.Info{Tags: c.tags}}, []string{"./..."})
		got := ""
		if err != nil {
			got = err.Error()
		}
		for _, fn := range list {
			got += fn.Name + " "
		}
		if got != c.want {
			t.Errorf("-run %q -tags %q: got %q, want %q", c.run, c.tags, got, c.want)
		}
	}
}

func TestVariables(t *testing.T) {
	s, _ := checkout(t)
	t.Setenv("LIMIT", "3")
	t.Setenv("API_KEY", "x")
	target, err := s.Open(t.Context(), Spec{Package: "./cluster"})
	if err != nil {
		t.Fatal(err)
	}
	if err := target.RecordVariables(t.Context(), []string{"LIMIT"}); err != nil || !slices.Equal(target.Info.Env, []string{"API_KEY", "LIMIT=3"}) {
		t.Fatalf("recorded %q, %v", target.Info.Env, err)
	}
	t.Setenv("LIMIT", "4")
	target.Info.Env = append(target.Info.Env, "UNSET=5", "GOFLAGS=-v")
	for file, want := range map[*judge.Scenario]string{nil: "4 5  0", {Scenario: new(scenario.Scenario)}: "3 5  0"} { // only a scenario overrides the user
		target.Scenario = file
		env := goenv.Env(target.Process(new(build.Binary)).Env)
		if got := strings.Join([]string{env.Get("LIMIT"), env.Get("UNSET"), env.Get("GOFLAGS"), env.Get("CGO_ENABLED")}, " "); got != want {
			t.Errorf("scenario %v: the harness gets %q, want %q", file, got, want)
		}
	}
}

func TestBundledTarget(t *testing.T) {
	s := fixture(t, "fuzz")
	for _, c := range []struct {
		info folder.Info
		want string
	}{
		{folder.Info{}, "/bin/0/target.test"},
		{folder.Info{Tags: "b"}, "FuzzOther needs a build with -tags b, but the bundle was made without -tags"},
		{folder.Info{With: []string{"x@v1.0.0"}}, "needs a build with -with [x@v1.0.0]"},
		{folder.Info{Changed: "main"}, "needs a build with -changed main"},
		{folder.Info{Annotations: []string{"/a.ijon"}}, "with -annotations [/a.ijon], but the bundle was made with -annotations"},
	} {
		target, err := s.Open(t.Context(), Spec{Package: "./harness", Run: "Other", Info: c.info})
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		if err := target.Borrow(t.Context(), func(b *build.Binary) error { got = b.Path; return nil }); err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) || target.Testdata() != "" {
			t.Errorf("%+v: got %s and testdata %q, want %s", c.info, got, target.Testdata(), c.want)
		}
	}
}

func TestBundledTests(t *testing.T) {
	s := fixture(t, "tests")
	for _, c := range []struct {
		info  folder.Info
		flags []string
		want  string
	}{
		{folder.Info{}, nil, "1 [-tags=slow]"},
		{folder.Info{Tags: "slow"}, []string{"-p=2", "-tags=slow"}, "1 [-tags=slow]"},
		{folder.Info{}, []string{"-race"}, "not built with -race"},
		{folder.Info{With: []string{"x@v1.0.0"}}, nil, "not built with -with x@v1.0.0"},
		{folder.Info{Changed: "main"}, nil, "not built with -changed main"},
	} {
		config := &suite.Config{Patterns: []string{"./..."}, Flags: c.flags}
		var packages []suite.Package
		ctx, err := s.TestContext(t.Context(), config.Patterns, c.info)
		if err == nil {
			packages, err = s.Tests(ctx, config)
		}
		got := fmt.Sprint(len(packages), config.Flags)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%+v %q: got %s, want %s", c.info, c.flags, got, c.want)
		}
	}
	if _, err := s.Open(t.Context(), Spec{Package: "."}); err == nil || !strings.Contains(err.Error(), "has tests, not fuzz functions") {
		t.Errorf("Open: %v", err)
	}
}

// People leave test files in their home directory, and in the temporary one.
func TestScenarioOutsideAModule(t *testing.T) {
	src, root := checkout(t)
	t.Chdir(filepath.Join(root, "plain"))
	outside := t.TempDir()
	if err := os.WriteFile(filepath.Join(outside, "stray_test.go"), []byte("package p\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"a.scenario", "below/a.scenario"} {
		f, err := judge.ParseScenario(filepath.Join(outside, name), []byte("ijongo scenario 3 for a cluster\n"))
		if err != nil {
			t.Fatal(err)
		}
		got, err := src.OpenScenario(t.Context(), f)
		if err != nil {
			t.Fatal(err)
		}
		if got.Info.Package != "m/plain" {
			t.Errorf("%s belongs to %s, want m/plain", name, got.Info.Package)
		}
	}
}
