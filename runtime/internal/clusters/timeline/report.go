//go:build go1.27

package timeline

import (
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// End returns the last records of the timeline: what may differ in the next run, and
// a hash of all decisions.
func End(dir control.Dir, sum abi.Summary) (records []wire.Record, err error) {
	err = reports(dir, func(machine, kind string, fields []string) {
		if kind == "leak" && !strings.HasPrefix(fields[0], abi.ReadsHost) { // such a file seldom changes
			records = append(records, wire.Record{Kind: wire.Remark, Text: "the next run may differ: " + machine + " " + fields[0]})
		}
	})
	return append(records, wire.Record{At: time.Duration(sum.Now), Kind: wire.End, Text: fmt.Sprintf("%016x", sum.Hash)}), err
}

// Leaks returns all that the machines of a run have done outside the simulation, each thing once.
func Leaks(dir control.Dir) (list []string, err error) {
	seen := map[string]bool{}
	err = reports(dir, func(machine, kind string, fields []string) {
		if kind == "leak" && !seen[fields[0]] {
			seen[fields[0]], list = true, append(list, machine+" "+fields[0])
		}
	})
	return list, err
}

// Unset returns the variables that the machines of a run have looked for in vain.
func Unset(dir control.Dir) (names map[string]bool, err error) {
	names = map[string]bool{}
	return names, reports(dir, func(_, kind string, fields []string) {
		if kind == "unset" {
			names[fields[0]] = true
		}
	})
}

// Packets returns the records of all that machines have sent, and that their disks have lost. The names
// of files are relative to wd, the working directory of the machines.
func Packets(dir control.Dir, wd string, names spec.Roster, protocols []spec.Protocol) ([]wire.Record, error) {
	t, l := newTraffic(names, protocols), &losses{names: names, dir: wd}
	err := reports(dir, func(_, kind string, line []string) {
		fields := &fields{rest: line}
		switch kind {
		case "connect":
			t.connect(fields)
		case "packet":
			t.packet(fields)
		case "rare", "last", "lost", "torn":
			l.add(kind, fields)
		}
	})
	return append(t.records(), l.records()...), err
}

// fields reads those of a line. A process that has crashed may have written half of one.
type fields struct {
	rest []string
	bad  bool
}

func (f *fields) text() string {
	if len(f.rest) == 0 {
		f.bad = true
		return ""
	}
	text := f.rest[0]
	f.rest = f.rest[1:]
	return text
}

func (f *fields) number() uint64 {
	n, err := strconv.ParseUint(f.text(), 10, 64)
	f.bad = f.bad || err != nil
	return n
}

func (f *fields) bytes() []byte {
	b, err := hex.DecodeString(f.text())
	f.bad = f.bad || err != nil
	return b
}

// reports calls each for each line in the reports of the simulation, with the
// machine that it is of, its first field and the others.
func reports(dir control.Dir, each func(machine, kind string, fields []string)) error {
	files, err := filepath.Glob(dir.Report() + "*")
	if err != nil {
		return err
	}
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		for line := range strings.SplitSeq(string(text), "\n") {
			if fields := strings.Split(line, "\t"); len(fields) > 1 {
				each(machineOf(name[len(dir.Report()):]), fields[0], fields[1:])
			}
		}
	}
	return nil
}

// machineOf is the machine of which a process has written a file that ends in .NAME.N
func machineOf(suffix string) string {
	if parts := strings.Split(suffix, "."); len(parts) == 3 {
		return parts[1]
	}
	return spec.HarnessName
}
