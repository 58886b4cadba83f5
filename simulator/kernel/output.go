//go:build linux

package kernel

import (
	"syscall"
	"time"
)

// lines is what a program prints, where many machines print to one file. Each line
// begins with the time in seconds and the name of the machine:
//
//	1.250301 a| listening on :8080
type lines struct{ open bool } // whether the last one goes on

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
	if !k.net.Label || a.A != 1 && a.A != 2 {
		return k.callChange(a)
	}
	text := memory(a.B, a.C)
	b := k.files.printed.label(text, time.Duration(k.net.now()), k.name)
	for len(b) > 0 {
		n, err := raw(Args{Trap: syscall.SYS_WRITE, A: a.A, B: address(&b[0]), C: uintptr(len(b))})
		if err != nil {
			return 0, err
		}
		b = b[n:]
	}
	return len(text), nil
}
