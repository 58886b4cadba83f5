package gotest

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

func TestOutputFlags(t *testing.T) {
	wd := t.TempDir()
	t.Chdir(wd)
	for _, c := range []struct{ args, goFlags, want string }{
		{"-artifacts", "-v", "-artifacts -outputdir=WD"},
		{"", "-artifacts -outputdir=out", "-outputdir=WD/out"},
		{"-outputdir out -coverprofile c.out", "-outputdir=other", "-outputdir=out -coverprofile=c.out -outputdir=WD/out"},
		{"-cpuprofile cpu.out -outputdir /out", "-v", "-cpuprofile=cpu.out -outputdir=/out -outputdir=/out -o=WD/"},
		{"", "-memprofile=mem.out", "-outputdir=WD -o=WD/"},
		{"-debug-trace t.json -pgo off -pgo cpu.out -pkgdir=", "-v", "-debug-trace=WD/t.json -pgo=off -pgo=WD/cpu.out -pkgdir= -outputdir=WD"},
	} {
		a, _, err := ParseArgs(strings.Fields(c.args), own)
		if err != nil {
			t.Fatal(err)
		}
		flags, err := a.outputFlags(goenv.Env{"GOFLAGS=" + c.goFlags})
		got := strings.ReplaceAll(strings.Join(append(a.Flags, flags...), " "), wd, "WD")
		if err != nil || got != c.want {
			t.Errorf("%s with GOFLAGS=%s: got %s and %v, want %s", c.args, c.goFlags, got, err, c.want)
		}
	}
}
