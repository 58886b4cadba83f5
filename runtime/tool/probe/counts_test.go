//go:build go1.27

package probe_test

import (
	"encoding/binary"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testslow"
)

// countsMain counts two edges and what lies beside them, samples its injected
// group, and is killed.
const countsMain = `package main

import (
	"os"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	_ "github.com/ijongo/ijongo/runtime/injected"
)

func main() {
	for i := 0; i < 300; i++ {
		probe.Cov[probe.CovBase]++
	}
	const last = probe.CovBase + 6399
	probe.Cov[last] = 7
	probe.Cov[0], probe.Cov[last+probe.CovBase] = 1, 1
	for i := probe.CovBase + 1; i < last; i++ {
		if probe.Cov[i] != 0 {
			panic(i)
		}
	}
	probe.Declare(probe.VerbCover, "declared")
	a, b := new(int), new(int)
	probe.SampleGroup(0, 1, 0, 0)
	probe.SampleObject(0, a, 0, 0)
	probe.SampleObject(0, b, 0, 1)
	probe.SampleObject(0, a, 0, 1)
	probe.Always(0, true)
	func() {
		defer probe.GuardGroup(0)
		panic("the key of a sample")
	}()
	if len(os.Args) > 1 {
		return
	}
	self, _ := os.FindProcess(os.Getpid())
	self.Kill()
	select {}
}
`

// countsInjected is what a rewriter makes for that.
const countsInjected = `package injected

import (
	. "github.com/ijongo/ijongo/runtime/tool/probe"
	_ "unsafe"
)

//go:linkname injected github.com/ijongo/ijongo/runtime/tool/probe.injected
var injected = Injected{
	Module:      "example.com/raft",
	Manifest:    "0123456789abcdef",
	Counters:    6400,
	Declares:    true,
	Annotations: []Annotation{{Verb: "always", Name: "term > 0", Key: "example.com/raft.Step#1", Package: "example.com/raft"}},
	Groups: []GroupSpec{{
		Name: "node", Package: "example.com/raft", By: "r",
		Points: []PointSpec{{ItemSpec: ItemSpec{Name: "role"}, Bins: []Bin{{Name: "follower"}, {Name: "leader"}}}},
		Trans:  []TransSpec{{ItemSpec: ItemSpec{Name: "role"}, All: true}},
	}},
}
`

// buildCounts builds countsMain with the runtime as it is in a copy that
// measures coverage, and under the go line of runtime/go.mod.
func buildCounts(t *testing.T) (exe string) {
	t.Helper()
	dir := t.TempDir()
	const root = "../../" // of the module
	var sources []string
	for _, pattern := range []string{"tool/probe/*.go", "tool/afl/*.go", "tool/ordered/*.go",
		"internal/common/constants/*.go", "internal/common/draw/*.go", "internal/common/hashing/*.go"} {
		found, err := fs.Glob(os.DirFS(root), pattern)
		if err != nil {
			t.Fatal(err)
		}
		sources = append(sources, found...)
	}
	files := map[string]string{
		"go.mod":  "module github.com/ijongo/ijongo\n\ngo 1.17\n",
		"main.go": countsMain,
	}
	for _, name := range sources {
		if !strings.HasSuffix(name, "_test.go") {
			files["runtime/"+name] = string(read(t, root+name))
		}
	}
	files["runtime/injected/injected.go"] = countsInjected
	for name, text := range files {
		if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	exe = filepath.Join(dir, "counts")
	cmd := exec.Command("go", "build", "-tags", "ijongo_counts", "-o", exe, ".")
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "GOWORK=off", "GOFLAGS=")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	return exe
}

func TestEdgeCountsSurviveTheProcess_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	exe := buildCounts(t)
	dir := t.TempDir()
	cmd := exec.Command(exe)
	cmd.Env = append(os.Environ(), "IJONGO_COVERDIR="+dir)
	out, err := cmd.CombinedOutput()
	if err == nil || len(out) > 0 {
		t.Fatalf("%v: %s", err, out)
	}
	d, base := covered(t, dir)
	if d.Module != "example.com/raft" || d.Manifest != "0123456789abcdef" {
		t.Errorf("description of %s, %s", d.Module, d.Manifest)
	}
	want := []string{
		"always held 1 times, first in 0",
		"point follower 2 times, first in 0", "point leader 2 times, first in 0", "point skipped 1 times, first in 0",
		"trans follower=>leader 1 times, first in 0",
	}
	if got := hits(t, d, base); !reflect.DeepEqual(got, want) {
		t.Errorf("hits %q, want %q", got, want)
	}
	if last := d.Items[len(d.Items)-1]; last.Name != "declared" {
		t.Errorf("the last item is %q", last.Name)
	}
	edges := read(t, base+".edges")
	count := func(i int) uint32 { return binary.LittleEndian.Uint32(edges[d.EdgesAt+4*i:]) }
	if d.Edges != 6400 || count(0) != 300 || count(1) != 0 || count(6399) != 7 {
		t.Errorf("%d edges, counts %d, %d, …, %d", d.Edges, count(0), count(1), count(6399))
	}
	if n := len(edges); n%os.Getpagesize() != 0 || n >= 4*6400+2*os.Getpagesize() {
		t.Errorf("the file has %d bytes", n)
	}
	if out, err := exec.Command(exe, "return").CombinedOutput(); err != nil || len(out) > 0 {
		t.Errorf("without a folder: %v: %s", err, out)
	}
}
