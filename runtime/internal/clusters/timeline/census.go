//go:build go1.27

package timeline

import (
	"fmt"
	"path"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/logline"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A census is the part of a transcript that only a census has.
type census struct {
	stacks  [][]wire.Frame
	numbers map[string]int    // 1 + the index of each stack, by its text
	hashes  map[uint32]int    // likewise, by the Count of a disk call
	files   map[source]string // as sites name them

	lifecycle map[int]wire.RecordKind // what some of the transcript's records are in a census, by their index
}

func newCensus() census {
	return census{numbers: map[string]int{}, hashes: map[uint32]int{}, lifecycle: map[int]wire.RecordKind{}}
}

// A source is a file of a package, without its directory.
type source struct{ pkg, base string }

// epoch is the kind of a record that only Census reads.
const epoch wire.RecordKind = "epoch"

// censusKinds is recordKinds for the records of package control.
var censusKinds = map[uint8]wire.RecordKind{
	control.RecordReached: wire.Reached, control.RecordLastSite: wire.LastSite, control.RecordLastCall: wire.LastCall,
	control.RecordChecking: wire.Checking, control.RecordChecked: wire.Checked, control.RecordEpoch: epoch,
	control.RecordGoroutines: wire.Interrupted, control.RecordStack: wire.Called,
}

// censusFrame takes a record of one of censusKinds.
func (t *transcript) censusFrame(f *abi.Record, r wire.Record) {
	switch r.Kind = censusKinds[f.Kind]; f.Kind {
	case control.RecordReached, control.RecordLastSite:
		var reach control.Reach
		copy(control.BytesOf(&reach), r.Text)
		s := probe.Sites()[f.Count]
		r.Name, r.Text, r.Pos, r.Site = s.Func, s.After, s.Pos, s.Kind
		r.Request, r.Stack = int(reach.Request), t.census.hashes[reach.Stack]
	case control.RecordLastCall:
		r.Stack = t.census.hashes[f.Count]
	case control.RecordStack:
		t.census.hashes[f.Count] = t.census.number(r.Text)
		return
	case control.RecordGoroutines:
		had := map[int]bool{0: true}
		for _, text := range crash.Stacks(r.Text) {
			if n := t.census.number(text); !had[n] {
				had[n] = true
				t.Records = append(t.Records, wire.Record{At: r.At, Kind: r.Kind, Machine: r.Machine, Stack: n})
			}
		}
		return
	}
	t.Records = append(t.Records, r)
}

// number returns the Stack of a record for the traceback of a goroutine. It is 0 for one that runs
// only the standard library and this module.
func (c *census) number(traceback string) int { return c.numberOf(crash.Frames(traceback)) }

func (c *census) numberOf(frames []crash.Frame) int {
	stack := c.ofSystem(frames)
	text := fmt.Sprint(stack)
	if len(stack) > 0 && c.numbers[text] == 0 {
		c.stacks = append(c.stacks, stack)
		c.numbers[text] = len(c.stacks)
	}
	return c.numbers[text]
}

// ofSystem returns the calls that are outside the standard library and this module.
func (c *census) ofSystem(frames []crash.Frame) (stack []wire.Frame) {
	for _, f := range frames {
		if f.Creator || f.Own() && len(stack) > 0 { // below the main of a machine is the fuzz test
			break
		}
		if !f.Own() && !f.Standard() && strings.Contains(f.Func, ".") && !strings.Contains(f.Pos, "_testmain.go:") {
			stack = append(stack, wire.Frame{Func: f.Func, Pos: c.shown(f)})
		}
	}
	return stack
}

// shown returns the position of a frame as a site would have it, whatever paths the build has kept.
func (c *census) shown(f crash.Frame) string {
	if c.files == nil {
		c.files = map[source]string{}
		for _, s := range probe.Sites() {
			file := s.Pos[:strings.LastIndexByte(s.Pos, ':')]
			c.files[sourceOf(s.Func, file)] = file
		}
	}
	colon := strings.LastIndexByte(f.Pos, ':')
	if file, known := c.files[sourceOf(f.Func, f.Pos[:colon])]; known {
		return file + f.Pos[colon:]
	}
	const cache = "/pkg/mod/"
	if _, inModule, ok := strings.CutLast(f.Pos, cache); ok {
		return inModule
	}
	return f.Pos
}

func sourceOf(function, file string) source {
	dir, name := path.Split(strings.SplitN(function, "[", 2)[0])
	return source{dir + strings.SplitN(name, ".", 2)[0], path.Base(file)}
}

// Census returns the records that a census is for, in order of time, and their stacks. It adds
// those of reports that are about disks.
func (t *transcript) Census(reports []wire.Record) (records []wire.Record, stacks [][]wire.Frame) {
	lines, steps := firstLines{}, 0
	for i, r := range t.Records {
		switch r.Kind {
		case wire.Printed:
			r.Kind, r.Name, r.Step = wire.Logged, logline.Words(r.Text, t.names), steps
			if !lines.add(r.Machine, r.Name) {
				continue
			}
		case wire.RecordFailed:
			if r.Step = steps; !lines.add(r.Machine, fmt.Sprint(r.Name, r.Text, r.Stack)) {
				continue
			}
		case epoch:
			lines, steps = firstLines{}, r.Step
			continue
		case wire.Lifecycle:
			kind, known := t.census.lifecycle[i]
			if !known {
				continue
			}
			delete(lines, r.Name)
			exited := strings.Contains(r.Text, ": exit ")
			if r = (wire.Record{At: r.At, Kind: kind, Machine: r.Name}); exited {
				r.Name = "exit"
			}
		case wire.Remark:
			if r.Name != wire.RemarkWaiters {
				continue
			}
		case wire.Visited, wire.Changed, wire.Called, wire.Capped, wire.Acted, wire.Struck, wire.Injected:
		case wire.Reached, wire.LastSite, wire.LastCall, wire.Interrupted, wire.Checking, wire.Checked:
		default:
			continue
		}
		records = append(records, r)
	}
	for _, r := range reports {
		if r.Kind == wire.Disk {
			records = append(records, r)
		}
	}
	return InOrder(records), t.census.stacks
}

// noteLifecycle notes what the next record, one of the lifecycle, is for a census.
func (t *transcript) noteLifecycle(f *abi.Record, text string) {
	switch next := len(t.Records); {
	case f.Count == control.MachineUp:
		t.census.lifecycle[next] = wire.Restarted
	case f.Count == control.MachineDown:
		t.census.lifecycle[next] = wire.Ended
	case text == control.FaultsOver:
		t.census.lifecycle[next] = wire.Recovering
	}
}

// firstLines has the keys of the lines that each machine's process has printed in an epoch.
type firstLines map[string]map[string]bool

// maxKeys bounds those of a machine.
const maxKeys = 1000

// add reports whether a machine's line is the first with its key.
func (l firstLines) add(machine, key string) bool {
	if key == "" || l[machine][key] || len(l[machine]) == maxKeys {
		return false
	}
	if l[machine] == nil {
		l[machine] = map[string]bool{}
	}
	l[machine][key] = true
	return true
}
