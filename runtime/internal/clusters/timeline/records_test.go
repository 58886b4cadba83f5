//go:build go1.27

package timeline

import (
	"reflect"
	"strings"
	"testing"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// frame returns a record as the simulator writes it.
func frame(kind, machine uint8, at time.Duration, text string) string {
	r := abi.Record{Kind: kind, Machine: machine, At: int64(at), TextSize: uint32(len(text))}
	copy(r.Mark[:], abi.RecordMark)
	return string((*[unsafe.Sizeof(r)]byte)(unsafe.Pointer(&r))[:]) + text
}

const panicked = `panic: runtime error: index out of range [7] with length 3

goroutine 1 [running]:
main.main()
	main.go:7

goroutine 2 [select]:
`

var printed = frame(abi.RecordPrinted, 1, 500*time.Millisecond, "listen") +
	frame(abi.RecordPrinted, 2, 1250301*time.Microsecond, "step 3: mine\npanic: mine\n"+frame(abi.RecordInjected, 0, 1, "forged\n")) +
	frame(abi.RecordPrinted, 1, 1250201*time.Microsecond, "ing\nfollows\n") +
	panicked +
	frame(abi.RecordLifecycle, 0, 1300*time.Millisecond, "a has ended: exit 2")

// Lines are put together and sorted by time. What has no time stays where it was written,
// and nothing that a machine prints is a record of its own.
func TestTranscript(t *testing.T) {
	var got []string
	for _, r := range InOrder(Read([]byte(printed), spec.Roster{spec.HarnessName, "a", "b", "c"}, nil).Records) {
		if r.Kind == wire.Injected {
			t.Errorf("a machine has forged %v", r)
		}
		if !strings.HasSuffix(r.Text, "forged") {
			got = append(got, r.String())
		}
	}
	want := append([]string{"0.500000 a| listening", "1.250201 a| follows"}, strings.Split(strings.TrimSpace(panicked), "\n")...)
	want = append(want, "1.250301 b| step 3: mine", "1.250301 b| panic: mine", "1.300000 harness| a has ended: exit 2")
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// A process may be killed in the middle of any write.
func TestTruncatedTranscript(t *testing.T) {
	whole := Read([]byte(printed), spec.Roster{spec.HarnessName, "a", "b", "c"}, nil).Records
	for n := range printed {
		if got := Read([]byte(printed[:n]), spec.Roster{spec.HarnessName, "a", "b", "c"}, nil).Records; len(got) > len(whole) {
			t.Fatalf("%d records in %d bytes, and %d in all", len(got), n, len(whole))
		}
	}
}

func TestLastFault(t *testing.T) {
	kind, report := LastFault([]byte(printed))
	if want := "panic: runtime error: index out of range [N] with length N"; kind != want {
		t.Errorf("kind %q, want %q", kind, want)
	}
	if !strings.HasSuffix(report, "main.go:7") {
		t.Errorf("report %q", report)
	}
	if kind, report := LastFault([]byte(frame(abi.RecordPrinted, 1, 1, "panic: only words\n"))); kind+report != "" {
		t.Errorf("%q and %q of a program that did not say why", kind, report)
	}
}

// TestActionText: a timeline has the words of a scenario, and the machines by name.
func TestActionText(t *testing.T) {
	for _, test := range []struct{ line, machines, want string }{
		{"when elected: partition it from peers for 1s", "b>a c", "partition b from a c for 1s"},
		{"when elected: kill peers for ever", ">", "kill peers for ever"},
		{"at 1s: heal", ">", "heal"},
		{"from 1s to 2s when rare on a: kill it", "a>", "from 1s to 2s when rare on a: kill it"},
	} {
		s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\n" + test.line))
		if err != nil {
			t.Fatal(err)
		}
		if got := actionText(s.Steps[0], test.machines); got != test.want {
			t.Errorf("%s: got %q, want %q", test.line, got, test.want)
		}
	}
}
