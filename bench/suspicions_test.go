package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

const harnessOfSuspicions = `package many

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
)

func FuzzLog(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, uint64]) {
		c.Start = func(env *nodes.Env[uint64]) *node { return &node{env} }
		c.Op("write", func(n *node, r nodes.Request) { n.env.Broadcast(r.ID) })
	})
}

type node struct{ env *nodes.Env[uint64] }

func (n *node) Receive(_ int, v uint64) { n.env.Decide(v, v) }
`

// BenchmarkSuspicions reports the CPU time of a short search with many suspicions, from loading them to the answers.
// Ten times as many should cost at most ten times as much:
//
//	go -C bench test -run '^$' -bench Suspicions -benchtime 1x
func BenchmarkSuspicions(b *testing.B) {
	b.Chdir("..")
	ijongo, err := buildCommand(b.Context(), b.TempDir())
	if err != nil {
		b.Fatal(err)
	}
	runtimeDir, err := filepath.Abs("runtime")
	if err != nil {
		b.Fatal(err)
	}
	searchSuspicions(b, ijongo, runtimeDir, 1) // fills the caches
	for _, n := range []int{500, 5000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			var cpu time.Duration
			for b.Loop() {
				cpu += searchSuspicions(b, ijongo, runtimeDir, n)
			}
			b.ReportMetric(cpu.Seconds()/float64(b.N), "cpu-s/op")
		})
	}
}

// searchSuspicions searches a new module with n suspicions, and returns the CPU time of all processes.
func searchSuspicions(b *testing.B, ijongo, runtimeDir string, n int) time.Duration {
	dir, sidecar := b.TempDir(), []byte("ijon 1\n")
	for i := range n {
		sidecar = fmt.Appendf(sidecar, "seq s%d: start on n ~> crash on n\n", i)
	}
	const module = "module example.com/many\n\ngo 1.27\n\nrequire %[1]s v0.0.0\n\nreplace %[1]s => %[2]q\n"
	for name, text := range map[string]string{
		"go.mod": fmt.Sprintf(module, "github.com/ijongo/ijongo/runtime", runtimeDir), "many_test.go": harnessOfSuspicions, "many.ijon": string(sidecar),
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			b.Fatal(err)
		}
	}
	search := exec.CommandContext(b.Context(), ijongo, "fuzz", "-workers", "1", "-seed", "1", "-execs", "50", ".")
	search.Dir = dir
	out, err := search.CombinedOutput()
	if hasAnswered := err == nil || search.ProcessState.ExitCode() == 2 && bytes.Contains(out, []byte("what the search has tested")); !hasAnswered {
		b.Fatalf("%v\n%s", err, out)
	}
	return search.ProcessState.UserTime() + search.ProcessState.SystemTime()
}
