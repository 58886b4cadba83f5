//go:build go1.27

package probe

import (
	"fmt"
	"strings"
	"testing"
)

// violation is what f panics with, or "".
func violation(f func()) (text string) {
	defer func() {
		if v := recover(); v != nil {
			text = fmt.Sprint(v)
		}
	}()
	f()
	return ""
}

func TestAgree(t *testing.T) {
	leader := Declare(VerbAgree, "leader")
	elect := func(term, node uint64) { Agree(leader, term, HashUint(Hash, node)) }
	elections := func() {
		elect(1, 7)
		Step()
		elect(2, 8)
		Step()
		elect(1, 7)
		if got := violation(func() { elect(2, 9) }); got != "ijon: violated: agree leader: another value than in event 1, by 2" {
			t.Errorf("two leaders in a term: %q", got)
		}
	}
	r := observed(t, elections)
	if r.Oracle() != "agree leader" {
		t.Errorf("oracle %q", r.Oracle())
	}
	observed(t, elections) // nothing is left of the run before

	disable()
	if got := violation(func() { elect(1, 7); elect(1, 8) }); got != "" {
		t.Errorf("without an engine: %q", got)
	}
}

func TestAgreeShowsTheFirstValueAsItWas(t *testing.T) {
	leader := Declare(VerbAgree, "leader")
	Trace(func(string) {})
	defer Trace(nil)
	observed(t, func() {
		Agree(leader, 1, HashUint(Hash, 1))
		HashBool(Hash, true) // has the same hash
		got := violation(func() { Agree(leader, 1, HashUint(Hash, 3)) })
		if want := "here it is 3, and there 1"; !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want %q at its end", got, want)
		}
	})
}

// TestAgreeWithOthers has another process that knows the leader of term 2.
func TestAgreeWithOthers(t *testing.T) {
	leader := Declare(VerbAgree, "leader")
	var asked int
	l := &Listener{Compare: func(key, value uint64) string {
		if key == keyOf(leader, 1) || key == keyOf(leader, 2) {
			asked++
		}
		if key == keyOf(leader, 2) && value != HashUint(Hash, 8) {
			return "on b at 5s"
		}
		return ""
	}}
	Run{}.Listen(l)
	defer Run{}.Unlisten(l)
	observed(t, func() {
		Agree(leader, 1, HashUint(Hash, 7))
		Agree(leader, 1, HashUint(Hash, 7)) // is known here
		Agree(leader, 2, HashUint(Hash, 8))
		if asked != 2 {
			t.Errorf("others were asked %d times, want 2", asked)
		}
	})
	observed(t, func() {
		if got := violation(func() { Agree(leader, 2, HashUint(Hash, 7)) }); got != "ijon: violated: agree leader: another value than on b at 5s, by 2" {
			t.Errorf("another leader than elsewhere: %q", got)
		}
	})
}

func BenchmarkAgree(b *testing.B) {
	leader := Declare(VerbAgree, "leader")
	observed(b, func() {
		b.ReportAllocs()
		for i := 0; i < b.N; i++ {
			Agree(leader, uint64(i%1000), Hash)
		}
	})
}

// TestAgreeOnManyKeys has more keys than the table of instances has room for.
func TestAgreeOnManyKeys(t *testing.T) {
	const keys = numInstances + 100
	entry := Declare(VerbAgree, "entry of many")
	for _, value := range []uint64{7, 8} { // the second run has forgotten the first
		observed(t, func() {
			for key := range uint64(keys) {
				Agree(entry, key, value)
			}
			saved := overflow.save(nil)
			overflow.clear()
			overflow.load(saved)
			for key := uint64(keys - 200); key < keys; key++ {
				Agree(entry, key, value)
				if violation(func() { Agree(entry, key, 9) }) == "" {
					t.Fatalf("key %d may have two values", key)
				}
			}
		})
	}
}
