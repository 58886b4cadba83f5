//go:build go1.27

package control

import (
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// A Dir has the files of a run. They are real for all machines.
type Dir string

// OwnDir returns that of the run which this process belongs to.
func OwnDir() Dir { return Dir(os.Getenv(abi.EnvRun)) }

func (d Dir) file(name string) string    { return string(d) + "/" + name }
func (d Dir) Disk(machine string) string { return d.file("disk-" + machine) }
func (d Dir) result() string             { return d.file("result") }   // the check that does not hold
func (d Dir) Output() string             { return d.file("output") }   // of all machines
func (d Dir) touched() string            { return d.file("touched") }  // the feedback of each process
func (d Dir) Report() string             { return d.file("report") }   // of the simulation on each process
func (d Dir) Machines() string           { return d.file("machines") } // of the simulation

// Files returns the part of a disk that the machine sees. Beside it the simulator keeps what a power cut needs.
func (d Dir) Files(machine string) string { return d.Disk(machine) + "/files" }

// AppendOverflow adds the records that were too many for the output file.
func (d Dir) AppendOverflow(output []byte, machines int) ([]byte, error) {
	file, err := os.Open(d.Machines())
	if err != nil {
		return nil, err
	}
	defer file.Close()
	const first, size = unsafe.Offsetof(abi.Shared{}.Output), unsafe.Sizeof(abi.Output{})
	o := new(abi.Output)
	for m := 0; m <= machines; m++ {
		if _, err := file.ReadAt(BytesOf(o), int64(first)+int64(m)*int64(size)); err != nil {
			return nil, err
		}
		for _, half := range []uint32{1 - o.Newer, o.Newer} {
			output = append(output, o.Late[half][:o.Used[half]]...)
		}
	}
	return output, nil
}

// Reset removes what the run before has left.
func (d Dir) Reset() error {
	left, _ := filepath.Glob(d.file("disk-*")) // the pattern is right
	for _, name := range append(left, d.touched(), d.views()) {
		if err := posix.RemoveAll(name); err != nil {
			return err
		}
	}
	return os.Truncate(d.Output(), 0)
}

// Running finds the machine that has the turn, and its process, in the memory that the
// simulation shares.
func (d Dir) Running() (machine, pid int, err error) {
	file, err := os.Open(d.Machines())
	if err != nil {
		return 0, 0, err
	}
	defer file.Close()
	var shared struct {
		Summary abi.Summary
		State   [abi.Machines]abi.State
	}
	if err := binary.Read(file, binary.LittleEndian, &shared); err != nil {
		return 0, 0, err
	}
	for k, s := range shared.State {
		if s.Turn != 0 && s.PID != 0 {
			return k, int(s.PID), nil
		}
	}
	return 0, 0, errors.New("all wait for a process that starts")
}

// leastRoom is what a run needs to be able to report anything, in bytes.
const leastRoom = 256 << 10

// Full returns an error if there is no room for runs. Then a process may have died of SIGBUS
// in a mapped file, unable to say so.
func (d Dir) Full() error { return crash.Full(d.Parent(), leastRoom) }

// Parent returns the directory that it lies in.
func (d Dir) Parent() string { return filepath.Dir(string(d)) }

// The pipes of a process that makes many runs. It reads the seed of each run, and writes a byte
// when that is over.
const AskFD, AnswerFD = 3, 4
