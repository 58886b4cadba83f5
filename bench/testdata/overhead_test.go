package etcdraft

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/metrics"
	"runtime/pprof"
	"strings"
	"testing"
)

// TestMain measures the process that searches. "bench overhead" adds this file to a copy of the example.
func TestMain(m *testing.M) {
	if !strings.Contains(os.Getenv("IJONGO_CONFIG"), `"search"`) {
		m.Run()
		return
	}
	if profilesCPU {
		check(pprof.StartCPUProfile(must(os.Create(filepath.Join(results, "cpu")))))
		defer pprof.StopCPUProfile()
	}
	runtime.MemProfileRate = 0 // that profile would grow
	m.Run()
	// The latest collection came during the search, when the harness was still alive.
	memory := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/total:bytes"}}
	metrics.Read(memory)
	text := fmt.Appendln(nil, memory[0].Value.Uint64(), memory[1].Value.Uint64())
	check(os.WriteFile(filepath.Join(results, "memory"), text, 0o666))
}
