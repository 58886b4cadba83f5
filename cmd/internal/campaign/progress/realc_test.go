package progress

import (
	"os"
	"strings"
	"testing"
)

func TestDoubtRealC(t *testing.T) {
	const usesHost = "files, sockets and clocks for C, which uses those of the host: "
	if source, err := os.ReadFile("../../../../internal/simulator/_std/internal/syscall/cgo.go"); !strings.Contains(string(source), usesHost) {
		t.Fatalf("the simulator no longer says %q: %v", usesHost, err)
	}
	for said, want := range map[string]string{
		"": "passed",
		"the simulation has no system call clone (called by C.system)":                 "passed",
		"the simulation has no " + usesHost + "IJONGO_C=real is set (called by C)":     "passed",
		"the simulation has no " + usesHost + "the processor lacks that (called by C)": "inconclusive",
	} {
		p := Progress{Runs: 9, Unsimulated: said}
		if AddVerdict(&p, Facts{Ended: true}); p.Verdict != want {
			t.Errorf("%q: %s %q, want %s", said, p.Verdict, p.Doubts, want)
		}
	}
}
