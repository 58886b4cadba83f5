package kernel

import (
	abi "internal/runtime"
	"runtime"
	"slices"
	"strings"
	"time"
	"unsafe"
)

// A stop is a visit at which the machine stands still until the harness has answered.
type stop struct {
	abi.Resume
	answered bool
}

// visit sends a message that begins with an abi.Visit, and waits if that says so.
func (m *member) visit(message []byte) {
	if m.ending {
		return
	}
	var v abi.Visit
	copy(bytesOf(&v), message)
	m.post(0, time.Duration(simNow())+least, abi.MailVisit, message)
	if !v.Stops {
		return
	}
	s := new(stop)
	m.stops = append(m.stops, s)
	m.setStanding(true)
	// The goroutine stays runnable: if the machine dies here, it may hold a lock that
	// the last words of the process need.
	runtime.Gosched()
	if s.Delay > 0 {
		time.Sleep(time.Duration(s.Delay))
	}
}

// answer takes the harness's answer to the earliest stop that has none.
func (m *member) answer(message []byte) {
	if i := slices.IndexFunc(m.stops, func(s *stop) bool { return !s.answered }); i >= 0 {
		copy(bytesOf(&m.stops[i].Resume), message)
		m.stops[i].answered = true
		m.rouse()
	}
}

// resume ends the stops whose time is over, and returns when the next one is.
func (m *member) resume(now time.Duration) (next time.Duration) {
	next = forever
	m.stops = slices.DeleteFunc(m.stops, func(s *stop) bool { return s.answered && s.At <= int64(now) })
	for _, s := range m.stops {
		if s.answered {
			next = min(next, time.Duration(s.At))
		}
	}
	return next
}

// rareCall is called after a system call that was a rare operation.
func (m *member) rareCall(trap uintptr) {
	kind := rareKind(table[trap].name)
	if m.plan.Watch.Census {
		m.note(abi.Record{Kind: abi.RecordCalled}, kind)
	}
	t, n := &m.plan.Trigger, slices.Index(abi.RareCalls[:], kind)
	if simNow() < t.Open && t.Calls>>n&1 != 0 {
		*t = abi.Trigger{Machines: t.Machines, Call: uint32(1 + n)}
	}
	if t.Call == uint32(1+n) && t.Machines>>uint(m.number)&1 != 0 {
		m.reportDisk("rare", m.k.LatestRare())
		m.visit(bytesOf(&abi.Visit{Call: t.Call, Stops: true}))
	}
	m.rare(0, true)
}

// rareKind returns the one of abi.RareCalls that a system call belongs to, on any architecture.
func rareKind(call string) string {
	for _, k := range [...]struct{ part, kind string }{
		{"sync", "fsync"}, {"write", "fsync"}, // with O_SYNC
		{"unlink", "unlink"}, {"rmdir", "unlink"}, {"rename", "rename"},
	} {
		if strings.Contains(call, k.part) {
			return k.kind
		}
	}
	return "truncate" // also by open
}

// recordInjection records that a fault with a window acts now, perhaps after a system call: the first
// time, and in a census each time.
func (m *member) recordInjection(fault int, call bool) {
	if call {
		m.reportDisk("rare", m.k.LatestRare())
	}
	if m.plan.Watch.Census || !m.fired[fault] {
		m.fired[fault] = true
		m.note(abi.Record{Kind: abi.RecordStruck, Step: int32(m.plan.Faults[fault].Step)}, "")
	}
}

func (m *member) record(r abi.Record, name, text string) error {
	if r.At == 0 {
		r.At = simNow()
	}
	return m.k.record(r, name, text)
}

func (m *member) note(r abi.Record, name string) {
	if err := m.record(r, name, ""); err != nil {
		panic("ijongo: writing the output of the run: " + err.Error())
	}
}

func bytesOf[T any](p *T) []byte { return unsafe.Slice((*byte)(unsafe.Pointer(p)), unsafe.Sizeof(*p)) }
