//go:build go1.27

package draw

import (
	"reflect"
	"testing"
	"time"
	"unsafe"
)

// inRun returns what f returns in a run with a seed.
func inRun(seed uint64, f func() uint64) uint64 {
	Begin(seed)
	defer End()
	return f()
}

func TestNumberDependsOnSeedPlaceNodeAndCount(t *testing.T) {
	s := NewStream(1)
	other := NewStream(2)
	first := inRun(1, s.Next)
	for name, c := range map[string]struct {
		got  uint64
		same bool
	}{
		"the same run":        {inRun(1, s.Next), true},
		"after another place": {inRun(1, func() uint64 { other.Next(); return s.Next() }), true},
		"after another node":  {inRun(1, func() uint64 { SetNode(1); s.Next(); SetNode(0); return s.Next() }), true},
		"after logging":       {inRun(1, func() uint64 { BeginAside(); s.Next(); EndAside(); return s.Next() }), true},
		"another seed":        {inRun(2, s.Next), false},
		"another place":       {inRun(1, other.Next), false},
		"another node":        {inRun(1, func() uint64 { SetNode(1); return s.Next() }), false},
		"the second number":   {inRun(1, func() uint64 { s.Next(); return s.Next() }), false},
	} {
		if (c.got == first) != c.same {
			t.Errorf("%s: %x beside %x", name, c.got, first)
		}
	}
}

// Saved inputs depend on these numbers.
func TestNumbersNeverChange(t *testing.T) {
	s := NewStream(1)
	if got := inRun(2, func() uint64 { SetNode(3); return s.Next() + uint64(s.Now().UnixNano()) }); got != 0xe325b089b1bc110b {
		t.Errorf("got %#x", got)
	}
}

func TestSnapshotContinuesItsRun(t *testing.T) {
	s := NewStream(1)
	object := unsafe.Pointer(new(int))
	clone := unsafe.Pointer(new(int))
	var saved Snapshot
	rest := func(p unsafe.Pointer) uint64 { return s.Next() + uint64(s.Now().UnixNano()) + uint64(PointerNumber(p)) }
	want := inRun(1, func() uint64 {
		SetNode(3)
		s.Now()
		AddPointer(object)
		saved.Save()
		return rest(object)
	})
	got := inRun(2, func() uint64 {
		s.Next()
		saved.Restore(func(unsafe.Pointer) unsafe.Pointer { return clone })
		return rest(clone)
	})
	if got != want {
		t.Errorf("from the snapshot: %x, want %x", got, want)
	}
}

func TestClock(t *testing.T) {
	s := NewStream(1)
	beforeRun := time.Now().Add(-time.Minute)
	Begin(1)
	defer End()
	start := s.Now()
	SetNode(1)
	if now := s.Now(); !now.After(start) {
		t.Errorf("another node reads %v after %v", now, start)
	}
	Advance(time.Hour)
	for _, from := range []time.Time{start, beforeRun} {
		if own, deterministic := FromReal(from); s.Now().Sub(own).Truncate(time.Millisecond) != time.Hour || !deterministic {
			t.Errorf("FromReal(%v) = %v, %v after an hour", from, own, deterministic)
		}
	}
	if _, deterministic := FromReal(time.Now()); deterministic {
		t.Error("a real time from within the run counts as deterministic")
	}

	start = s.Now()
	Timer(time.Millisecond)
	<-time.After(time.Millisecond)
	if d := s.Now().Sub(start); d < time.Millisecond {
		t.Errorf("%v have passed while a timer of a millisecond ran", d)
	}
}

func TestCausesAreListedOnce(t *testing.T) {
	lastCause.Store(nil)
	list := []Cause{{Pos: "b"}, {Pos: "a"}, {Pos: "never"}}
	for _, i := range []int{0, 1, 0} {
		list[i].Ran()
	}
	if got := Causes(); !reflect.DeepEqual(got, []string{"a", "b"}) {
		t.Errorf("Causes() = %q", got)
	}
}

func TestEarlyDates(t *testing.T) {
	SetEarlyDates(true)
	defer SetEarlyDates(false)
	s := NewStream(1)
	Begin(1)
	defer End()
	now := s.Now()
	if now.Year() != 2025 || !IsOwn(now) || !IsOwn(now.AddDate(100, 0, 0)) {
		t.Errorf("the run begins at %v, which is its own time: %v", now, IsOwn(now))
	}
	if own, deterministic := FromReal(now); own != now || !deterministic {
		t.Errorf("%v is converted to %v", now, own)
	}
	// The time of a file has no monotonic reading.
	for _, real := range []time.Time{time.Now(), time.Now().Round(0)} {
		if own, _ := FromReal(real); IsOwn(real) || own.Sub(now).Abs() > time.Hour {
			t.Errorf("the real time %v is converted to %v, at %v", real, own, now)
		}
	}
	if left := time.Until(ToReal(now.Add(48 * time.Hour))); left < 47*time.Hour || left > 48*time.Hour {
		t.Errorf("a deadline in 48 hours is %v ahead", left)
	}
}
