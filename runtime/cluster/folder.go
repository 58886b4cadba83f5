package cluster

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// A folder has the files of a run. They are real for all machines.
type folder string

func ownFolder() folder { return folder(os.Getenv(abi.EnvRun)) }

// failed reports whether a check has failed.
func (f folder) failed() bool {
	_, err := os.Stat(f.result())
	return err == nil
}

func (f folder) file(name string) string    { return string(f) + "/" + name }
func (f folder) disk(machine string) string { return f.file("disk-" + machine) }
func (f folder) result() string             { return f.file("result") }   // the check that does not hold
func (f folder) output() string             { return f.file("output") }   // of all machines
func (f folder) touched() string            { return f.file("touched") }  // see observe
func (f folder) report() string             { return f.file("report") }   // of the simulation on each process
func (f folder) machines() string           { return f.file("machines") } // of the simulation

// end returns the last records of the timeline: what may differ in the next run, and
// a hash of all decisions.
func (f folder) end() (records []wire.Record, err error) {
	err = f.reports("leak", func(machine string, fields []string) {
		records = append(records, wire.Record{Kind: wire.Remark, Text: "the next run may differ: " + machine + " " + fields[0]})
	})
	if err != nil {
		return nil, err
	}
	sum, err := f.summary()
	return append(records, wire.Record{At: time.Duration(sum.Now), Kind: wire.End, Text: fmt.Sprintf("%016x", sum.Hash)}), err
}

func (f folder) summary() (sum abi.Summary, err error) {
	file, err := os.Open(f.machines())
	if err != nil {
		return sum, err
	}
	defer file.Close()
	err = binary.Read(file, binary.LittleEndian, &sum)
	return sum, err
}

// packets returns a record for each packet with data, at the time when it arrives.
func (f folder) packets(names roster) (records []wire.Record, err error) {
	err = f.reports("packet", func(_ string, fields []string) {
		if len(fields) < 5 { // half of a line, by a process that has crashed
			return
		}
		from, _ := strconv.Atoi(fields[0])
		to, _ := strconv.Atoi(fields[1])
		at, _ := strconv.ParseInt(fields[2], 10, 64)
		text := strings.TrimRight(fields[4], " ")
		if text == "" {
			text = fields[3] + " bytes"
		} else if text[0] == ' ' { // names among them
			text = fields[3] + " bytes:" + text
		}
		records = append(records, wire.Record{At: time.Duration(at), Kind: wire.Packet, Machine: names[from], To: names[to], Text: text})
	})
	return records, err
}

// reports calls f for each line of a kind in the reports of the simulation, with the
// machine that it is of and its other fields.
func (f folder) reports(kind string, each func(machine string, fields []string)) error {
	files, err := filepath.Glob(f.report() + "*")
	if err != nil {
		return err
	}
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		for _, line := range strings.Split(string(text), "\n") {
			if fields := strings.Split(line, "\t"); fields[0] == kind && len(fields) > 1 {
				each(machineOf(name[len(f.report()):]), fields[1:])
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
	return harnessName
}
