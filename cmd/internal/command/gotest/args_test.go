package gotest

import (
	"flag"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

// own has the flags of a command around go test.
var own = func() *flag.FlagSet {
	fs := flag.NewFlagSet("", flag.ContinueOnError)
	fs.String("dir", "", "")
	fs.String("annotations", "", "")
	fs.Bool("slack", false, "")
	return fs
}()

func TestParseArgs(t *testing.T) {
	wd, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		args string
		want Args
		mine []string
	}{
		{"", Args{Packages: []string{"."}}, nil},
		{"./...", Args{Packages: []string{"./..."}}, nil},
		{"-dir d -run TestA -v ./a ./b", Args{Flags: []string{"-run=TestA", "-v"}, Packages: []string{"./a", "./b"}}, []string{"-dir", "d"}},
		{"./a -run=X --race -annotations=f -short", Args{Flags: []string{"-run=X", "--race", "-short"}, Packages: []string{"./a"}}, []string{"-annotations=f"}},
		{"-slack ./a", Args{Packages: []string{"./a"}}, []string{"-slack"}},
		{"-race=false -json -tags a,b .", Args{Flags: []string{"-race=false", "-json", "-tags=a,b"}, Packages: []string{"."}, JSON: true, Tags: "a,b"}, nil},
		{"-test.run X . -args -dir x ./y", Args{Flags: []string{"-test.run=X"}, Packages: []string{"."}, Rest: []string{"-args", "-dir", "x", "./y"}}, nil},
		{"./a -word=x -size 3 -update -v -args y", Args{Flags: []string{"-v"}, Packages: []string{"./a"}, Rest: []string{"-args", "-word=x", "-size", "3", "-update", "y"}}, nil},
		{"-word=x ./a -update", Args{Packages: []string{"./a"}, Rest: []string{"-args", "-word=x", "-update"}}, nil},
		{"-pgo cpu.out", Args{Flags: []string{"-pgo=" + filepath.Join(wd, "cpu.out")}, Packages: []string{"."}}, nil},
	} {
		got, mine, err := ParseArgs(strings.Fields(c.args), own)
		if err != nil || !reflect.DeepEqual(*got, c.want) || !reflect.DeepEqual(mine, c.mine) {
			t.Errorf("%s: got %+v, %v, %v", c.args, got, mine, err)
		}
	}
}

func TestParseArgsErrors(t *testing.T) {
	for _, c := range []struct{ args, want string }{
		{"-run", "flag needs an argument: -run"},
		{"-dir", "flag needs an argument: -dir"},
		{"-fuzz=. ./a", "-fuzz=. is not possible here (write ijongo fuzz)"},
		{"-C dir", "-C is not possible here (change to the directory first)"},
	} {
		if _, _, err := ParseArgs(strings.Fields(c.args), own); err == nil || err.Error() != c.want {
			t.Errorf("%s: got %v, want %s", c.args, err, c.want)
		}
	}
}

func TestHas(t *testing.T) {
	a, _, err := ParseArgs([]string{"-run", "-count", "--test.count=3"}, own)
	if err != nil {
		t.Fatal(err)
	}
	if !a.Has("count") || a.Has("short") {
		t.Errorf("got %+v", a)
	}
}

// Flags of the test binary are told from those of the build.
func TestForBinary(t *testing.T) {
	a, _, err := ParseArgs(strings.Fields("-race -run X -short -tags=a -test.count=3 -v -p 2 ."), own)
	if err != nil {
		t.Fatal(err)
	}
	build, test, err := a.ForBinary()
	if err != nil {
		t.Fatal(err)
	}
	if want := strings.Fields("-race -tags=a -p=2"); !reflect.DeepEqual(build, want) {
		t.Errorf("got %v for the build, want %v", build, want)
	}
	if want := strings.Fields("-test.short -test.count=3"); !reflect.DeepEqual(test, want) {
		t.Errorf("got %v for the binary, want %v", test, want)
	}
	a, _, err = ParseArgs(strings.Fields("-bench=. ."), own)
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := a.ForBinary(); err == nil || err.Error() != "-bench is not possible with seeds (leave it out)" {
		t.Errorf("got %v", err)
	}
}
