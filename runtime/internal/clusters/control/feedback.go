//go:build go1.27

package control

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// EncodeFeedback encodes the feedback of this process: its counters, the touches of each map, and the
// annotation that was violated, each after its length.
func EncodeFeedback(counters []byte) []byte {
	var b bytes.Buffer
	write := func(v any) { binary.Write(&b, binary.LittleEndian, v) } // a buffer takes all
	write(uint32(len(counters)))
	write(counters)
	for m := range probe.NumMaps {
		touches := probe.Run{}.Touched(m, nil)
		write(uint32(len(touches)))
		write(touches)
	}
	oracle := probe.Run{}.Oracle()
	write(uint32(len(oracle)))
	b.WriteString(oracle)
	return b.Bytes()
}

// WriteFeedback appends what this process has touched to a file of the run.
func (d Dir) WriteFeedback(touched []byte) error {
	file, err := os.OpenFile(d.touched(), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	_, err = file.Write(touched)
	return cmp.Or(err, file.Close())
}

// CollectFeedback makes what all processes have touched the feedback of this one. Event says
// which event was the current one at the time of a touch, and is called in the order of those times for each map.
// CollectFeedback returns the first annotation that was violated, or "".
func (d Dir) CollectFeedback(event func(m probe.Map, t probe.Touch, at time.Duration) int) (violated string, err error) {
	file, err := os.Open(d.touched())
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil // none has lived long enough
	}
	if err != nil {
		return "", err
	}
	defer file.Close()
	counters := probe.Counters()
	clear(counters) // packages may have started something that goes on in this process too
	var all [probe.NumMaps][]probe.Touch
	r := bufio.NewReader(file)
	for err == nil {
		var oracle string
		oracle, err = readFeedback(r, &all)
		violated = cmp.Or(violated, oracle)
	}
	if err != io.EOF {
		return "", err
	}
	for m, touches := range all {
		slices.SortStableFunc(touches, func(a, b probe.Touch) int { return cmp.Compare(a.Event, b.Event) })
		for _, t := range touches {
			t.Event = uint32(event(probe.Map(m), t, time.Duration(t.Event)*time.Microsecond))
			probe.Run{}.Add(probe.Map(m), t)
		}
	}
	return violated, nil
}

// readFeedback reads what one process has handed over, and adds up the counters.
func readFeedback(r io.Reader, all *[probe.NumMaps][]probe.Touch) (violated string, err error) {
	var n uint32
	if err := binary.Read(r, binary.LittleEndian, &n); err != nil {
		return "", err
	}
	counters := make([]byte, n)
	if _, err := io.ReadFull(r, counters); err != nil {
		return "", err
	}
	sum := probe.Counters()
	for i, c := range counters {
		if sum[i] += c; sum[i] < c {
			sum[i] = 255
		}
	}
	for m := range all {
		if err := binary.Read(r, binary.LittleEndian, &n); err != nil {
			return "", err
		}
		touches := make([]probe.Touch, n)
		if err := binary.Read(r, binary.LittleEndian, touches); err != nil {
			return "", err
		}
		all[m] = append(all[m], touches...)
	}
	if err := binary.Read(r, binary.LittleEndian, &n); err != nil || n == 0 {
		return "", err
	}
	oracle := make([]byte, n)
	_, err = io.ReadFull(r, oracle)
	return string(oracle), err
}
