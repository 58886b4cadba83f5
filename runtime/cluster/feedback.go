package cluster

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"os"
	"runtime/debug"
	"sort"
	"strings"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// observe makes this process hand over at its end what its annotations and edges have
// touched: it appends that to a file of the run. In place of events, of which it does
// not know, it notes the time.
func observe(f folder, oneProcess bool) (*reporter, error) {
	plan, err := share(nil)
	if err != nil {
		return nil, err
	}
	counters := ijon.Counters()
	for i := range counters {
		counters[i] = 0
	}
	ijon.Enable()
	ijon.Begin(0)
	began, start := now(), time.Now()
	ijon.Clock(func() uint32 { return uint32((began + time.Since(start)) / time.Microsecond) })
	aimed, places := aims(), lastVisits{}
	ijon.OnReach(func(place ijon.ID, named bool) {
		if aimed[place] {
			mark(uint64(1 + place))
		} else if named && places.rare(place, time.Since(start)) {
			mark(0)
		}
	})
	ijon.OnAgree(agree)
	if plan.Watch.Annotations {
		ijon.Trace(traceLine)
	}
	r := watchStates(plan, oneProcess)
	seen, err := watchOrders()
	if err != nil {
		return nil, err
	}
	ending := false
	ijon.OnFail(func(v *ijon.Violation) {
		if ending {
			select {} // what happens on a dying machine does not count
		}
		stop(v, deskOf(headOf(plan)))
	})
	return r, last(func() func() {
		ending = true
		ijon.Trace(nil)
		ijon.Run{}.Observe(ijon.Observer{})
		ijon.End()
		all := touched(counters, seen)
		return func() { must(handOver(f.touched(), all)) }
	})
}

// traceLine records a line of ijon.Trace: an annotation, or what the program logs by ijon.Logf.
func traceLine(line string) {
	if strings.HasPrefix(line, "    ijon ") {
		record(abi.Record{Kind: abi.RecordAnnotation}, "", line)
	} else {
		record(abi.Record{Kind: abi.RecordPrinted}, "", line+"\n")
	}
}

// stop ends this process like a panic that nobody recovers from.
func stop(v *ijon.Violation, d *desk) {
	ijon.Violated(v.Oracle)
	machine, _ := who()
	d.status.violator |= only(machine)
	message := strings.ReplaceAll(v.Error(), "\n", "\n\t") // as the Go runtime indents it
	record(abi.Record{Kind: abi.RecordCrash}, "", "panic: "+message+"\n\n"+string(debug.Stack()))
	forgetTail()
	os.Exit(2)
}

// aims are the places at which the search is aimed, such as code that has changed.
func aims() map[ijon.ID]bool {
	places := map[ijon.ID]bool{}
	for id, a := range ijon.Annotations() {
		if a.Goal == ijon.ChangeGoal {
			places[ijon.ID(id)] = true
		}
	}
	return places
}

// lastVisits are when the program has come to each place last.
type lastVisits map[ijon.ID]time.Duration

// rare notes a visit. It reports whether there was none for a second.
func (v lastVisits) rare(place ijon.ID, at time.Duration) bool {
	last, seen := v[place]
	v[place] = at
	return !seen || at-last > time.Second
}

// touched is the number of counters and the counters, for each map the number of touches and the
// touches, and the annotation that was violated, after its length.
func touched(counters []byte, seen *orders) []byte {
	var b bytes.Buffer
	write := func(v interface{}) { binary.Write(&b, binary.LittleEndian, v) } // a buffer takes all
	write(uint32(len(counters)))
	write(counters)
	for m := ijon.Map(0); m < ijon.NumMaps; m++ {
		touches := ijon.Run{}.Touched(m, nil)
		if m == ijon.Values && seen != nil {
			touches = seen.appendTo(touches)
		}
		write(uint32(len(touches)))
		write(touches)
	}
	oracle := ijon.Run{}.Oracle()
	write(uint32(len(oracle)))
	b.WriteString(oracle)
	return b.Bytes()
}

// handOver appends what this process has touched to a file of the run.
func handOver(name string, touched []byte) error {
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	_, err = file.Write(touched)
	if closed := file.Close(); err == nil {
		err = closed
	}
	return err
}

// collect makes what all processes have touched the feedback of this one. Event says
// which event was the current one at a time.
func collect(name string, event func(at time.Duration) int) error {
	file, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil // none has lived long enough
	}
	if err != nil {
		return err
	}
	defer file.Close()
	counters := ijon.Counters()
	for i := range counters { // packages may have started something that goes on in this process too
		counters[i] = 0
	}
	var all [ijon.NumMaps][]ijon.Touch
	r := bufio.NewReader(file)
	for err == nil {
		err = takeOver(r, &all)
	}
	if err != io.EOF {
		return err
	}
	for m, touches := range all {
		sort.SliceStable(touches, func(i, j int) bool { return touches[i].Event < touches[j].Event })
		for _, t := range touches {
			t.Event = uint32(event(time.Duration(t.Event) * time.Microsecond))
			ijon.Run{}.Add(ijon.Map(m), t)
		}
	}
	return nil
}

// takeOver reads what one process has handed over, and adds up the counters.
func takeOver(r io.Reader, all *[ijon.NumMaps][]ijon.Touch) error {
	var n uint32
	if err := binary.Read(r, binary.LittleEndian, &n); err != nil {
		return err
	}
	counters := make([]byte, n)
	if _, err := io.ReadFull(r, counters); err != nil {
		return err
	}
	sum := ijon.Counters()
	for i, c := range counters {
		if sum[i] += c; sum[i] < c {
			sum[i] = 255
		}
	}
	for m := range all {
		if err := binary.Read(r, binary.LittleEndian, &n); err != nil {
			return err
		}
		touches := make([]ijon.Touch, n)
		if err := binary.Read(r, binary.LittleEndian, touches); err != nil {
			return err
		}
		all[m] = append(all[m], touches...)
	}
	if err := binary.Read(r, binary.LittleEndian, &n); err != nil || n == 0 {
		return err
	}
	oracle := make([]byte, n)
	if _, err := io.ReadFull(r, oracle); err != nil {
		return err
	}
	ijon.Violated(string(oracle))
	return nil
}
