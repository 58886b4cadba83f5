//go:build linux

package kernel

import (
	"strings"
	"unsafe"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// What a machine of a cluster prints is bounded, and searched for signs. None of it allocates.

// maxPiece is the most text in one record. It fits a half of abi.Output.Late.
const maxPiece = 32 << 10

// print takes a write to standard output or standard error.
func (k *Kernel) print(text string, now instant) error {
	l := &k.files.printed
	l.signs.scan(text)
	keepTail(l.out, text)
	for len(text) > 0 {
		piece := text[:min(len(text), maxPiece)]
		text = text[len(piece):]
		if err := k.printPiece(piece, now); err != nil {
			return err
		}
	}
	return nil
}

func (k *Kernel) printPiece(text string, now instant) error {
	o, r := k.files.printed.out, abi.Record{Kind: abi.RecordPrinted, At: int64(now)}
	if o.Spent >= abi.OutputLimit {
		keepLate(o, k.frame(r, "", text))
		return nil
	}
	// Whoever reads the output pays for each line, however short.
	o.Spent += uint64(len(text) + (1+strings.Count(text, "\n"))*int(unsafe.Sizeof(r)))
	if err := k.record(r, "", text); err != nil || o.Spent < abi.OutputLimit {
		return err
	}
	r.Kind = abi.RecordOverflow
	return k.record(r, "", "")
}

// keepTail adds text to the ring of the last bytes.
func keepTail(o *abi.Output, text string) {
	if skip := len(text) - abi.TailSize; skip > 0 {
		o.Printed, text = o.Printed+uint64(skip), text[skip:]
	}
	n := copy(o.Tail[o.Printed%abi.TailSize:], text)
	copy(o.Tail[:], text[n:])
	o.Printed += uint64(len(text))
}

// keepLate adds a record to the newer half. If that is full, it overwrites the older one.
func keepLate(o *abi.Output, frame []byte) {
	if int(o.Used[o.Newer])+len(frame) > len(o.Late[0]) {
		o.Newer = 1 - o.Newer
		o.Used[o.Newer] = 0
	}
	o.Used[o.Newer] += uint32(copy(o.Late[o.Newer][o.Used[o.Newer]:], frame))
}

// signs finds the lines that contain one of some texts.
type signs struct {
	texts []string
	hits  []int // of each
	line  []byte
	found func(line []byte)
}

const (
	maxLine = 4096 // a longer one is searched in overlapping parts
	maxHits = 100  // of one text in one process, so that the harness's mailbox cannot overflow
)

// newSigns takes the value of abi.EnvSigns.
func newSigns(texts string, found func(line []byte)) *signs {
	s := &signs{texts: strings.Split(texts, "\n"), line: make([]byte, 0, maxLine), found: found}
	s.hits = make([]int, len(s.texts))
	return s
}

// scan takes the next bytes of the output. It does not wait for the end of a line, which
// a prompt lacks. s may be nil.
func (s *signs) scan(text string) {
	for s != nil && len(text) > 0 {
		if len(s.line) == maxLine {
			s.line = append(s.line[:0], s.line[maxLine-abi.MaxSign:]...)
		}
		part, _, ends := strings.Cut(text[:min(len(text), maxLine-len(s.line))], "\n")
		text = text[len(part):]
		old := len(s.line)
		if s.line = append(s.line, part...); s.isNew(old) {
			s.found(s.line)
		}
		if ends {
			s.line, text = s.line[:0], text[1:]
		}
	}
}

// isNew reports whether a text ends in the line after its first old bytes.
func (s *signs) isNew(old int) (hit bool) {
	line := unsafe.String(unsafe.SliceData(s.line), len(s.line))
	for i, text := range s.texts {
		if s.hits[i] < maxHits && strings.Contains(line[max(0, old-len(text)+1):], text) {
			s.hits[i]++
			hit = true
		}
	}
	return hit
}
