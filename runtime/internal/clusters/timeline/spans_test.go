//go:build go1.27

package timeline

import (
	"fmt"
	"strings"
	"testing"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const sec = int64(time.Second)

// named is like frame, for any record.
func named(r abi.Record, name, text string) string {
	r.NameSize, r.TextSize = uint16(len(name)), uint32(len(text))
	copy(r.Mark[:], abi.RecordMark)
	return string((*[unsafe.Sizeof(r)]byte)(unsafe.Pointer(&r))[:]) + name + text
}

func checkSpans(t *testing.T, spans []wire.Span, want string) {
	t.Helper()
	var got strings.Builder
	for _, s := range spans {
		fmt.Fprintf(&got, "\n%v-%v %s %s %s%s| %s", s.At, s.Until, s.Kind, s.Machine, s.Name, strings.TrimRight(" "+string(s.Result), " "), s.Text)
	}
	if got.String() != want {
		t.Errorf("got%s\nwant%s", &got, want)
	}
}

func TestFaults(t *testing.T) {
	s, err := scenario.Parse([]byte(`ijongo scenario 3 for a cluster
at 0s: join c in 1s
at 1s: pause a for 5s
at 2s: powercut a for 1s
at 2.5s: skew a by 1s for 5s
at 4s: partition a from peers
when elected: delay it by 500ms
from 5s to 7s when rare on b: kill it for 1s
from 5s to 7s when rare on c: kill it for 1s
at 8s: slow all to a by 5ms for 1m
`))
	if err != nil {
		t.Fatal(err)
	}
	const a, b, c = 2, 4, 8
	life := func(at int64, stage uint32, machine, text string) string {
		return named(abi.Record{Kind: abi.RecordLifecycle, At: at, Count: stage}, machine, text)
	}
	r := &Run{Names: spec.Roster{spec.HarnessName, "a", "b", "c"}, Scenario: s, End: 10 * time.Second, Injected: []abi.Fault{
		{Kind: abi.Reseed, From: a | b | c},
		{Kind: abi.Pause, From: a, At: sec, Until: 6 * sec, Step: 1},
		{Kind: abi.PowerCut, From: a, At: 2 * sec, Until: 3 * sec, Step: 2},
		{Kind: abi.ClockSkew, From: a, At: 5 * sec / 2, Until: 15 * sec / 2, Step: 3},
		{Kind: abi.Partition, From: a, To: b | c, At: 4 * sec, Until: 5 * sec, Step: 4},
		{Kind: abi.Partition, From: b | c, To: a, At: 4 * sec, Until: 5 * sec, Step: 4},
		{Kind: abi.RareKill, From: b, At: 5 * sec, Until: 6 * sec, Step: 6},
		{Kind: abi.RareKill, From: c, At: 5 * sec, Until: 7 * sec, Step: 7},
		{Kind: abi.Slow, From: a | b, To: a, At: 8 * sec, Until: 68 * sec, Step: 8},
		{Kind: abi.Partition, From: c, To: b, At: 9 * sec, Until: 1 << 61, Step: -1},
	}}
	r.Output = []byte(life(sec, control.MachineUp, "c", "start c") +
		life(2*sec, control.MachineDown, "a", "a is down") + life(3*sec, control.MachineUp, "a", "start a") +
		named(abi.Record{Kind: abi.RecordInjected, At: 9 * sec / 2, Step: 5}, "", "b>") +
		frame(abi.RecordPrinted, 1, 5*time.Second, control.FaultsOver) +
		life(6*sec, control.MachineDown, "b", "b is down") + life(7*sec, control.MachineUp, "b", "start b") +
		life(8*sec, control.MachineDown, "c", "c has ended: exit 1") + life(9*sec, 0, "", control.FaultsOver))
	checkSpans(t, r.Faults(), `
0s-1s down c join| c has not joined
1s-2s paused a pause| pause a
2s-3s down a powercut| a is down
4s-5s partitioned a partition| partition a from b c
4s-5s partitioned b partition| partition b from a
4s-5s partitioned c partition| partition c from a
4.5s-5s paused b delay| delay it by 500ms
6s-7s down b kill| b is down
8s-10s down c exit| c has ended: exit 1
8s-10s network b slow| slow b to a by 5ms
9s-10s recovery  | all faults are over
9s-10s partitioned c partition| partition c from b`)
}

func TestOperations(t *testing.T) {
	invoke := func(n int32, at int64, what string) string {
		return named(abi.Record{Kind: control.RecordInvoked, Step: n, At: at}, "a", what)
	}
	complete := func(n int32, at int64, result wire.Result, line string) string {
		return frame(abi.RecordPrinted, 0, time.Duration(at), line+"\n") + frame(abi.RecordPrinted, 1, time.Duration(at), "of a server\n") +
			named(abi.Record{Kind: control.RecordCompleted, Step: n, At: at}, "", string(result))
	}
	r := &Run{End: 10 * time.Second, Names: spec.Roster{spec.HarnessName, "a"}}
	r.Output = []byte(invoke(1, sec, "write k = v1") + invoke(2, 2*sec, "read k") + complete(2, 3*sec, wire.Rejected, "#2") +
		complete(1, 4*sec, wire.Succeeded, "#1") + invoke(3, 5*sec, "write") + complete(3, 5*sec, "", "") +
		invoke(4, 5*sec, "write k = v2") + complete(4, 6*sec, wire.Indeterminate, "#3") + complete(3, 6*sec, wire.Succeeded, "write on a returns") +
		invoke(5, 7*sec, "read k"))
	checkSpans(t, r.Operations(), `
1s-4s operation a write ok| #1
2s-3s operation a read failed| #2
5s-6s operation a write unknown| #3
7s-10s operation a read unknown| read k at a: running`)
	for _, record := range Read(r.Output, r.Names, nil).Records {
		if record.Kind != wire.Printed {
			t.Errorf("the timeline has %+v", record)
		}
	}
}

// A value lasts until the next, until its process ends, or until changes are no longer recorded.
func TestStates(t *testing.T) {
	take := func(kind, machine uint8, at int64, name, value string) string {
		return named(abi.Record{Kind: kind, Machine: machine, At: at}, name, value)
	}
	r := &Run{End: 10 * time.Second, Names: spec.Roster{spec.HarnessName, "a", "b"}}
	r.Output = []byte(take(control.RecordTaken, 1, sec, "role", "Follower") + take(control.RecordTaken, 2, sec, "busy", "1") +
		take(control.RecordTaken, 1, 2*sec, "role", "Leader") + take(control.RecordUntracked, 2, 3*sec, "busy", "") +
		named(abi.Record{Kind: abi.RecordLifecycle, At: 4 * sec, Count: control.MachineDown}, "a", "a is down") +
		take(control.RecordTaken, 1, 5*sec, "role", "Follower"))
	checkSpans(t, r.States(), `
1s-2s state a role| Follower
1s-3s state b busy| 1
2s-4s state a role| Leader
5s-10s state a role| Follower`)
}
