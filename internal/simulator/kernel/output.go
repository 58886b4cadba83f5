//go:build linux

package kernel

import (
	"math"
	"syscall"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// lines is what a program prints, where many machines print to one file. Each line
// begins with the time in seconds and the name of the machine:
//
//	1.250301 a| listening on :8080
//
// For package cluster, which reads the file, each write has an abi.Record before it instead.
type lines struct {
	open  bool        // whether the last one goes on
	out   *abi.Output // nil unless they are records
	signs *signs
	frame []byte // memory for a record
}

func (l *lines) label(text []byte, now time.Duration, name string) []byte {
	head := decimal(int(now/time.Second)) + "." + decimal(int(now%time.Second/time.Microsecond) + 1e6)[1:] + " " + name + "| "
	labelled := make([]byte, 0, len(head)+len(text))
	for _, c := range text {
		if !l.open {
			labelled = append(labelled, head...)
		}
		labelled = append(labelled, c)
		l.open = c != '\n'
	}
	return labelled
}

// callWrite writes to a file.
func (k *Kernel) callWrite(a Args) (int, error) {
	if !k.net.Label || k.files.printed.out != nil || a.A != 1 && a.A != 2 {
		return k.callChange(a)
	}
	text := memory(a.B, a.C)
	return len(text), writeOutput(a.A, k.files.printed.label(text, time.Duration(k.net.now()), k.name))
}

// record writes to the output of the run. It takes no simulated time.
func (k *Kernel) record(r abi.Record, name, text string) error {
	return writeOutput(2, k.frame(r, name, text))
}

// frame encodes a record. The result is valid until the next call.
func (k *Kernel) frame(r abi.Record, name, text string) []byte {
	name = name[:min(len(name), math.MaxUint16)]
	copy(r.Mark[:], abi.RecordMark)
	r.NameSize, r.TextSize = uint16(len(name)), uint32(len(text))
	if r.Machine == 0 {
		r.Machine = uint8(k.net.Number)
	}
	l := &k.files.printed
	if l.frame == nil {
		l.frame = make([]byte, 0, 4096)
	}
	l.frame = append(l.frame[:0], unsafe.Slice((*byte)(unsafe.Pointer(&r)), unsafe.Sizeof(r))...)
	l.frame = append(append(l.frame, name...), text...)
	return l.frame
}

func writeOutput(fd uintptr, b []byte) error {
	for len(b) > 0 {
		n, err := raw(Args{Trap: syscall.SYS_WRITE, A: fd, B: address(&b[0]), C: uintptr(len(b))})
		if err != nil {
			return err
		}
		b = b[n:]
	}
	return nil
}
