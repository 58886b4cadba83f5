package cluster

import (
	"os"
	"strings"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// The simulator keeps the end of each machine's output in shared memory: see abi.Output.

// outputOf is for a process of the run, which has mapped all of that memory.
func outputOf(plan *abi.Plan, machine int) *abi.Output {
	return &(*abi.Shared)(unsafe.Pointer(headOf(plan))).Output[machine]
}

// tailOf returns the last lines of a process.
func tailOf(o *abi.Output) string {
	if o.Printed <= abi.TailSize {
		return string(o.Tail[:o.Printed])
	}
	at := o.Printed % abi.TailSize
	tail := string(o.Tail[at:]) + string(o.Tail[:at])
	if i := strings.IndexByte(tail, '\n'); i >= 0 && i < len(tail)-1 { // the first line is not whole
		return tail[i+1:]
	}
	return tail
}

// forgetTail is for a process that ends for a reason that is not in its output.
func forgetTail() {
	if machine, simulated := who(); simulated {
		plan, err := share(nil)
		must(err)
		outputOf(plan, machine).Printed = 0
	}
}

// appendLate adds the records that were too many for the output file.
func (f folder) appendLate(output []byte, machines int) ([]byte, error) {
	file, err := os.Open(f.machines())
	if err != nil {
		return nil, err
	}
	defer file.Close()
	const first, size = unsafe.Offsetof(abi.Shared{}.Output), unsafe.Sizeof(abi.Output{})
	o := new(abi.Output)
	for m := 0; m <= machines; m++ {
		if _, err := file.ReadAt((*[size]byte)(unsafe.Pointer(o))[:], int64(first)+int64(m)*int64(size)); err != nil {
			return nil, err
		}
		for _, half := range []uint32{1 - o.Newer, o.Newer} {
			output = append(output, o.Late[half][:o.Used[half]]...)
		}
	}
	return output, nil
}
